/**
 * Tests the records of one batch for a condition of a prefilter. The test is created for each batch, because
 * the decoder detects formats and loads schemas during the search.
 */

import { isReadableText } from '../../formats/messages/bytes.ts';
import type { RangeTest } from '../../formats/messages/filter/prefilter/jsonEscapes.ts';
import { TextSearcher } from '../../formats/messages/filter/prefilter/textSearcher.ts';
import { maxJsonBytes } from '../../formats/messages/filter/recordFields.ts';
import { readInteger } from '../../formats/messages/filter/searchedForms.ts';
import { namesLogicalType, startsLikeConnectJson } from '../../formats/messages/formats/connectJson.ts';
import { decodeToJson, isPlainFormat } from '../../formats/messages/formats/decodeToJson.ts';
import { detectCompression } from '../../formats/messages/formats/detectCompression.ts';
import {
  decodeKnownHeader,
  isKnownHeader,
  knownHeaderNames,
} from '../../formats/messages/formats/headers.ts';
import type { RecordBytesTest } from '../../formats/protocol/records.ts';
import { VarintReader } from '../../formats/protocol/recordVarints.ts';
import { findSchemaHeaderPrefix, mayStartFrame, type RecordSide } from '../../formats/schema/wire.ts';
import type { FieldFormat } from '../formats/fieldFormat.ts';
import type { RecordDecoder } from '../formats/recordDecoder.ts';
import type { TextCondition } from './textCondition.ts';

interface BatchSearch {
  readonly condition: TextCondition;
  readonly bytes: Buffer;
  readonly topic: string;
  readonly hasText: RangeTest;
}

const scalarFormats: ReadonlySet<string> = new Set(['long', 'integer', 'short', 'double', 'float', 'uuid']);
const maxScalarBytes = 16;
const schemaPrefixBytes = 5;
const never: RangeTest = () => false;
const always: RangeTest = () => true;
/** Finds the names of the well-known headers. It is created on first use. */
let knownNameSearcher: TextSearcher | undefined;

export function createConditionTest(
  condition: TextCondition,
  bytes: Buffer,
  topic: string,
  decoder: RecordDecoder | undefined,
): RecordBytesTest {
  const search = { condition, bytes, topic, hasText: condition.inText.open(bytes) };
  const testKey = createKeyTest(search, decoder);
  const testValue = createPayloadTest(search, 'value', decoder);
  const testHeaderBytes = condition.appliesTo('headers') ? search.hasText : never;
  const testDecodedHeaders =
    decoder === undefined ? createKnownHeadersTest(search) : createHeadersTest(search, decoder);
  return (keyStart, keyLength, valueStart, valueLength, end) => {
    const valueEnd = valueStart + valueLength;
    if (testKey(keyStart, keyStart + keyLength) || testValue(valueStart, valueEnd)) return true;
    const hasHeaders = bytes[valueEnd] !== 0;
    return hasHeaders && (testHeaderBytes(valueEnd, end) || testDecodedHeaders(valueEnd, end));
  };
}

/** A numeric key matches even if no format decodes it. */
function createKeyTest(search: BatchSearch, decoder: RecordDecoder | undefined): RangeTest {
  const { condition, bytes } = search;
  const testPayload = createPayloadTest(search, 'key', decoder);
  if (condition.integers.length === 0 || !condition.appliesTo('key')) return testPayload;
  return (start, end) => {
    const integer = readInteger(bytes, start, end);
    return (integer !== undefined && condition.integers.includes(integer)) || testPayload(start, end);
  };
}

function createPayloadTest(
  search: BatchSearch,
  side: RecordSide,
  decoder: RecordDecoder | undefined,
): RangeTest {
  const { condition, bytes, topic, hasText } = search;
  if (!condition.appliesTo(side)) return never;
  const readsField = condition.readsFieldOf(side);
  const testConnectJson = createConnectJsonTest(search);
  // Compressed data is either unpacked, or reported as not searched.
  const isCompressed: RangeTest = (start, end) => detectCompression(bytes, start, end) !== undefined;
  // A value without fields cannot match, but the filter must report that it could not be evaluated.
  const testText: RangeTest = (start, end) =>
    hasText(start, end) ||
    isCompressed(start, end) ||
    testConnectJson(start, end) ||
    (readsField && !looksLikeObject(bytes, start, end));
  if (decoder === undefined) return testText;
  const field = decoder.getFormat(topic, side);
  const testFormat = createFormatTest(search, field, side === 'value');
  const testSchemaData = createSchemaTest(search, side, decoder);
  const hasChosenSchema = decoder.schemas.hasChosenSchema(side);
  const hasFormat = field.current !== undefined;
  return (start, end) => {
    if (!hasChosenSchema && !mayStartFrame(bytes, start, end))
      return testText(start, end) || testFormat(start, end);
    if (isCompressed(start, end)) return true;
    // Data with a known schema is not detected as another format, except within a windowed key.
    return testSchemaData(start, end) || ((hasFormat || side === 'key') && testFormat(start, end));
  };
}

/** The test returns true if a format may decode the bytes to a searched text. */
function createFormatTest(
  { condition, bytes }: BatchSearch,
  field: FieldFormat,
  isValue: boolean,
): RangeTest {
  const isBinary: RangeTest = (start, end) => {
    if (isValue && end - start > maxScalarBytes && looksLikeObject(bytes, start, end)) return false;
    return !isPrintableAscii(bytes, start, end) && !isReadableText(bytes.subarray(start, end));
  };
  // Binary data can change the detected format.
  const testUndecoded = field.detects ? isBinary : never;
  const format = field.current?.format;
  if (format === undefined || format.name === 'schema' || format.name === 'none') return testUndecoded;
  if (format.name === 'string' && format.encoding === 'utf8')
    return (start, end) => !isPrintableAscii(bytes, start, end);
  if (!isPlainFormat(format) || !scalarFormats.has(format.name)) return always;
  let validSize: number | undefined;
  return (start, end) => {
    if (!condition.fitsScalar && end - start === validSize) return false;
    const result = decodeToJson(bytes.subarray(start, end), format);
    if ('problem' in result) return end > start;
    validSize = end - start;
    return condition.isIn(result.value);
  };
}

/** Decoding changes only the decimals, times, escapes and whitespace of an envelope. */
function createConnectJsonTest({ condition, bytes }: BatchSearch): RangeTest {
  let hasText: RangeTest | undefined;
  return (start, end) => {
    if (!startsLikeConnectJson(bytes, start, end)) return false;
    if (condition.fitsNumberOrTime) return namesLogicalType(bytes.subarray(start, end));
    hasText ??= condition.inSchemaData.open(bytes);
    return hasText(start, end);
  };
}

function createSchemaTest(
  { condition, bytes, topic }: BatchSearch,
  side: RecordSide,
  { schemas }: RecordDecoder,
): RangeTest {
  let hasText: RangeTest | undefined;
  /** The schema ID of the previous record, or -1 if it had no frame. */
  let previousId: number | undefined;
  let isStored = false;
  return (start, end) => {
    const id = mayStartFrame(bytes, start, end) ? readShortId(bytes, start) : -1;
    if (id === undefined || id !== previousId) {
      const sources = schemas.peekSources(topic, side, bytes.subarray(start, end));
      isStored = sources?.every((source) => condition.isStoredBy(source)) ?? false;
      previousId = id;
    }
    hasText ??= condition.inSchemaData.open(bytes);
    return !isStored || hasText(start, end);
  };
}

/** Returns undefined for the prefixes that are longer than Confluent's. */
function readShortId(bytes: Buffer, start: number): number | undefined {
  const id = bytes.readUIntBE(start, schemaPrefixBytes);
  return id > 0 && id < 2 ** 31 ? id : undefined;
}

/** Searches for the names first, because parsing the headers of every record is slower. */
function createKnownHeadersTest(search: BatchSearch): RangeTest {
  const { condition, bytes } = search;
  if (!condition.fitsScalar || !condition.appliesTo('headers')) return never;
  knownNameSearcher ??= new TextSearcher(
    knownHeaderNames.map((text) => ({ text, ignoresCase: false })),
    false,
  );
  const hasKnownName = knownNameSearcher.open(bytes);
  const testHeaders = createHeadersTest(search, undefined);
  return (start, end) => hasKnownName(start, end) && testHeaders(start, end);
}

function createHeadersTest(search: BatchSearch, decoder: RecordDecoder | undefined): RangeTest {
  const reader = new VarintReader(search.bytes);
  /** The headers of the previous records, whose names are usually the same. */
  const previous: { readonly name: string; readonly test: RangeTest }[] = [];
  return (start) => {
    reader.rewind(start);
    const count = reader.varint();
    for (let index = 0; index < count; index++) {
      let header = previous[index];
      const name = reader.text(reader.varint(), header?.name) ?? '';
      if (header?.name !== name) header = { name, test: createHeaderTest(search, name, decoder) };
      previous[index] = header;
      const length = Math.max(0, reader.varint());
      reader.skip(length);
      if (header.test(reader.position - length, reader.position)) return true;
    }
    return false;
  };
}

/** The test returns true if the header selects a schema, or may be decoded to a searched text. */
function createHeaderTest(search: BatchSearch, name: string, decoder: RecordDecoder | undefined): RangeTest {
  const { condition, bytes } = search;
  const schemaPrefix = findSchemaHeaderPrefix(name);
  const field = condition.appliesTo('headers') ? decoder?.getHeaderFormat(name) : undefined;
  const testFormat = field === undefined ? never : createFormatTest(search, field, false);
  if (schemaPrefix !== undefined)
    return (start, end) =>
      schemaPrefix.every((byte, index) => bytes[start + index] === byte) || testFormat(start, end);
  if (!condition.fitsScalar || !isKnownHeader(name)) return testFormat;
  return (start, end) =>
    testFormat(start, end) || condition.isIn(decodeKnownHeader(name, bytes.subarray(start, end)) ?? '');
}

/** Validating the JSON between the braces would cost more than the rest of the search. */
function looksLikeObject(bytes: Buffer, start: number, end: number): boolean {
  const last = bytes[end - 1] === 0x0a ? end - 2 : end - 1;
  return last > start && end - start <= maxJsonBytes && bytes[start] === 0x7b && bytes[last] === 0x7d;
}

function isPrintableAscii(bytes: Buffer, start: number, end: number): boolean {
  for (let index = start; index < end; index++) {
    const byte = bytes[index] as number;
    if (byte < 0x20 || byte > 0x7e) return false;
  }
  return true;
}
