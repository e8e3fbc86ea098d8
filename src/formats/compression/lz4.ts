/**
 * LZ4 frames as used by Kafka's clients. See lz4_Frame_format.md and lz4_Block_format.md in lz4/lz4. Frame
 * checksums are not verified, because the batch has its own CRC.
 */
import { forEachMatch, WindowOutput } from './slidingWindow.ts';

const frameMagic = 0x184d2204;
/**
 * The magic, the flags (version 1, independent blocks, no checksums), the 64 KB block size and the header
 * checksum.
 */
const frameHeader = Buffer.from([0x04, 0x22, 0x4d, 0x18, 0x60, 0x40, 0x82]);
const frameBlockSize = 64 * 1024;
const uncompressedBit = 0x80000000;
const minMatchLength = 4;

/** @throws RangeError on malformed input or when the output would exceed `maxBytes` */
export function decompressLz4(source: Buffer, maxBytes: number): Buffer {
  const output = new WindowOutput(source, maxBytes);
  let position = 0;
  do position = decompressFrame(source, position, output);
  while (position < source.length);
  return output.bytes;
}

/** Writes one frame of independent 64 KB blocks, like the Java client. */
export function compressLz4(source: Buffer): Buffer {
  const chunks: Buffer[] = [frameHeader];
  for (let start = 0; start < source.length; start += frameBlockSize) {
    const end = Math.min(source.length, start + frameBlockSize);
    const block = compressBlock(source, start, end);
    const isSmaller = block.length < end - start;
    chunks.push(encodeUint32(isSmaller ? block.length : end - start + uncompressedBit));
    chunks.push(isSmaller ? block : source.subarray(start, end));
  }
  chunks.push(encodeUint32(0));
  return Buffer.concat(chunks);
}

/** Returns the position after the frame. */
function decompressFrame(source: Buffer, start: number, output: WindowOutput): number {
  if (readUint32(source, start) !== frameMagic) throw new RangeError('Not an LZ4 frame');
  const flags = source[start + 4] ?? 0;
  if (flags >> 6 !== 1) throw new RangeError('LZ4 frame has an unknown version');
  const blockChecksumBytes = (flags & 0x10) === 0 ? 0 : 4;
  const contentSizeBytes = (flags & 0x08) === 0 ? 0 : 8;
  const contentChecksumBytes = (flags & 0x04) === 0 ? 0 : 4;
  const dictionaryIdBytes = (flags & 0x01) === 0 ? 0 : 4;
  if (dictionaryIdBytes > 0) throw new RangeError('LZ4 frame needs a dictionary');
  let position = start + 6 + contentSizeBytes + 1;
  for (;;) {
    const size = readUint32(source, position);
    position += 4;
    if (size === 0) return position + contentChecksumBytes;
    const length = size & ~uncompressedBit;
    if (length > source.length - position) throw new RangeError('LZ4 frame ends inside a block');
    if (size >= uncompressedBit) output.literal(position, length, source.length);
    else decompressBlock(source, position, position + length, output);
    position += length + blockChecksumBytes;
  }
}

function decompressBlock(source: Buffer, start: number, end: number, output: WindowOutput): void {
  let position = start;
  while (position < end) {
    const token = source[position++] ?? 0;
    let literalLength = token >> 4;
    if (literalLength === 15) {
      const extra = readExtraLength(source, position, end);
      position += measureExtraLength(extra);
      literalLength += extra;
    }
    output.literal(position, literalLength, end);
    position += literalLength;
    // The last sequence of a block has only literals.
    if (position === end) return;
    if (position + 2 > end) throw new RangeError('LZ4 block ends inside a distance');
    const distance = (source[position] ?? 0) | ((source[position + 1] ?? 0) << 8);
    position += 2;
    let matchLength = token & 15;
    if (matchLength === 15) {
      const extra = readExtraLength(source, position, end);
      position += measureExtraLength(extra);
      matchLength += extra;
    }
    output.copy(distance, matchLength + minMatchLength);
  }
}

function readExtraLength(source: Buffer, start: number, end: number): number {
  let last = start;
  while (source[last] === 255) last++;
  if (last >= end) throw new RangeError('LZ4 block ends inside a length');
  return (last - start) * 255 + (source[last] ?? 0);
}

function measureExtraLength(length: number): number {
  return ((length / 255) | 0) + 1;
}

function compressBlock(source: Buffer, start: number, end: number): Buffer {
  const target: number[] = [];
  const tailStart = forEachMatch(source, start, end, (literalStart, matchStart, length, distance) => {
    pushSequence(target, source, literalStart, matchStart, length - minMatchLength);
    target.push(distance & 255, distance >> 8);
    pushExtraLength(target, length - minMatchLength);
  });
  pushSequence(target, source, tailStart, end, 0);
  return Buffer.from(target);
}

/**
 * Writes the token, literal length and literals. The caller appends the distance and the rest of the match
 * length.
 */
function pushSequence(
  target: number[],
  source: Buffer,
  start: number,
  end: number,
  extraMatchLength: number,
): void {
  target.push((Math.min(15, end - start) << 4) | Math.min(15, extraMatchLength));
  pushExtraLength(target, end - start);
  for (let position = start; position < end; position++) target.push(source[position] ?? 0);
}

function pushExtraLength(target: number[], length: number): void {
  if (length < 15) return;
  let rest = length - 15;
  for (; rest >= 255; rest -= 255) target.push(255);
  target.push(rest);
}

function readUint32(source: Buffer, position: number): number {
  if (position + 4 > source.length) throw new RangeError('LZ4 frame is truncated');
  return source.readUInt32LE(position);
}

function encodeUint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(value);
  return bytes;
}
