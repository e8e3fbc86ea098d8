/**
 * What names the schema of a key or value, and where its body begins, as the serializers of Confluent,
 * Apicurio, AWS Glue and Azure write it. A frame is a guess: bytes that only look like one begin with an id
 * that no registry has.
 */
import { SchemaError } from './schema.ts';

export type Side = 'key' | 'value';

/** As Kafka's records have them. */
export interface Header {
  readonly key: string;
  readonly value: Uint8Array | null;
}

/** How a registry is asked for the schema. */
export type SchemaName =
  /** Confluent's, and Apicurio's contentId where the frame does not tell them apart. */
  | { readonly type: 'id'; readonly id: number }
  | { readonly type: 'guid'; readonly guid: string }
  | { readonly type: 'contentId' | 'globalId'; readonly id: number }
  | { readonly type: 'glue'; readonly uuid: string }
  | { readonly type: 'azure'; readonly id: string };

export interface Frame {
  readonly schema: SchemaName;
  readonly body: Uint8Array;
  /** The body is zlib's. */
  readonly compressed?: true;
  /** The body is JSON text, though the schema is of another kind. */
  readonly json?: true;
  /** What a header has behind the schema's name: Protobuf's message indexes. */
  readonly named?: Uint8Array;
}

/**
 * @param idBytes 8 for Apicurio 2, which nothing in the bytes tells
 * @returns undefined where nothing names a schema
 */
export function readFrame(
  side: Side,
  bytes: Uint8Array,
  headers: readonly Header[],
  idBytes: 4 | 8 = 4,
): Frame | undefined {
  return (
    confluentHeader(side, bytes, headers) ??
    apicurioHeader(side, bytes, headers) ??
    azureHeader(side, bytes, headers) ??
    azureBytes(bytes) ??
    confluentBytes(bytes, idBytes) ??
    glueBytes(bytes)
  );
}

/**
 * Protobuf's frame also says which message of the file it is: its index, then those of the messages inside.
 * @returns undefined where no such indexes can stand
 */
export function readMessageIndexes(
  frame: Frame,
): { readonly indexes: readonly number[]; readonly body: Uint8Array } | undefined {
  const bytes = frame.named ?? frame.body;
  const numbers = shortNumbers(bytes);
  const count = numbers.next().value?.number;
  if (count === undefined || count < 0 || count > maxIndexes) return undefined;
  const indexes: number[] = count === 0 ? [0] : [];
  let end = 1;
  while (indexes.length < (count || 1)) {
    const next = numbers.next().value;
    if (next === undefined || next.number < 0) return undefined;
    indexes.push(next.number);
    end = next.end;
  }
  return { indexes, body: frame.named === undefined ? bytes.subarray(end) : frame.body };
}

/** A value as Confluent's serializers write it. @param indexes for Protobuf only */
export function confluentFrame(id: number, body: Uint8Array, indexes?: readonly number[]): Uint8Array {
  if (!Number.isInteger(id) || id < 1 || id > 0x7fffffff) {
    throw new SchemaError(`Invalid schema ID ${id}. Use a whole number from 1 to 2147483647.`);
  }
  const isFirst = indexes?.length === 1 && indexes[0] === 0;
  const numbers = indexes === undefined ? [] : isFirst ? [0] : [indexes.length, ...indexes];
  const shown = numbers.flatMap(shortBytes);
  const framed = new Uint8Array(5 + shown.length + body.length);
  new DataView(framed.buffer).setInt32(1, id);
  framed.set(shown, 5);
  framed.set(body, 5 + shown.length);
  return framed;
}

/** Messages do not stand deeper inside each other than this. */
const maxIndexes = 32;

function confluentHeader(side: Side, body: Uint8Array, headers: readonly Header[]): Frame | undefined {
  const value = headerOf(headers, `__${side}_schema_id`);
  if (value?.[0] === 1 && value.length >= 17) {
    return { schema: { type: 'guid', guid: uuidOf(value.subarray(1, 17)) }, body, named: value.subarray(17) };
  }
  const id = value?.[0] === 0 ? idAt(value, 1, 4) : undefined;
  return value && id !== undefined
    ? { schema: { type: 'id', id }, body, named: value.subarray(5) }
    : undefined;
}

function apicurioHeader(side: Side, body: Uint8Array, headers: readonly Header[]): Frame | undefined {
  const encoding = headerOf(headers, `apicurio.${side}.encoding`);
  const json = encoding !== undefined && textOf(encoding) === 'JSON' ? ({ json: true } as const) : {};
  for (const type of ['contentId', 'globalId'] as const) {
    const value = headerOf(headers, `apicurio.${side}.${type}`);
    const id = value?.length === 8 ? idAt(value, 0, 8) : undefined;
    if (id !== undefined) return { schema: { type, id }, body, ...json };
  }
  return undefined;
}

/** It is told of the value only. */
function azureHeader(side: Side, body: Uint8Array, headers: readonly Header[]): Frame | undefined {
  const value = side === 'value' ? headerOf(headers, 'content-type') : undefined;
  const id = value && /^avro\/binary\+(\w+)$/.exec(textOf(value))?.[1];
  return id ? { schema: { type: 'azure', id }, body } : undefined;
}

/** Stands before Confluent's, which would read the zeros and the first digit as an id from 48 to 102. */
function azureBytes(bytes: Uint8Array): Frame | undefined {
  if (bytes.length < 36 || bytes.subarray(0, 4).some((byte) => byte !== 0)) return undefined;
  const id = textOf(bytes.subarray(4, 36));
  return /^[0-9a-fA-F]{32}$/.test(id)
    ? { schema: { type: 'azure', id }, body: bytes.subarray(36) }
    : undefined;
}

function confluentBytes(bytes: Uint8Array, idBytes: 4 | 8): Frame | undefined {
  const id = bytes[0] === 0 ? idAt(bytes, 1, idBytes) : undefined;
  return id === undefined ? undefined : { schema: { type: 'id', id }, body: bytes.subarray(1 + idBytes) };
}

function glueBytes(bytes: Uint8Array): Frame | undefined {
  if (bytes.length < 18 || bytes[0] !== 3 || (bytes[1] !== 0 && bytes[1] !== 5)) return undefined;
  const frame: Frame = {
    schema: { type: 'glue', uuid: uuidOf(bytes.subarray(2, 18)) },
    body: bytes.subarray(18),
  };
  return bytes[1] === 5 ? { ...frame, compressed: true } : frame;
}

/** Registries count from 1. */
function idAt(bytes: Uint8Array, at: number, length: 4 | 8): number | undefined {
  if (bytes.length < at + length) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset + at, length);
  const id = length === 4 ? view.getInt32(0) : Number(view.getBigInt64(0));
  return id >= 1 && Number.isSafeInteger(id) ? id : undefined;
}

/** Of headers with one name, the last counts, as in Kafka's `lastHeader`. */
function headerOf(headers: readonly Header[], key: string): Uint8Array | undefined {
  return headers.findLast((header) => header.key === key)?.value ?? undefined;
}

function textOf(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

function uuidOf(bytes: Uint8Array): string {
  const digits = [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

/** Zigzag varints of at most 32 bits. */
function* shortNumbers(
  bytes: Uint8Array,
): Generator<{ readonly number: number; readonly end: number }, undefined> {
  let number = 0;
  let shift = 0;
  for (const [at, byte] of bytes.entries()) {
    if (shift > 28) return;
    number += (byte & 0x7f) * 2 ** shift;
    shift += 7;
    if (byte >= 0x80) continue;
    yield { number: number % 2 === 0 ? number / 2 : -(number + 1) / 2, end: at + 1 };
    number = 0;
    shift = 0;
  }
}

function shortBytes(number: number): readonly number[] {
  const bytes: number[] = [];
  let rest = number * 2;
  for (; rest > 0x7f; rest = Math.floor(rest / 128)) bytes.push((rest % 128) + 0x80);
  return [...bytes, rest];
}
