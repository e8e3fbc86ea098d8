/** Summarises what the recent messages of a topic have in common, so that a new message can match them. */

import type { ProducerText } from '../../kafkaFile/producerText.ts';
import type { MessageText } from '../../kafkaFile/variables/scope.ts';
import { type JsonNode, parseJson } from '../../schema/exactJson.ts';
import { type RecordSide, readFrame } from '../../schema/wire.ts';
import { asBuffer, decodeUtf8, isReadableText } from '../bytes.ts';
import type { IdEvidence, MessageId } from '../ids/findIds.ts';
import type { ReceivedRecord } from '../message.ts';
import { type FrameStyles, findFrameStyles } from './frameStyle.ts';
import { isIncidentalHeader } from './headerKinds.ts';

/**
 * The encoding of a key or value:
 * - `framed`: it has a schema ID.
 * - `unframed`: it was decoded with a schema file, and has no schema ID.
 * - `json`: text with a JSON object or array.
 * - `text` and `binary`: any other text or bytes.
 * - `format:NAME`: a format such as `long`.
 */
export type PayloadEncoding = 'framed' | 'unframed' | 'json' | 'text' | 'binary' | `format:${string}`;

export type JsonType = Exclude<JsonNode['type'], 'null'>;

/** Each property is set only if all sampled messages agree on it. */
export interface TopicShape {
  /** The places of the topic's newest messages, including Eddy's own. */
  readonly newestIds?: RecentTraffic['all'];
  readonly sampleSize: number;
  /** A new message that resembles the recent ones. */
  readonly example: ProducerText;
  /** The encoding of the keys and values that are not null. */
  readonly encodings: { readonly [side in RecordSide]: PayloadEncoding | undefined };
  readonly frameStyles?: FrameStyles;
  readonly requiresKey: boolean;
  readonly requiredHeaders: readonly string[];
  /** The types of the value's fields, by paths such as `items[].price`. */
  readonly fieldTypes: ReadonlyMap<string, JsonType>;
  /** The path of each field that any value has, and whether all values have it. */
  readonly fieldPresence: ReadonlyMap<string, 'all' | 'some'>;
  /** The example with the IDs of the message that it copies. */
  readonly copy?: ProducerText;
  /** The IDs in `copy`. */
  readonly ids?: readonly MessageId[];
  readonly traffic?: RecentTraffic;
  readonly keyField?: KeyField | undefined;
  /** The headers whose values differ between the messages. */
  readonly varyingHeaders?: readonly string[];
  /** True if a consumer failed on the message that the example copies, and there was no other. */
  readonly copiesFailed?: boolean;
  /** True if the groups or the dead letters could not be read in time. */
  readonly copiesUnchecked?: boolean;
  /** The newest values that all groups of their partition have passed without a visible failure. */
  readonly consumedValues?: readonly Uint8Array[];
  /** The shape of each type, with the example's type first. Only the shape of a whole topic has it. */
  readonly types?: readonly TypeShape[];
}

/** The recent messages from which the IDs of one type are derived. */
export interface RecentTraffic extends IdEvidence {
  /** The message that the example copies. */
  readonly source: MessageText;
  /** The messages with the encodings of `source` and without a known failure, newest first. */
  readonly models: readonly MessageText[];
}

/** The field of the value that equals the key. */
export interface KeyField {
  readonly path: string;
  /** True if the key is written as a JSON string, as it is with a schema. */
  readonly isQuoted: boolean;
}

/** The part of a message that contains its type. */
export interface TypeMarker {
  readonly kind: 'header' | 'schema' | 'field';
  /** The header's name or the field's dotted path. Empty for a schema. */
  readonly name: string;
}

export interface TrafficType {
  /** The short name, such as `OrderCreated`. It is unique in its topic. */
  readonly name: string;
  /** `value` is the full name, such as `com.shop.OrderCreated`. */
  readonly discriminator: TypeMarker & { readonly value: string };
}

export interface TypeShape extends TrafficType {
  readonly shape: TopicShape;
  /** The message that the example copies. */
  readonly record: ReceivedRecord;
}

export interface JsonField {
  readonly path: string;
  readonly name: string;
  readonly node: JsonNode;
}

/** Larger values are not parsed. */
const maxJsonBytes = 256 * 1024;
const maxFields = 500;
const maxDepth = 8;

/** @param records decoded records */
export function summarizeShape(records: readonly ReceivedRecord[], example: ProducerText): TopicShape {
  // Tombstones usually have no headers, even in a topic whose consumers need them.
  const withValue = records.filter(({ value }) => value !== null);
  const findEncoding = (side: RecordSide): PayloadEncoding | undefined => {
    const encodings = new Set(records.flatMap((record) => getEncoding(record, side) ?? []));
    return encodings.size === 1 ? [...encodings][0] : undefined;
  };
  const headerNames = new Set(withValue[0]?.headers.map(({ key }) => key));
  const fieldsByValue = withValue.map(listValueFields);
  return {
    sampleSize: records.length,
    example,
    encodings: { key: findEncoding('key'), value: findEncoding('value') },
    frameStyles: findFrameStyles(records),
    requiresKey: records.every(({ key }) => key !== null),
    requiredHeaders: [...headerNames].filter(
      (name) =>
        !isIncidentalHeader(name) &&
        withValue.every(({ headers }) => headers.some(({ key }) => key === name)),
    ),
    varyingHeaders: [...headerNames].filter((name) => countHeaderValues(withValue, name) > 1),
    fieldTypes: findCommonFieldTypes(fieldsByValue.flat()),
    fieldPresence: findFieldPresence(fieldsByValue),
  };
}

function countHeaderValues(records: readonly ReceivedRecord[], name: string): number {
  const values = records.map(({ headers }) => headers.findLast(({ key }) => key === name)?.value);
  return new Set(values.map((value) => value && asBuffer(value).toString('latin1'))).size;
}

/** Returns undefined for a null key or value. */
export function getEncoding(record: ReceivedRecord, side: RecordSide): PayloadEncoding | undefined {
  const bytes = record[side];
  if (bytes === null) return undefined;
  const { json, format, schema } = record.decoded?.[side] ?? {};
  if (json !== undefined && format !== undefined) return `format:${format}`;
  if (readFrame(side, bytes, record.headers) !== undefined) return 'framed';
  if (json !== undefined && schema?.kind !== 'JSON') return 'unframed';
  if (!isReadableText(bytes)) return 'binary';
  return isJsonText(bytes) ? 'json' : 'text';
}

/** Only the start of a large value is examined. */
export function isJsonText(bytes: Uint8Array): boolean {
  const startsLikeJson = /^\s*[[{]/.test(decodeUtf8(bytes.subarray(0, 256)));
  return startsLikeJson && (bytes.length > maxJsonBytes || parseJsonBytes(bytes) !== undefined);
}

export function parseJsonBytes(bytes: Uint8Array): JsonNode | undefined {
  return bytes.length > maxJsonBytes ? undefined : parseJson(decodeUtf8(bytes)).node;
}

/** Lists the fields in document order, up to a limit. The items of an array share one path. */
export function listJsonFields(root: JsonNode | undefined): readonly JsonField[] {
  const fields: JsonField[] = [];
  const visit = (node: JsonNode, path: string, name: string, depth: number): void => {
    if (fields.length >= maxFields || depth > maxDepth) return;
    if (depth > 0) fields.push({ path, name, node });
    if (node.type === 'array') for (const item of node.items) visit(item, `${path}[]`, name, depth + 1);
    if (node.type !== 'object') return;
    for (const member of node.members) {
      const memberName = member.name.value;
      visit(member.value, path === '' ? memberName : `${path}.${memberName}`, memberName, depth + 1);
    }
  };
  if (root !== undefined) visit(root, '', '', 0);
  return fields;
}

/** Returns the fields of the decoded value, or of its text. */
export function listValueFields({
  value,
  decoded,
}: Pick<ReceivedRecord, 'value' | 'decoded'>): readonly JsonField[] {
  const json = decoded?.value?.json;
  return value === null ? [] : listJsonFields(parseJsonBytes(json === undefined ? value : Buffer.from(json)));
}

/** Null is ignored, because any field may be optional. */
function findCommonFieldTypes(fields: readonly JsonField[]): ReadonlyMap<string, JsonType> {
  const types = new Map<string, JsonType>();
  const varying = new Set<string>();
  for (const { path, node } of fields) {
    if (node.type === 'null') continue;
    if ((types.get(path) ?? node.type) !== node.type) varying.add(path);
    types.set(path, node.type);
  }
  return new Map([...types].filter(([path]) => !varying.has(path)));
}

function findFieldPresence(fieldsByValue: readonly (readonly JsonField[])[]): TopicShape['fieldPresence'] {
  const counts = new Map<string, number>();
  for (const fields of fieldsByValue)
    for (const path of new Set(fields.map(({ path }) => path))) counts.set(path, (counts.get(path) ?? 0) + 1);
  return new Map([...counts].map(([path, count]) => [path, count === fieldsByValue.length ? 'all' : 'some']));
}

/** Returns the shape of the whole topic, and then that of each message type. */
export function listShapes(topic: TopicShape | undefined): readonly TopicShape[] {
  if (topic === undefined) return [];
  return [topic, ...(topic.types ?? []).map(({ shape }) => shape)];
}
