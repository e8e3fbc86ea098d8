/**
 * Tests the records of a batch without decoding them. The loop runs for every searched message. It does not
 * use `VarintReader`, whose calls take a third of the time if the messages are small.
 */
import type { RecordBytesTest } from './records.ts';

const attributesBytes = 1;
/** A longer varint can be out of range, which only decoding detects. Four bytes cover 128 MiB. */
const maxVarintBytes = 4;
const maxTimestampBytes = 7;

/**
 * Returns the positions of the keys of the records that pass the test, or undefined if a record may be
 * malformed.
 * @param records the decompressed records of one batch
 */
export function findKeyStarts(records: Buffer, test: RecordBytesTest): ReadonlySet<number> | undefined {
  const keyStarts = new Set<number>();
  let start = 0;
  while (start < records.length) {
    const attributesStart = skipVarint(records, start, maxVarintBytes);
    const end = attributesStart + readLength(records, start);
    const offsetStart = skipVarint(records, attributesStart + attributesBytes, maxTimestampBytes);
    const keyLengthStart = skipVarint(records, offsetStart, maxVarintBytes);
    const keyLength = readLength(records, keyLengthStart);
    const keyStart = skipVarint(records, keyLengthStart, maxVarintBytes);
    const valueLength = readLength(records, keyStart + keyLength);
    const valueStart = skipVarint(records, keyStart + keyLength, maxVarintBytes);
    // Positions only increase, so this check also covers the earlier fields.
    if (valueStart + valueLength >= end || end > records.length) return undefined;
    if (test(keyStart, keyLength, valueStart, valueLength, end)) keyStarts.add(keyStart);
    start = end;
  }
  return keyStarts;
}

/** Returns the position after the varint, or the end of the bytes if the varint is too long. */
function skipVarint(bytes: Buffer, start: number, maxBytes: number): number {
  let last = start;
  while ((bytes[last] as number) > 127) last++;
  return last - start < maxBytes ? last + 1 : bytes.length;
}

/** Returns 0 for a negative length, which represents null. */
function readLength(bytes: Buffer, start: number): number {
  let position = start;
  let byte = bytes[position] as number;
  let zigzag = byte & 127;
  for (let shift = 7; byte > 127; shift += 7) {
    byte = bytes[++position] as number;
    zigzag |= (byte & 127) << shift;
  }
  return (zigzag & 1) === 0 ? zigzag >>> 1 : 0;
}
