/** Describes the messages of a method that receives them, either as objects or as text that it parses. */
import { createUnion } from '../dynamic/typeAlgebra.ts';
import type { PayloadSite, PayloadType } from '../payloadType.ts';
import { mapPattern } from './builtinTypes.ts';
import { type ClientProperties, getSerializerClass } from './clientProperties.ts';
import { describeMessage } from './describeMessage.ts';
import { findCallMapper, findClientMapper, readOwnMapper } from './findMapper.ts';
import { findListenerTypeId, getTypeSettings, usesSpringJson } from './findTypeId.ts';
import type { JsonMapper } from './jsonBinder.ts';
import type { JvmMethod } from './jvmClass.ts';
import { formatType, type JvmType, toType } from './jvmType.ts';
import { readHeaders, readKey } from './readParts.ts';
import type { ServiceConfig } from './serviceConfig.ts';
import { applyConversions, applyVariant } from './trace/applyVariant.ts';
import { listVariants, type Variant } from './trace/listVariants.ts';
import type { MessagePart } from './trace/traceValue.ts';
import { isUntyped, unwrapMessage } from './unwrapMessage.ts';

export interface Listener {
  readonly method: JvmMethod;
  /** The type that the method receives, with its wrappers. */
  readonly type: JvmType | undefined;
  /** The variables that have this type. */
  readonly variables: readonly string[];
  readonly properties: ClientProperties;
  readonly isBatch: boolean;
  /** The framework's mapper, if it converts the value instead of the deserializer. */
  readonly mapper?: JsonMapper | undefined;
  /** The requested topic, if the method also receives other topics. */
  readonly sharedTopic?: string | undefined;
  readonly failsOnOtherTypes?: boolean;
}

interface MessageClass extends Pick<MessagePart, 'parser'> {
  readonly type: JvmType;
}

type Sites = readonly PayloadSite[];

/** Returns one site for each class and branch. */
export function describeListener(listener: Listener, config: ServiceConfig): readonly PayloadSite[] {
  const { index } = config;
  const { method, properties } = listener;
  const { key, value } = unwrapMessage(listener.type, index, listener.isBatch);
  const source = {
    role: 'reads' as const,
    properties,
    site: index.locate(method.owner, method.node),
    key: readKey(method.parameters, key, getSerializerClass(properties, 'key', 'deserializer'), index),
    headers: readHeaders(method, index),
  };
  const describe = ({ type, parser }: MessageClass): readonly PayloadSite[] => {
    if (parser === undefined)
      return describeMessage(
        type,
        listener.mapper ?? findDeserializerMapper(properties, config),
        source,
        index,
      );
    // The listener receives text or a map, so a header that names the class would give it the wrong type.
    const parsed = describeMessage(type, findCallMapper(...parser, config), source, index);
    return parsed.map((site) => ({ ...site, typeId: undefined }));
  };
  const describeVariant = (variant: Variant): readonly PayloadSite[] => {
    const classes = listClasses(variant, value);
    const parsers = new Set(classes.flatMap(({ parser }) => (parser ? [parser] : [])));
    // An unreadable condition selects among the classes, so each of them can belong to another topic.
    if (listener.sharedTopic !== undefined && parsers.size > 1) return [];
    if (classes.length > 0) return classes.flatMap(describe);
    if (variant.uses.every(({ path }) => path.length === 0)) return [];
    const tree = variant.uses.find(({ path }) => path.length === 0)?.type ?? value;
    const needsTypeId =
      mapPattern.test(value?.name ?? '') && getTypeSettings(properties).defaultTypes.length === 0;
    const typeId = needsTypeId ? findListenerTypeId('java.util.HashMap', properties) : undefined;
    return [
      {
        site: source.site,
        key: source.key,
        headers: source.headers,
        typeId,
        typeName: tree?.name ?? 'JSON',
        value: { kind: 'any' },
      },
    ];
  };
  const describeUnbranched = (variant: Variant): PayloadType => {
    const uses = variant.uses.filter(({ tests }) => tests.length === 0);
    const common = describeVariant({ ...variant, fixed: [], uses });
    return createUnion(common.map((site) => applyConversions(site.value, uses, config)));
  };
  const variants = listVariants(listener, config);
  const sites = variants.flatMap((variant) => {
    const unbranchedValue = variant.fixed.length > 0 ? describeUnbranched(variant) : undefined;
    return describeVariant(variant).flatMap((site) =>
      applyVariant({ ...site, unbranchedValue }, variant, config),
    );
  });
  const allUses = new Set(variants.flatMap(({ uses }) => uses));
  const tested = [...allUses].flatMap(({ isTested, path, type, parser }) =>
    isTested && path.length === 0 && type && type.name !== value?.name ? [describe({ type, parser })] : [],
  );
  if (sites.length > 0) return markTested(removeDuplicates(sites), tested, method);
  if (value !== undefined && !isUntyped(value)) return describe({ type: value });
  if (!usesSpringJson(properties, 'deserializer') || value?.name === 'String') return [];
  const defaultClass = index.findClass(getTypeSettings(properties).defaultTypes[0] ?? '');
  if (defaultClass === undefined || listener.sharedTopic !== undefined) return [];
  return describe({ type: toType(defaultClass) });
}

function findDeserializerMapper(properties: ClientProperties, config: ServiceConfig): JsonMapper {
  const custom = config.index.findClass(getSerializerClass(properties, 'value', 'deserializer') ?? '');
  return custom === undefined ? findClientMapper(properties, config) : readOwnMapper(custom);
}

/** Returns the classes to which a variant converts the whole message, followed by the declared class. */
function listClasses({ uses }: Variant, declared: JvmType | undefined): readonly MessageClass[] {
  const classes = new Map<string, MessageClass>();
  const wholeUses = uses.filter(({ path }) => path.length === 0);
  // A class that is parsed inside the branch replaces one that was parsed only to select the branch.
  const inBranch = wholeUses.filter(
    ({ type, tests, isSelected }) =>
      type && !isUntyped(type) && (isSelected || tests.some(({ isNegated }) => !isNegated)),
  );
  for (const { type, parser } of inBranch.length > 0
    ? inBranch
    : [...wholeUses, { type: declared, parser: undefined }])
    if (type !== undefined && !isUntyped(type) && !classes.has(formatType(type)))
      classes.set(formatType(type), { type, parser });
  return [...classes.values()];
}

/** @param tested the sites of each class that the listener tests for */
function markTested(sites: Sites, tested: readonly Sites[], { body }: JvmMethod): Sites {
  // A test for a class with several subclasses often only precedes the tests for them.
  const exact = tested.filter(({ length }) => length === 1);
  const names = new Set((exact.length > 0 ? exact : tested).flat().map(({ typeName }) => typeName));
  if (!sites.some(({ typeName }) => names.has(typeName))) return sites;
  // A listener of one class ignores other classes only if the header selects them, and it does not throw.
  const canThrow = body?.descendants(['throw_statement', 'throw_expression']).length !== 0;
  if (sites.length === 1 && (canThrow || !sites[0]?.typeId?.isRequired)) return sites;
  return sites.map((site) => ({ ...site, isTested: names.has(site.typeName) }));
}

function removeDuplicates(sites: readonly PayloadSite[]): readonly PayloadSite[] {
  const keys = sites.map(({ typeName, discriminator }) => JSON.stringify([typeName, discriminator]));
  return sites.filter((_, position) => keys.indexOf(keys[position] ?? '') === position);
}
