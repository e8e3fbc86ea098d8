/** Describes the messages of a method that receives them, either as objects or as text that it parses. */
import type { SyntaxNode } from '../../code/syntaxNode.ts';
import type { PayloadSite } from '../payloadType.ts';
import { type ClientProperties, getSerializerClass } from './clientProperties.ts';
import { describeMessage } from './describeMessage.ts';
import { evaluateText } from './evaluateText.ts';
import { findCallMapper, findClientMapper, readOwnMapper } from './findMapper.ts';
import { findParseCalls, type ParseCall } from './findParseCalls.ts';
import { getTypeSettings, usesSpringJson } from './findTypeId.ts';
import type { JsonMapper } from './jsonBinder.ts';
import type { JvmMethod } from './jvmClass.ts';
import { formatType, type JvmType, toType } from './jvmType.ts';
import { readHeaders, readKey } from './readParts.ts';
import type { ServiceConfig } from './serviceConfig.ts';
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
  const describe = (type: JvmType) =>
    describeMessage(type, listener.mapper ?? findDeserializerMapper(properties, config), source, index);
  if (value !== undefined && !isUntyped(value)) return describe(value);

  const parseCalls = selectForTopic(findParseCalls(method, listener.variables, index), listener, config);
  const sites = parseCalls.flatMap(({ type, call, method: parser }) => {
    if (call === undefined) return describe(type);
    // The listener receives text or a map, so a header that names the class would give it the wrong type.
    const parsed = describeMessage(type, findCallMapper(call, parser, config), source, index);
    return parsed.map((site) => ({ ...site, typeId: undefined }));
  });
  if (sites.length > 0 || !usesSpringJson(properties, 'deserializer') || value?.name === 'String')
    return sites;
  const defaultClass = index.findClass(getTypeSettings(properties).defaultTypes[0] ?? '');
  return defaultClass === undefined || listener.sharedTopic !== undefined
    ? []
    : describe(toType(defaultClass));
}

function findDeserializerMapper(properties: ClientProperties, config: ServiceConfig): JsonMapper {
  const custom = config.index.findClass(getSerializerClass(properties, 'value', 'deserializer') ?? '');
  return custom === undefined ? findClientMapper(properties, config) : readOwnMapper(custom);
}

/** Returns one call per type. In a listener of several topics, a call in a branch must name the topic. */
function selectForTopic(
  calls: readonly ParseCall[],
  { method, sharedTopic }: Listener,
  config: ServiceConfig,
): readonly ParseCall[] {
  const servesTopic = ({ origin, method: parser }: ParseCall): boolean => {
    const conditions = listConditions(origin);
    if (conditions.length === 0) return parser === method || calls.length === 1;
    return conditions
      .filter(({ text }) => !text.includes('!'))
      .flatMap((condition) =>
        condition.descendants(['string_literal', 'identifier', 'field_access', 'navigation_expression']),
      )
      .some(
        (node) =>
          config.settings.expand(evaluateText(node, method.owner, config.index) ?? '') === sharedTopic,
      );
  };
  const selected = calls.filter(
    (call) => !isUntyped(call.type) && (sharedTopic === undefined || servesTopic(call)),
  );
  const names = selected.map(({ type }) => formatType(type));
  return selected.filter(({ type }, position) => names.indexOf(formatType(type)) === position);
}

/** Returns the conditions and case labels that select the branch with a node. An `else` gives its keyword. */
function listConditions(inner: SyntaxNode): readonly SyntaxNode[] {
  const conditions: SyntaxNode[] = [];
  for (let node = inner; node.parent !== undefined; node = node.parent) {
    const { type, named } = node.parent;
    if (node.previous?.type === 'else') conditions.push(node.previous);
    else if (/^if_(?:statement|expression)$/.test(type)) conditions.push(...named.slice(0, 1));
    else if (type === 'when_entry') conditions.push(...node.parent.children.slice(0, -1));
    else if (type.startsWith('switch_'))
      conditions.push(...named.filter((child) => child.type === 'switch_label'));
  }
  return conditions;
}
