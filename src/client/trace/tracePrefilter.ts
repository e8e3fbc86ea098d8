/**
 * Rejects the messages that cannot contain the traced value. It uses the prefilter of Search, which consults
 * the decoder. That prefilter retains all binary data for a number, because a search also matches a part of
 * a number. A trace matches only whole values, so it can look for the number's encodings instead.
 */

import { inAnyUnicodeForm } from '../../formats/messages/filter/prefilter/requiredTexts.ts';
import { detectCompression } from '../../formats/messages/formats/detectCompression.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { RecordFilter } from '../../formats/protocol/records.ts';
import { createTextPrefilter, type DecoderLookup, filterRecords } from '../search/createPrefilter.ts';
import { isHexId, isNumber, NumberPrefilter } from './numberPrefilter.ts';

/** Protobuf omits a zero, and the bytes of a decimal fraction depend on the scale in its schema. */
const alwaysStoredInteger = /^-?[1-9]\d{0,18}$/;

export class TracePrefilter {
  readonly #getDecoder: DecoderLookup;
  readonly #numbers: NumberPrefilter | undefined;
  /** Undefined if `#numbers` knows every encoding of the value. */
  readonly #createTextFilter: ((topic: string) => RecordFilter) | undefined;

  constructor(value: string, getDecoder: DecoderLookup) {
    this.#getDecoder = getDecoder;
    if (isNumber(value) || isHexId(value)) this.#numbers = new NumberPrefilter(value);
    const hasKnownEncodings = isNumber(value) ? alwaysStoredInteger.test(value) : isHexId(value);
    if (hasKnownEncodings) return;
    const texts = inAnyUnicodeForm({ text: value, ignoresCase: false, isJson: true });
    this.#createTextFilter = createTextPrefilter([texts], getDecoder);
  }

  /** The first stage, which runs before the records of a batch are parsed. */
  createBatchFilter(topic: string): RecordFilter {
    // The text filter retains compressed data too.
    const filterText = this.#createTextFilter?.(topic) ?? filterCompressed;
    return (records) => {
      const hasText = filterText(records);
      const hasNumber = this.#numbers?.filterBatch(records);
      if (hasText === undefined || hasNumber === undefined) return hasText ?? hasNumber;
      return (...position) => hasText(...position) || hasNumber(...position);
    };
  }

  /** The second stage, which rejects text that contains a binary encoding by chance. */
  acceptsRecord(record: StoredRecord): boolean {
    if (this.#numbers === undefined || this.#createTextFilter !== undefined) return true;
    if ([record.key, record.value].some((bytes) => bytes && detectCompression(bytes))) return true;
    const schemas = this.#getDecoder(record.topic)?.schemas;
    // Without a schema ID, Avro and Protobuf can look like text.
    if (schemas?.hasChosenSchema('key') || schemas?.hasChosenSchema('value')) return true;
    return this.#numbers.acceptsRecord(record);
  }
}

/** Retains the records with a compressed key or value, which hides every encoding of a number. */
function filterCompressed(records: Buffer): ReturnType<RecordFilter> {
  return filterRecords(
    records,
    (keyStart, keyLength, valueStart, valueLength) =>
      detectCompression(records, valueStart, valueStart + valueLength) !== undefined ||
      detectCompression(records, keyStart, keyStart + keyLength) !== undefined,
  );
}
