/** Names the parts of a consumed message, and how the Kafka clients lead from one part to another. */
import type { MessageSlot } from './messageSlot.ts';

export interface MessagePart {
  /** `record` also represents a batch or a context that contains records. A `stream` yields values. */
  readonly kind: 'consumer' | 'stream' | 'record' | 'topic' | 'key' | 'headers' | 'value';
  /** The fields that lead into the value, or the name of a header. */
  readonly path: readonly string[];
}

export const consumerPart: MessagePart = { kind: 'consumer', path: [] };
export const recordPart: MessagePart = { kind: 'record', path: [] };
export const valuePart: MessagePart = { kind: 'value', path: [] };

const recordMembers: ReadonlyMap<string, MessagePart['kind']> = new Map([
  ...['message', 'messages', 'batch', 'getMessage', 'raw_message', 'items', 'values', '0'].map(
    (name) => [name, 'record'] as const,
  ),
  ...['value', 'body', 'decoded_body', 'decode'].map((name) => [name, 'value'] as const),
  ['topic', 'topic'],
  ['getTopic', 'topic'],
  ['key', 'key'],
  ['headers', 'headers'],
]);
const pollMethod = /^(?:poll|consume|getone|getmany)$/;
/** The methods and functions that change the representation of a part, but not its content. */
const conversionMethod = /^(?:toString|decode|strip|trim)$/;
const conversionFunction = /^(?:(?:JSON\.parse|\w*json\.loads|loads)|String|str|dict|Buffer\.from|next)$/;

export function selectMember(part: MessagePart, name: string): MessagePart | undefined {
  if (part.kind === 'headers' && /^(?:\d+|length)$/.test(name)) return undefined;
  if (part.kind === 'value' || part.kind === 'headers') return { ...part, path: [...part.path, name] };
  const kind = part.kind === 'record' ? recordMembers.get(name) : undefined;
  return kind && { kind, path: [] };
}

export function iterate(part: MessagePart | undefined): MessagePart | undefined {
  if (part?.kind === 'stream') return valuePart;
  return part?.kind === 'consumer' || part?.kind === 'record' ? recordPart : undefined;
}

export function callMethod(part: MessagePart, name: string): MessagePart | undefined {
  if (part.kind === 'consumer') return pollMethod.test(name) ? recordPart : undefined;
  if (part.kind === 'stream') return name === 'events' ? consumerPart : undefined;
  if (part.kind === 'record') return selectMember(part, name);
  return conversionMethod.test(name) ? part : undefined;
}

export function callFunction(callee: string, part: MessagePart): MessagePart | undefined {
  if (!conversionFunction.test(callee)) return undefined;
  if (part.kind === 'consumer') return recordPart;
  if (!/parse|loads/.test(callee)) return part;
  // A field that is parsed again contains JSON in a string, which a type cannot describe.
  if (part.path.length > 0) return undefined;
  // A wrapper can pass the value to its callback instead of the record.
  return part.kind === 'record' ? valuePart : part;
}

/** Returns true for the key and for a single header. */
export function isMetadata({ kind, path }: MessagePart): boolean {
  return kind === 'key' || (kind === 'headers' && path.length === 1);
}

export function toSlot({ kind, path }: MessagePart): MessageSlot | undefined {
  if (kind === 'key') return { kind, path };
  if (kind === 'headers' && path.length === 1) return { kind: 'header', path };
  return kind === 'value' && path.length > 0 ? { kind: 'field', path } : undefined;
}
