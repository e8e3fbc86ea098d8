/** Lists the values of a message that can be traced: its key, its headers and its JSON fields. */
import {
  maxTraceValueLength,
  type TraceOrigin,
  type TraceRequest,
} from '../../../../client/trace/traceValue.ts';
import { asBuffer, decodeUtf8, isReadableText } from '../../../../formats/messages/bytes.ts';
import { type DecodedPayload, decodedText } from '../../../../formats/messages/decoded.ts';
import { formatFieldPath } from '../../../../formats/messages/filter/fieldPath.ts';
import type { StoredRecord } from '../../../../formats/messages/message.ts';
import { findEnvelopePayload } from '../../../../formats/messages/summarizeSide.ts';
import { type JsonNode, parseJson } from '../../../../formats/schema/exactJson.ts';
import type { InspectedSides } from '../messagesDecoder.ts';

type FieldNames = readonly (string | number)[];

export interface TraceField {
  /** The path from `key`, `value` or `headers`. A header's name is followed by its index, as names repeat. */
  readonly names: FieldNames;
  readonly label: string;
  readonly value: string;
  readonly origin: TraceOrigin;
  readonly equalFields?: TraceRequest['equalFields'];
}

const maxOfferedFields = 500;

/**
 * Returns the field with this path. If `names` is null, returns the fields to offer in a prompt, which omit
 * the schema of a Connect envelope.
 */
export function findFields(
  record: StoredRecord,
  inspected: InspectedSides,
  names: FieldNames | null,
  purpose: 'trace' | 'filter',
): readonly TraceField[] {
  const offered: TraceField[] = [];
  const envelopeSides = (['key', 'value'] as const).filter((side) => findEnvelopePayload(record, side));
  const fields = listFields(record, inspected);
  for (const field of purpose === 'trace' ? unwrapFields(record, fields) : fields) {
    if (field.value === '' || field.value.length > maxTraceValueLength) continue;
    const isSchema = field.names[1] === 'schema' && envelopeSides.some((side) => side === field.names[0]);
    if (names === null && !isSchema && offered.push(field) === maxOfferedFields) break;
    if (names?.length === field.names.length && names.every((name, index) => name === field.names[index]))
      return [field];
  }
  return offered.sort((a, b) => Number(isContextHeader(a)) - Number(isContextHeader(b)));
}

/** Adds the fields and headers that have the same value as a key. */
export function addEqualFields(key: TraceField, record: StoredRecord, inspected: InspectedSides): TraceField {
  if (key.origin.kind !== 'key') return key;
  const equalFields: (readonly string[])[] = [];
  for (const { origin, value } of unwrapFields(record, listFields(record, inspected))) {
    if (value !== key.value || origin.kind === 'key') continue;
    equalFields.push(origin.kind === 'field' ? origin.path : [origin.name]);
  }
  return { ...key, equalFields };
}

/** These headers identify Debezium's task instead of the message, so they are offered last. */
function isContextHeader({ origin }: TraceField): boolean {
  return origin.kind === 'header' && origin.name.startsWith('__debezium.context.');
}

/** Unlike a filter expression, a trace matches the payload of a key, and JSON inside a string. */
function* unwrapFields(record: StoredRecord, fields: Iterable<TraceField>): Generator<TraceField> {
  for (const field of fields) {
    const { origin, names, value } = field;
    yield origin.kind === 'key' ? unwrapKey(record, field) : field;
    if (origin.kind === 'field') yield* listJsonFields(parseContainer(value), names);
  }
}

/** Debezium wraps a primary key in a struct. For a single column, other topics contain only its value. */
function unwrapKey(record: StoredRecord, key: TraceField): TraceField {
  const payload = findEnvelopePayload(record, 'key')?.toString();
  if (payload === undefined) return key;
  const [first, second] = listJsonFields(parseContainer(payload), ['key']);
  if (first === undefined || second !== undefined) return { ...key, value: payload };
  return { ...key, value: first.value, origin: first.origin };
}

function* listFields(record: StoredRecord, inspected: InspectedSides): Generator<TraceField> {
  const key = toText(record.key, inspected.key?.decoded);
  yield { names: ['key'], label: 'key', value: key, origin: { kind: 'key' } };
  yield* listJsonFields(parseContainer(key), ['key']);
  for (const [index, { key: name, value }] of record.headers.entries()) {
    const text = record.decoded?.headers?.[index] ?? toText(value, undefined);
    yield {
      names: ['headers', name, index],
      label: formatFieldPath(['headers', name]),
      value: text.replace(/^"(.*)"$/s, '$1'), // Spring's JSON header mapper writes strings with quotes.
      origin: { kind: 'header', name },
    };
  }
  yield* listJsonFields(parseContainer(toText(record.value, inspected.value?.decoded)), ['value']);
}

function* listJsonFields(node: JsonNode | undefined, names: FieldNames): Generator<TraceField> {
  if (node === undefined || node.type === 'null') return;
  if (node.type === 'object') {
    for (const { name, value } of node.members) yield* listJsonFields(value, [...names, name.value]);
  } else if (node.type === 'array') {
    for (const [index, item] of node.items.entries()) yield* listJsonFields(item, [...names, index]);
  } else {
    const value = node.type === 'number' ? node.text : String(node.value);
    yield { names, label: formatFieldPath(names), value, origin: { kind: 'field', path: names.map(String) } };
  }
}

function parseContainer(text: string): JsonNode | undefined {
  return /^\s*[[{]/.test(text) ? parseJson(text).node : undefined;
}

/** Returns an empty string for binary data, unless it has the size of a long. */
function toText(bytes: Uint8Array | null, decoded: DecodedPayload | undefined): string {
  if (bytes === null) return '';
  const text = decodedText(decoded) ?? (isReadableText(bytes) ? decodeUtf8(bytes) : undefined);
  return text ?? (bytes.length === 8 ? String(asBuffer(bytes).readBigInt64BE()) : '');
}
