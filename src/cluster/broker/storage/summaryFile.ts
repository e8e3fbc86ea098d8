/**
 * Encodes and decodes a segment's `.summary` file. It has a CRC-32C of the rest, then a header, the blocks
 * and the epochs as 64-bit floats, and then the producer digest. The file is derived from the `.log` file,
 * and Kafka ignores it.
 */
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import { ProducerDigest } from '../log/producerDigest.ts';
import { type Block, SegmentSummary } from '../log/segmentSummary.ts';
import { segmentName } from './segmentFiles.ts';
import { fileSize, type StoredFiles } from './storage.ts';

const version = 1;
const crcBytes = 4;
const numberBytes = 8;

export function summaryName(baseOffset: number): string {
  return `${segmentName(baseOffset)}.summary`;
}

export function encodeSummary({ blocks, epochs, producers, firstTimestamp = 0 }: SegmentSummary): Buffer {
  const numbers = [version, blocks.length, epochs.length, firstTimestamp].concat(
    blocks.flatMap(encodeBlock),
    epochs.flatMap(({ epoch, baseOffset, nextOffset }) => [epoch, baseOffset, nextOffset]),
  );
  const digest = producers.encode();
  const bytes = Buffer.alloc(crcBytes + numbers.length * numberBytes + digest.length);
  let position = crcBytes;
  for (const number of numbers) position = bytes.writeDoubleBE(number, position);
  digest.copy(bytes, position);
  bytes.writeUInt32BE(crc32c(bytes, crcBytes));
  return bytes;
}

/**
 * Returns the summary of a segment that has batches. Returns undefined if the summary is missing or damaged,
 * or if the segment has changed since it was written.
 */
export function readCurrentSummary(files: StoredFiles, baseOffset: number): SegmentSummary | undefined {
  const file = files.get(summaryName(baseOffset));
  const log = files.get(`${segmentName(baseOffset)}.log`);
  if (file === undefined || log === undefined || file.modified < log.modified) return undefined;
  const summary = decodeSummary(file.bytes);
  return summary?.sizeBytes === fileSize(log) && summary.sizeBytes > 0 ? summary : undefined;
}

function decodeSummary(bytes: Buffer): SegmentSummary | undefined {
  if (bytes.length < crcBytes + numberBytes || bytes.readUInt32BE() !== crc32c(bytes, crcBytes))
    return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let position = crcBytes;
  const next = (): number => {
    position += numberBytes;
    return view.getFloat64(position - numberBytes);
  };
  if (next() !== version) return undefined;
  const [blockCount, epochCount, firstTimestamp] = [next(), next(), next()];
  const blocks = Array.from({ length: blockCount }, () => decodeBlock(next));
  const epochs = Array.from({ length: epochCount }, () => ({
    epoch: next(),
    baseOffset: next(),
    nextOffset: next(),
  }));
  // A view would retain the whole file.
  const digest = Buffer.allocUnsafeSlow(bytes.length - position);
  bytes.copy(digest, 0, position);
  return new SegmentSummary({ blocks, epochs, producers: new ProducerDigest(digest), firstTimestamp });
}

function encodeBlock(block: Block): readonly number[] {
  return [
    block.position,
    block.baseOffset,
    block.nextOffset,
    block.sizeBytes,
    block.lastBatchPosition,
    block.minBatchBytes,
    block.maxTimestamp,
    block.maxTimestampOffset,
    block.recordCount,
    block.checksum,
  ];
}

function decodeBlock(next: () => number): Block {
  return {
    position: next(),
    baseOffset: next(),
    nextOffset: next(),
    sizeBytes: next(),
    lastBatchPosition: next(),
    minBatchBytes: next(),
    maxTimestamp: next(),
    maxTimestampOffset: next(),
    recordCount: next(),
    checksum: next(),
  };
}
