/**
 * The message fields that expressions can use. They are computed lazily, because most expressions need no
 * JSON parsing.
 */

import type { Zone } from '../../../base/time/timeZone.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { decodeUtf8 } from '../bytes.ts';
import { type DecodedPayload, headerText, schemaFields } from '../decoded.ts';
import { findStoredTimes, type StoredTimes } from '../formats/findStoredTimes.ts';
import { parseExactJson, unquoteNumbers } from '../json/json.ts';
import type { StoredRecord } from '../message.ts';

/**
 * The maximum size of a value that filters parse or search. Expressions treat larger values, and invalid
 * JSON, as text.
 */
export const maxJsonBytes = 16 * 1024 * 1024;
/** Functions receive a larger value as text. Saved filters such as `value.contains("x")` depend on this. */
const maxParsedArgumentBytes = 256 * 1024;

const jsonStart = /^\s*(?:[[{"\d-]|true|false)/;

/** Internal variable names that users cannot type. `expressionTree.ts` inserts them. */
export const keyAsJson = 'key as JSON';
export const keyAsNumber = 'key as number';
export const valueAsArgument = 'value as argument';
export const valueToMeasure = 'value to measure';
export const headersAsNumbers = 'headers as numbers';
export const everyHeader = 'every header';

/** Gives access to repeated headers. `headers` holds only the last value of each name. */
export class EveryHeader {
  readonly #record: StoredRecord;

  constructor(record: StoredRecord) {
    this.#record = record;
  }

  named(name: string): readonly (string | null)[] {
    return this.#record.headers.flatMap(({ key }, index) =>
      key === name ? [headerText(this.#record, index)] : [],
    );
  }
}

export interface FilteredRecord extends StoredRecord {
  /** The sides whose compressed bytes were replaced with their content. Text functions read it as text. */
  readonly unpackedSides?: readonly RecordSide[];
}

export class RecordFields {
  /** If true, JSON integers keep all their digits. This is slower, and few expressions need it. */
  readonly isExact: boolean;
  /** The zone in which `timestamp()` reads a time that has none. */
  readonly localZone: Zone;
  readonly #record: FilteredRecord;
  #value: unknown;
  #storedTimes: StoredTimes | undefined;

  constructor(record: FilteredRecord, isExact = false, localZone: Zone = 'process') {
    this.#record = record;
    this.isExact = isExact;
    this.localZone = localZone;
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

  /** The key as a number if it was decoded to one. A text key stays text, even if it has only digits. */
  get [keyAsNumber](): unknown {
    return this.#record.decoded?.key?.json === undefined ? this.key : unquoteNumbers(this.key);
  }

  get value(): unknown {
    this.#value ??= parseJsonOrText(this.#record.value, this.#record.decoded?.value, this.isExact);
    return this.#value;
  }

  get [valueToMeasure](): unknown {
    const { value, decoded } = this.#record;
    if (value === null || decoded?.value?.json !== undefined) return this.value;
    return value.length > maxParsedArgumentBytes ? decodeUtf8(value) : this.value;
  }

  get [valueAsArgument](): unknown {
    const { value, decoded, unpackedSides } = this.#record;
    const argument = this[valueToMeasure];
    const isUnpacked =
      value !== null && unpackedSides?.includes('value') && decoded?.value?.json === undefined;
    return isUnpacked && typeof argument !== 'string' ? decodeUtf8(value) : argument;
  }

  /** The schema of the value. */
  get schema(): Readonly<Record<string, unknown>> | null {
    const schema = this.#record.decoded?.value?.schema;
    return schema === undefined ? null : schemaFields(schema);
  }

  /**
   * True if the JSON of the value may contain numbers as strings, namely Protobuf's 64-bit integers and
   * Avro's decimals.
   */
  get quotesNumbers(): boolean {
    const { key, value } = this.#record.decoded ?? {};
    return mayQuoteNumbers(value, key);
  }

  get keyQuotesNumbers(): boolean {
    const { key, value } = this.#record.decoded ?? {};
    return mayQuoteNumbers(key, value);
  }

  get storedTimes(): StoredTimes {
    this.#storedTimes ??= findStoredTimes(this.#record);
    return this.#storedTimes;
  }

  get headers(): Readonly<Record<string, string | null>> {
    return Object.fromEntries(
      this.#record.headers.map(({ key }, index) => [key, headerText(this.#record, index)]),
    );
  }

  /** Like `headers`, but a header that was decoded to a number is a number. */
  get [headersAsNumbers](): Readonly<Record<string, unknown>> {
    const { headers, decoded } = this.#record;
    return Object.fromEntries(
      headers.map(({ key }, index) => [
        key,
        unquoteNumbers(decoded?.headers?.[index]) ?? headerText(this.#record, index),
      ]),
    );
  }

  get [everyHeader](): EveryHeader {
    return new EveryHeader(this.#record);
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

/**
 * A schema on either side applies to the whole message. A format applies only to its own side, so that
 * detecting `long` keys does not change how a filter treats the values.
 */
function mayQuoteNumbers(own: DecodedPayload | undefined, other: DecodedPayload | undefined): boolean {
  return own?.json !== undefined || (other?.json !== undefined && other.schema !== undefined);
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
  // A failing `JSON.parse` costs more than reading a message, so obvious non-JSON is not parsed.
  if (bytes.length > maxJsonBytes || !jsonStart.test(text)) {
    return text;
  }
  try {
    return (isExact ? parseExactJson(text) : JSON.parse(text)) ?? text;
  } catch {
    return text;
  }
}
