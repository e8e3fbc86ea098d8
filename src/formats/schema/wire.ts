/**
 * Splits a key or value into its schema identifier and its body, which together are called a frame. It
 * supports the wire formats of Confluent, Apicurio, AWS Glue and Azure. Detection is heuristic. If other
 * bytes happen to look like a frame, the result is a schema ID that no registry has.
 */
import { SchemaError } from './schema.ts';

export type RecordSide = 'key' | 'value';

/** A Kafka record header. */
export interface RecordHeader {
  readonly key: string;
  readonly value: Uint8Array | null;
}

/** The identifier by which a schema is requested from a registry. */
export type SchemaIdentifier =
  /** A Confluent schema ID. It can also be an Apicurio contentId, if the frame looks the same for both. */
  | { readonly type: 'id'; readonly id: number }
  | { readonly type: 'guid'; readonly guid: string }
  | { readonly type: 'contentId' | 'globalId'; readonly id: number }
  | { readonly type: 'glue'; readonly uuid: string }
  | { readonly type: 'azure'; readonly id: string };

export interface SchemaFrame {
  readonly schema: SchemaIdentifier;
  readonly body: Uint8Array;
  /** Set if the body is compressed with zlib. */
  readonly compressed?: true;
  /** Set if the body is JSON text even though the schema has another type. */
  readonly json?: true;
  /** The name of the Protobuf message type, if a header contains it. It can lack the package. */
  readonly message?: string;
  /**
   * Protobuf's message indexes, if the schema identifier is in a record header. They are the bytes after the
   * identifier.
   */
  readonly headerIndexes?: Uint8Array;
}

/**
 * Detects the frame of a key or value. Returns undefined if there is none.
 * @param idBytes The size of the schema ID. Pass 8 for Apicurio 2, because the size cannot be detected from
 * the bytes.
 */
export function readFrame(
  side: RecordSide,
  bytes: Uint8Array,
  headers: readonly RecordHeader[],
  idBytes: 4 | 8 = 4,
): SchemaFrame | undefined {
  return (
    readConfluentHeader(side, bytes, headers) ??
    readApicurioHeader(side, bytes, headers) ??
    readAzureHeader(side, bytes, headers) ??
    readAzurePrefix(bytes) ??
    readConfluentPrefix(bytes, idBytes) ??
    readGluePrefix(bytes)
  );
}

/** Returns false if `bytes[start, end)` has none of the prefixes that `readFrame` detects. */
export function mayStartFrame(bytes: Uint8Array, start: number, end: number): boolean {
  if (bytes[start] === 3) return end - start >= 18;
  if (bytes[start] !== 0 || end - start < 5) return false;
  // A small long starts with five zeros, and no schema has the ID 0.
  return (
    end - start > 8 || Boolean(bytes[start + 1] || bytes[start + 2] || bytes[start + 3] || bytes[start + 4])
  );
}

/** Returns the bytes that start a header's value if it identifies a schema, or undefined if it never does. */
export function findSchemaHeaderPrefix(name: string): Uint8Array | undefined {
  if (name === 'content-type') return new TextEncoder().encode('avro/binary+');
  return /^__(?:key|value)_schema_id$|^apicurio\./.test(name) ? new Uint8Array() : undefined;
}

/**
 * Reads the indexes that identify the message within a Protobuf file, from the outermost to the innermost.
 * Returns undefined if they are invalid.
 */
export function readMessageIndexes(
  frame: SchemaFrame,
): { readonly indexes: readonly number[]; readonly body: Uint8Array } | undefined {
  const bytes = frame.headerIndexes ?? frame.body;
  const numbers = readVarints(bytes);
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
  return { indexes, body: frame.headerIndexes === undefined ? bytes.subarray(end) : frame.body };
}

/**
 * Frames a body in Confluent's wire format.
 * @param indexes The message indexes, for Protobuf only.
 */
export function confluentFrame(id: number, body: Uint8Array, indexes?: readonly number[]): Uint8Array {
  if (!Number.isInteger(id) || id < 1 || id > 0x7fffffff) {
    throw new SchemaError(`Invalid schema ID ${id}. Use a whole number from 1 to 2147483647.`);
  }
  const isFirst = indexes?.length === 1 && indexes[0] === 0;
  const numbers = indexes === undefined ? [] : isFirst ? [0] : [indexes.length, ...indexes];
  const indexBytes = numbers.flatMap(encodeVarint);
  const framed = new Uint8Array(5 + indexBytes.length + body.length);
  // A `DataView` would be slower, because it allocates an `ArrayBuffer` for a small array.
  framed.set([0, id >>> 24, id >>> 16, id >>> 8, id, ...indexBytes]);
  framed.set(body, 5 + indexBytes.length);
  return framed;
}

/** The maximum nesting depth of messages. */
const maxIndexes = 32;

function readConfluentHeader(
  side: RecordSide,
  body: Uint8Array,
  headers: readonly RecordHeader[],
): SchemaFrame | undefined {
  const value = lastHeader(headers, `__${side}_schema_id`);
  if (value?.[0] === 1 && value.length >= 17) {
    return {
      schema: { type: 'guid', guid: formatUuid(value.subarray(1, 17)) },
      body,
      headerIndexes: value.subarray(17),
    };
  }
  const id = value?.[0] === 0 ? idAt(value, 1, 4) : undefined;
  return value && id !== undefined
    ? { schema: { type: 'id', id }, body, headerIndexes: value.subarray(5) }
    : undefined;
}

function readApicurioHeader(
  side: RecordSide,
  body: Uint8Array,
  headers: readonly RecordHeader[],
): SchemaFrame | undefined {
  const encoding = lastHeader(headers, `apicurio.${side}.encoding`);
  const json = encoding !== undefined && decodeUtf8(encoding) === 'JSON' ? ({ json: true } as const) : {};
  for (const type of ['contentId', 'globalId'] as const) {
    const value = lastHeader(headers, `apicurio.${side}.${type}`);
    const id = value?.length === 8 ? idAt(value, 0, 8) : undefined;
    if (id === undefined) continue;
    const frame: SchemaFrame = { schema: { type, id }, body, ...json };
    const message = lastHeader(
      headers,
      side === 'key' ? 'apicurio.protobuf.type.key' : 'apicurio.protobuf.type',
    );
    return message === undefined ? frame : { ...frame, message: decodeUtf8(message) };
  }
  return undefined;
}

/** Azure only sets this header for the value. */
function readAzureHeader(
  side: RecordSide,
  body: Uint8Array,
  headers: readonly RecordHeader[],
): SchemaFrame | undefined {
  const value = side === 'value' ? lastHeader(headers, 'content-type') : undefined;
  const id = value && /^avro\/binary\+(\w+)$/.exec(decodeUtf8(value))?.[1];
  return id ? { schema: { type: 'azure', id }, body } : undefined;
}

/**
 * Reads Azure's prefix: four zero bytes and 32 hex digits. This function must run before
 * `readConfluentPrefix`, which would misread the zeros and the first digit as a schema ID from 48 to 102.
 */
function readAzurePrefix(bytes: Uint8Array): SchemaFrame | undefined {
  if (bytes.length < 36 || bytes.subarray(0, 4).some((byte) => byte !== 0)) return undefined;
  const id = decodeUtf8(bytes.subarray(4, 36));
  return /^[0-9a-fA-F]{32}$/.test(id)
    ? { schema: { type: 'azure', id }, body: bytes.subarray(36) }
    : undefined;
}

function readConfluentPrefix(bytes: Uint8Array, idBytes: 4 | 8): SchemaFrame | undefined {
  const id = bytes[0] === 0 ? idAt(bytes, 1, idBytes) : undefined;
  return id === undefined ? undefined : { schema: { type: 'id', id }, body: bytes.subarray(1 + idBytes) };
}

function readGluePrefix(bytes: Uint8Array): SchemaFrame | undefined {
  if (bytes.length < 18 || bytes[0] !== 3 || (bytes[1] !== 0 && bytes[1] !== 5)) return undefined;
  const frame: SchemaFrame = {
    schema: { type: 'glue', uuid: formatUuid(bytes.subarray(2, 18)) },
    body: bytes.subarray(18),
  };
  return bytes[1] === 5 ? { ...frame, compressed: true } : frame;
}

/** Reads a schema ID. Valid IDs start at 1. */
function idAt(bytes: Uint8Array, at: number, length: 4 | 8): number | undefined {
  if (bytes.length < at + length) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset + at, length);
  const id = length === 4 ? view.getInt32(0) : Number(view.getBigInt64(0));
  return id >= 1 && Number.isSafeInteger(id) ? id : undefined;
}

/** Returns the last header with this key, like Kafka's `lastHeader`. */
function lastHeader(headers: readonly RecordHeader[], key: string): Uint8Array | undefined {
  return headers.findLast((header) => header.key === key)?.value ?? undefined;
}

function decodeUtf8(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

function formatUuid(bytes: Uint8Array): string {
  const digits = [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

/** Reads zigzag varints of at most 32 bits. */
function* readVarints(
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

function encodeVarint(number: number): readonly number[] {
  const bytes: number[] = [];
  let rest = number * 2;
  for (; rest > 0x7f; rest = Math.floor(rest / 128)) bytes.push((rest % 128) + 0x80);
  return [...bytes, rest];
}
