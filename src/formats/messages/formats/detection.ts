/**
 * Guesses the format of a topic's keys, values or headers. A single payload often fits several formats, so
 * the guess is the first format that fits almost all binary payloads of a sample.
 */

import { isLikelyFraction } from '../../kafkaFile/floats.ts';
import { isMessagePack } from '../../kafkaFile/messagePack.ts';
import { asBuffer, isReadableText } from '../bytes.ts';
import { readRawFields } from './rawProtobuf.ts';
import { splitWindowedKey, type WindowKind, windowKinds } from './windowedKey.ts';

/** The observations about one payload of a sample. */
export interface PayloadTraits {
  readonly isText: boolean;
  /** Zero fits every number format, so it is no evidence for one of them. */
  readonly isZero: boolean;
  /** The formats that fit, from the most specific to the least specific. */
  readonly formats: readonly string[];
}

export interface FormatGuess {
  readonly format: string;
  /** True if text is so rare in the sample that a payload which looks like text has this format too. */
  readonly appliesToText: boolean;
}

const minShare = 0.9;
const maxLikelyFieldNumber = 2_000;
/** Windows are recognised only if they start in the years 2001 to 2099. */
const likelyTimesMs = { min: Date.UTC(2001, 0), max: Date.UTC(2100, 0) };

const formatTests: readonly (readonly [format: string, fits: (bytes: Buffer) => boolean])[] = [
  ['msgpack', isLikelyMessagePack],
  ['double', (bytes) => bytes.length === 8 && isLikelyFraction(bytes.readDoubleBE())],
  ['float', (bytes) => bytes.length === 4 && isLikelyFraction(bytes.readFloatBE())],
  [
    'protobuf-raw',
    (bytes) => readRawFields(bytes)?.every(({ number }) => number <= maxLikelyFieldNumber) ?? false,
  ],
  ['long', (bytes) => bytes.length === 8],
  ['integer', (bytes) => bytes.length === 4],
  ['short', (bytes) => bytes.length === 2],
  // The version and the variant of RFC 9562.
  ['uuid', (bytes) => bytes.length === 16 && /^.{12}[1-8].{3}[89ab]/.test(bytes.toString('hex'))],
];

/** @param isKey keys are almost never fractions, but they can be large integers with the same bits */
export function listFittingFormats(bytes: Uint8Array, isKey: boolean): readonly string[] {
  return formatTests.flatMap(([format, fits]) =>
    !(isKey && (format === 'double' || format === 'float')) && fits(asBuffer(bytes)) ? format : [],
  );
}

/** Returns the kind of window at the end of a key, and the bytes before it. */
export function findWindow(
  bytes: Uint8Array,
): { readonly kind: WindowKind; readonly key: Uint8Array } | undefined {
  for (const kind of windowKinds) {
    const { key, startMs = 0, endMs = startMs } = splitWindowedKey(bytes, kind) ?? {};
    if (key?.length && startMs >= likelyTimesMs.min && endMs < likelyTimesMs.max) return { kind, key };
  }
  return undefined;
}

export function toPayloadTraits(bytes: Uint8Array, formats: readonly string[]): PayloadTraits {
  return { isText: isReadableText(bytes), isZero: bytes.every((byte) => byte === 0), formats };
}

/** Returns undefined if the sample is text, or if no format fits. */
export function guessFormat(sample: readonly PayloadTraits[]): FormatGuess | undefined {
  const binary = sample.filter(({ isText }) => !isText);
  const evidence = binary.every(({ isZero }) => isZero) ? binary : binary.filter(({ isZero }) => !isZero);
  const fitsSample = (format: string): boolean =>
    evidence.filter(({ formats }) => formats.includes(format)).length >= minShare * evidence.length;
  // The payloads that fit the most formats come first, so that a specific format precedes a general one.
  const candidates = evidence.map(({ formats }) => formats).sort((left, right) => right.length - left.length);
  const format = [...new Set(candidates.flat())].find(fitsSample);
  return format === undefined
    ? undefined
    : { format, appliesToText: binary.length >= minShare * sample.length };
}

/** Almost any single byte is a MessagePack value, so only maps and arrays with content count. */
export function isLikelyMessagePack(bytes: Uint8Array): boolean {
  const [type = 0] = bytes;
  const isCollection = (type > 0x80 && type <= 0x9f && type !== 0x90) || (type >= 0xdc && type <= 0xdf);
  return isCollection && isMessagePack(bytes);
}
