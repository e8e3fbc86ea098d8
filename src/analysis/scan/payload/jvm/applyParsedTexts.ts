/** Narrows the strings of a message to the texts that its listener can parse. */
import {
  type Field,
  type PartType,
  type PayloadSite,
  type PayloadType,
  retainDeclared,
} from '../payloadType.ts';
import type { ClassIndex } from './classIndex.ts';
import { getSerializerClass } from './clientProperties.ts';
import type { Listener } from './describeListener.ts';
import { readHeaders, readKey } from './readParts.ts';
import { readTextParser } from './readTextParser.ts';
import type { ServiceConfig } from './serviceConfig.ts';
import { bindParameters } from './trace/listVariants.ts';
import { MessageTracer } from './trace/messageTracer.ts';
import type { TraceValue } from './trace/traceValue.ts';
import { unwrapMessage } from './unwrapMessage.ts';

type ParsedTexts = ReadonlyMap<string | undefined, PayloadType>;

export function applyParsedTexts(
  declared: readonly PayloadSite[],
  listener: Listener,
  config: ServiceConfig,
): readonly PayloadSite[] {
  const { texts, requiredTexts, isTruncated } = findParsedTexts(listener, config);
  const sites = isTruncated ? declared.map(markUntraced) : declared;
  if (texts.size === 0) return sites;
  const narrowPart = <Part extends PartType>(part: Part, name: string): Part => ({
    ...part,
    type: narrow(part.type, texts.get(name), texts),
  });
  const described = sites.length > 0 ? sites : describeText(texts.get('value'), listener, config.index);
  return described.map(retainDeclared).map((site) => ({
    ...site,
    declared: { ...site.declared, value: narrow(site.declared.value, undefined, requiredTexts) },
    value: narrow(site.value, undefined, texts),
    key: site.key && narrowPart(site.key, 'key'),
    headers: site.headers?.map((header) => narrowPart(header, `header ${header.name}`)),
  }));
}

function markUntraced(site: PayloadSite): PayloadSite {
  const others = site.gaps?.filter(({ reason }) => reason !== 'untraced') ?? [];
  return { ...site, gaps: [{ field: '', typeName: site.typeName, reason: 'untraced' }, ...others] };
}

/** Finds the text that the first parser of each part accepts. Only `requiredTexts` can cause warnings. */
function findParsedTexts(
  listener: Listener,
  config: ServiceConfig,
): { texts: ParsedTexts; requiredTexts: ParsedTexts; isTruncated: boolean } {
  const texts = new Map<string, PayloadType>();
  const requiredTexts = new Map<string, PayloadType>();
  const tracer = new MessageTracer(config, (call, input, method, mustSucceed) => {
    const part = getPartName(input);
    if (part === undefined) return false;
    const text = readTextParser(call, method, config.index);
    if (text === undefined) return false;
    // A nested class can also be the type of a field that is not parsed.
    const isTopLevel = input?.kind === 'field' && input.path.length === 1;
    const isUuid = text.kind === 'string' && text.format === 'uuid';
    if (mustSucceed && isTopLevel && isUuid) requiredTexts.set(part, text);
    const earlier = texts.get(part);
    if (earlier === undefined || earlier.kind === 'unknownText') texts.set(part, text);
    return true;
  });
  tracer.trace(listener.method, bindParameters(listener, config));
  return { texts, requiredTexts, isTruncated: tracer.isTruncated };
}

function getPartName(value: TraceValue | undefined): string | undefined {
  if (value?.kind === 'key') return 'key';
  if (value?.kind === 'header') return `header ${value.path[0]}`;
  if (value?.kind !== 'field') return undefined;
  return value.path.length === 0 && value.parser === undefined ? 'value' : value.member;
}

/** Describes a message whose whole value is one parsed text. */
function describeText(
  text: PayloadType | undefined,
  listener: Listener,
  index: ClassIndex,
): readonly PayloadSite[] {
  const { method, properties } = listener;
  const { key, value } = unwrapMessage(listener.type, index, listener.isBatch);
  if (text === undefined || text.kind === 'unknownText') return [];
  // In a listener of several topics, the parser can belong to another topic.
  if (listener.sharedTopic !== undefined) return [];
  if (value?.name !== 'String' && value?.name !== 'ByteArray') return [];
  return [
    {
      site: index.locate(method.owner, method.node),
      typeName: 'String',
      value: text,
      key: readKey(method.parameters, key, getSerializerClass(properties, 'key', 'deserializer'), index),
      headers: readHeaders(method, index),
    },
  ];
}

/** @param text the replacement for this type, if it is a plain string or a list of them */
function narrow(type: PayloadType, text: PayloadType | undefined, texts: ParsedTexts): PayloadType {
  const narrowInner = (inner: PayloadType): PayloadType => narrow(inner, undefined, texts);
  switch (type.kind) {
    case 'string':
      return type.format === undefined ? (text ?? type) : type;
    case 'list':
      return { ...type, item: narrow(type.item, text, texts) };
    case 'jsonText':
      return { ...type, content: narrowInner(type.content) };
    case 'union':
      return { ...type, options: type.options.map(narrowInner) };
    case 'object':
      return {
        ...type,
        parents: type.parents?.map(narrowInner),
        fields: type.fields.map((field) => narrowField(field, texts)),
      };
    case 'reference':
      return {
        ...type,
        resolve: () => {
          const resolved = type.resolve();
          return resolved && { ...resolved, type: narrowInner(resolved.type) };
        },
      };
    default:
      return type;
  }
}

function narrowField(field: Field, texts: ParsedTexts): Field {
  // A validation pattern is more exact than the parser.
  if (field.constraints?.pattern !== undefined) return field;
  return { ...field, type: narrow(field.type, texts.get(field.member), texts) };
}
