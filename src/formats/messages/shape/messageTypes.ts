/** Merges a topic's message types from the workspace's PRODUCER blocks, the recent messages and the code. */
import type { ProducerText } from '../../kafkaFile/producerText.ts';
import { parseTemplate } from '../../kafkaFile/template.ts';
import { type CodeType, findMessageType, listCodeTypes, type MessageContent } from './codeTypes.ts';
import type { DeclaredPayload, SavedMessage, TopicPayloads } from './declaredPayload.ts';
import { getFileName, listGeneralListeners } from './listeners.ts';
import type { TopicShape } from './topicShape.ts';
import { groupByTrafficType, readTypeValue } from './trafficTypes.ts';

export interface MessageType {
  /** Unique in the topic. */
  readonly name: string;
  /** The source of the sample. */
  readonly origin: 'user' | 'traffic' | 'code';
  /** The handlers and publishers of this type in the code. */
  readonly payloads: readonly DeclaredPayload[];
  /** Set if the origin is `user`. */
  readonly saved?: SavedMessage;
  /** Set if the origin is `traffic`. */
  readonly shape?: TopicShape;
}

/**
 * Lists the saved messages, then the types in the traffic, then those in the code. A type replaces the later
 * ones with its name. Types that no listener handles are last, so that the first type is a good default.
 * The kept message is always first. The blocks of tests follow all other types, and replace none.
 * A block retains its label, because scripts select it by that name.
 */
export function listMessageTypes(
  found: Pick<TopicPayloads, 'payloads' | 'saved'> | undefined,
  shape: TopicShape | undefined,
): readonly MessageType[] {
  const { payloads = [], saved = [] } = found ?? {};
  const codeTypes = listCodeTypes(payloads);
  const general = listGeneralListeners(payloads);
  const recognise = (message: MessageContent): CodeType | undefined => {
    const [only, ...others] = codeTypes;
    if (others.length === 0 && only?.payloads.some((payload) => general.includes(payload))) return only;
    return findMessageType(message, codeTypes);
  };
  const types = new Map<string, MessageType>();
  const add = (type: MessageType): void => {
    let { name } = type;
    for (let count = 2; types.has(name); count++) name = `${type.name} ${count}`;
    types.set(name, { ...type, name });
  };
  const addSaved = (message: SavedMessage): void => {
    const code = recognise(toContent(message.text));
    const name = message.label || (code?.name ?? readTypeName(message.text) ?? getFileName(message));
    add({ name, origin: 'user', payloads: code?.payloads ?? [], saved: message });
  };
  for (const message of saved) if (message.kind === 'kept') addSaved(message);
  for (const message of saved) if (message.kind !== 'kept' && !isUnnamedTest(message)) addSaved(message);
  const traffic = listTrafficTypes(shape, recognise);
  const unseen = codeTypes.filter((code) => !traffic.some((type) => type.payloads === code.payloads));
  for (const type of [...traffic, ...unseen.map((code) => ({ ...code, origin: 'code' as const }))]) {
    const previous = types.get(type.name);
    if (previous === undefined || previous.saved?.kind === 'test') add(type);
  }
  for (const message of saved) if (isUnnamedTest(message)) addSaved(message);
  const rank = (type: MessageType): number => {
    if (type.saved?.kind === 'test') return 2;
    if (type.origin === 'code' && isUntestedType(type.payloads, payloads)) return 1;
    if (type.saved !== undefined || general.length > 0) return 0;
    if (payloads.some((handler) => outranksGuess(type, handler, traffic))) return 0;
    return type.payloads.some(({ role }) => role === 'reads') ? 0 : 1;
  };
  return [...types.values()].sort((a, b) => rank(a) - rank(b));
}

/** Returns true if a listener tests only for other subtypes than `own`, and no listener needs this one. */
export function isUntestedType(own: readonly DeclaredPayload[], all: readonly DeclaredPayload[]): boolean {
  const general = listGeneralListeners(all);
  if (own.some((item) => item.isTested || item.failsOnOtherTypes || general.includes(item))) return false;
  // A tested subtype that may belong to another topic does not outrank one that is published to this topic.
  const hasCertainTest = all.some(({ isTested, isTopicUncertain }) => isTested && !isTopicUncertain);
  return own.some((item) => item.isTested === false && (hasCertainTest || item.isTopicUncertain));
}

/** Returns true if recent messages are better evidence for a handler than its guessed discriminator. */
export function outranksGuess(
  { shape }: MessageType,
  handler: DeclaredPayload,
  types: readonly MessageType[],
): boolean {
  const { discriminator } = handler;
  if (!discriminator?.isGuessed || shape === undefined || shape.copiesFailed) return false;
  if (types.some(({ origin, payloads }) => origin === 'traffic' && payloads.includes(handler))) return false;
  return readTypeValue(toContent(shape.example), discriminator) !== undefined;
}

/** Returns the type that a header or a field of the message declares. */
export function readTypeName(text: ProducerText): string | undefined {
  return groupByTrafficType([toContent(text)])[0]?.name;
}

function isUnnamedTest({ kind, label }: SavedMessage): boolean {
  return kind === 'test' && label === '';
}

function listTrafficTypes(
  topicShape: TopicShape | undefined,
  recognise: (message: MessageContent) => CodeType | undefined,
): readonly MessageType[] {
  if (topicShape === undefined) return [];
  const found = (topicShape.types ?? []).map(({ name, shape, record }) => ({
    name,
    shape,
    code: recognise(record),
  }));
  if (found.length === 0)
    found.push({ name: 'recent', shape: topicShape, code: recognise(toContent(topicShape.example)) });
  return found.map(({ name, shape, code }) => {
    // The name from the code is preferred, so that a type has the same name with and without a cluster.
    const isOnlyMatch = code !== undefined && found.filter((other) => other.code === code).length === 1;
    return { name: isOnlyMatch ? code.name : name, origin: 'traffic', payloads: code?.payloads ?? [], shape };
  });
}

function toContent({ value, headers }: ProducerText): MessageContent {
  return {
    value: replaceTemplates(value),
    headers: headers.map((header) => ({ key: header.key, value: replaceTemplates(header.value) })),
  };
}

/** A digit is valid JSON both inside and outside a string. */
function replaceTemplates(text: string): Uint8Array {
  let result = '';
  let offset = 0;
  for (const { start, end } of parseTemplate(text).calls) {
    result += `${text.slice(offset, start)}1`;
    offset = end;
  }
  return Buffer.from(result + text.slice(offset));
}
