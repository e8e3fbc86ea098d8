/**
 * The message fields that expressions can use. They are computed lazily, because most expressions need no
 * JSON parsing.
 */
import { decodeUtf8 } from './bytes.ts';
import { type DecodedPayload, isDecoded, schemaFields } from './decoded.ts';
import { parseExactJson } from './json.ts';
import type { RecordHeader, StoredRecord } from './message.ts';

/**
 * The maximum size of a value that is parsed as JSON. Expressions treat larger values, and invalid JSON, as
 * text.
 */
export const maxJsonBytes = 256 * 1024;

/** Internal variable names that users cannot type. `expressionTree.ts` inserts them. */
export const keyAsJson = 'key as JSON';
export const everyHeader = 'every header';

/** Gives access to repeated headers. `headers` holds only the last value of each name. */
export class EveryHeader {
  readonly #headers: readonly RecordHeader[];

  constructor(headers: readonly RecordHeader[]) {
    this.#headers = headers;
  }

  named(name: string): readonly (string | null)[] {
    return this.#headers.filter(({ key }) => key === name).map(({ value }) => value && decodeUtf8(value));
  }
}

export class RecordFields {
  /** If true, JSON integers keep all their digits. This is slower, and few expressions need it. */
  readonly isExact: boolean;
  readonly #record: StoredRecord;
  #value: unknown;

  constructor(record: StoredRecord, isExact = false) {
    this.#record = record;
    this.isExact = isExact;
  }

  get key(): string | null {
    const { key, decoded } = this.#record;
    const json = decoded?.key?.json;
    if (json === undefined) return key && decodeUtf8(key);
    return json.startsWith('"') ? (JSON.parse(json) as string) : json;
  }

  get [keyAsJson](): unknown {
    return parseJsonOrText(this.#record.key, this.#record.decoded?.key, this.isExact);
  }

  get value(): unknown {
    this.#value ??= parseJsonOrText(this.#record.value, this.#record.decoded?.value, this.isExact);
    return this.#value;
  }

  /** The schema of the value. */
  get schema(): Readonly<Record<string, unknown>> | null {
    const schema = this.#record.decoded?.value?.schema;
    return schema === undefined ? null : schemaFields(schema);
  }

  /**
   * True if the record was decoded with a schema. Its JSON may then contain numbers as strings, namely
   * Protobuf's 64-bit integers and Avro's decimals.
   */
  get quotesNumbers(): boolean {
    return isDecoded(this.#record);
  }

  get headers(): Readonly<Record<string, string | null>> {
    return Object.fromEntries(
      this.#record.headers.map(({ key, value }) => [key, value && decodeUtf8(value)]),
    );
  }

  get [everyHeader](): EveryHeader {
    return new EveryHeader(this.#record.headers);
  }

  get offset(): bigint {
    return BigInt(this.#record.offset);
  }

  get partition(): bigint {
    return BigInt(this.#record.partition);
  }

  /** Kafka uses -1 for a missing timestamp. */
  get timestamp(): Date | null {
    const { timestamp } = this.#record;
    return timestamp === -1 ? null : new Date(timestamp);
  }

  get size(): bigint {
    return BigInt(this.#record.size);
  }

  get tombstone(): boolean {
    return this.#record.value === null;
  }
}

function parseJsonOrText(
  bytes: Uint8Array | null,
  decoded: DecodedPayload | undefined,
  isExact: boolean,
): unknown {
  if (decoded?.json !== undefined) {
    return isExact ? parseExactJson(decoded.json) : JSON.parse(decoded.json);
  }
  if (bytes === null) {
    return null;
  }
  const text = decodeUtf8(bytes);
  if (bytes.length > maxJsonBytes) {
    return text;
  }
  try {
    return (isExact ? parseExactJson(text) : JSON.parse(text)) ?? text;
  } catch {
    return text;
  }
}
