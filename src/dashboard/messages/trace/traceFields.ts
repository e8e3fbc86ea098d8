/** Lists the values of a message that can be traced: its key, its headers and its JSON fields. */
import { maxTraceValueLength, type TraceOrigin } from '../../../client/trace/traceValue.ts';
import { asBuffer, decodeUtf8, isReadableText } from '../../../messages/bytes.ts';
import { type DecodedPayload, decodedText } from '../../../messages/decoded.ts';
import { formatFieldPath } from '../../../messages/fieldPath.ts';
import type { StoredRecord } from '../../../messages/message.ts';
import { type JsonNode, parseJson } from '../../../schema/exactJson.ts';
import type { InspectedSides } from '../messagesDecoder.ts';

type FieldNames = readonly (string | number)[];

export interface TraceField {
  /** The path from `key`, `value` or `headers`. A header's name is followed by its index, as names repeat. */
  readonly names: FieldNames;
  readonly label: string;
  readonly value: string;
  readonly origin: TraceOrigin;
}

const maxOfferedFields = 500;

/** Returns the field with this path. If `names` is null, returns the fields to offer in a prompt. */
export function findFields(
  record: StoredRecord,
  inspected: InspectedSides,
  names: FieldNames | null,
): readonly TraceField[] {
  const offered: TraceField[] = [];
  for (const field of listTraceFields(record, inspected)) {
    if (names === null && offered.push(field) === maxOfferedFields) break;
    if (names?.length === field.names.length && names.every((name, index) => name === field.names[index]))
      return [field];
  }
  return offered;
}

export function* listTraceFields(record: StoredRecord, inspected: InspectedSides): Generator<TraceField> {
  for (const field of listFields(record, inspected)) {
    if (field.value !== '' && field.value.length <= maxTraceValueLength) yield field;
  }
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
