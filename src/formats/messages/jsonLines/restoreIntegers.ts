/**
 * Restores the long integers of an export after a tool such as jq 1.6 or `JSON.parse` has rounded them. The
 * importer may not have the schema, so the originals are searched in the exported bytes, in each integer
 * encoding of the supported formats.
 */
import { addTo } from '../../../base/collections/multimap.ts';
import { asBuffer } from '../bytes.ts';

export interface RestoredJson {
  readonly json: string;
  /** A rounded number with several possible originals. `json` has them in the order of the bytes. */
  readonly ambiguous: string | undefined;
  /** Like `json`, but without the numbers that were assigned by their order. */
  readonly certainJson: string;
}

const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
/** The lengths of a varint whose value is between 2^53 and 2^64. */
const [minVarintBytes, maxVarintBytes] = [8, 10];

/** Returns undefined if no number of the JSON is a rounded integer of the bytes. */
export function restoreIntegers(json: string, bytes: Uint8Array): RestoredJson | undefined {
  const rounded = new Set(json.match(stringOrNumber)?.filter(mayBeRounded));
  if (rounded.size === 0) return undefined;
  const originals = findOriginals(asBuffer(bytes), [...rounded].map(Number));
  const distinct = new Map([...originals].map(([number, texts]) => [number, new Set(texts)]));
  let ambiguous: string | undefined;
  const certainJson = json.replace(stringOrNumber, (token) => {
    const candidates = distinct.get(Number(token));
    if (!rounded.has(token) || candidates === undefined || candidates.has(token)) return token;
    if (candidates.size === 1) return [...candidates].join();
    ambiguous ??= token;
    return token;
  });
  const remaining = new Map([...originals].map(([number, texts]) => [number, texts.values()]));
  const ordered = certainJson.replace(stringOrNumber, (token) => {
    const next = remaining.get(Number(token))?.next().value;
    return rounded.has(token) ? (next ?? token) : token;
  });
  if (ordered === json && ambiguous === undefined) return undefined;
  return { json: ordered, ambiguous, certainJson };
}

/** Returns true for the ways to print a large double. Any other long integer is exact, or is an edit. */
function mayBeRounded(token: string): boolean {
  const number = Number(token);
  if (!Number.isFinite(number) || Math.abs(number) <= Number.MAX_SAFE_INTEGER) return false;
  if (/[.eE]/.test(token) || BigInt(token) === BigInt(number)) return true;
  const getDigits = (text: string): string => text.replace(/e.*|\./g, '').replace(/0+$/, '');
  return getDigits(token) === getDigits(String(number));
}

/** Returns the integers in the bytes that round to each of the numbers. */
function findOriginals(bytes: Buffer, rounded: readonly number[]): ReadonlyMap<number, readonly string[]> {
  const numbers = new Set(rounded);
  const originals = new Map<number, string[]>();
  const add = (integer: bigint | string): void => {
    const number = Number(integer);
    if (!numbers.has(number)) return;
    addTo(originals, number, String(integer));
  };
  const addBothSigns = (unsigned: bigint): void => {
    add(unsigned);
    if (unsigned >= 2n ** 63n) add(BigInt.asIntN(64, unsigned));
  };
  // This test avoids the allocation of a bigint for each byte.
  const matches = (high: number, low: number): boolean =>
    numbers.has(high * 2 ** 32 + low) || numbers.has((high | 0) * 2 ** 32 + low);
  for (let offset = 0; offset + 8 <= bytes.length; offset++) {
    if (matches(bytes.readUInt32BE(offset), bytes.readUInt32BE(offset + 4)))
      addBothSigns(bytes.readBigUInt64BE(offset));
    const varint = readLongVarint(bytes, offset);
    if (varint === undefined) continue;
    addBothSigns(varint);
    // Avro's long and Protobuf's sint64 use the zigzag encoding.
    add((varint >> 1n) ^ -(varint & 1n));
  }
  for (const [digits] of bytes.toString('latin1').matchAll(/-?[1-9]\d{15,}/g)) add(digits);
  // Little-endian is the last choice, because a run of 0xff bytes also matches when it is read backwards.
  for (const number of originals.keys()) numbers.delete(number);
  for (let offset = 0; numbers.size > 0 && offset + 8 <= bytes.length; offset++)
    if (matches(bytes.readUInt32LE(offset + 4), bytes.readUInt32LE(offset)))
      addBothSigns(bytes.readBigUInt64LE(offset));
  return originals;
}

function readLongVarint(bytes: Buffer, offset: number): bigint | undefined {
  let length = 1;
  while (length <= maxVarintBytes && (bytes[offset + length - 1] ?? 0) >= 0x80) length++;
  if (length < minVarintBytes || length > maxVarintBytes) return undefined;
  const groups = bytes.subarray(offset, offset + length);
  return groups.reduceRight((value, byte) => (value << 7n) | BigInt(byte & 0x7f), 0n);
}
