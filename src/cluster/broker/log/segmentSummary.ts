/**
 * The facts about a segment that stay in memory while its batches are only in its file: a sparse index of
 * blocks, the leader epochs and the producer digest. They depend on no other segment.
 */
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import {
  batchHeaderSize,
  crcStart,
  isControl,
  readBaseOffset,
  readBatchSize,
  readCrc,
  readLastOffsetDelta,
  readLeaderEpoch,
  readMaxTimestamp,
  readRecordCount,
} from '../../../formats/protocol/recordBatch.ts';
import { ProducerDigest } from './producerDigest.ts';

/** Adjacent batches that are read, verified and cached together. Positions refer to the segment's file. */
export interface Block {
  readonly position: number;
  readonly baseOffset: number;
  nextOffset: number;
  sizeBytes: number;
  lastBatchPosition: number;
  minBatchBytes: number;
  maxTimestamp: number;
  /** The last offset of the first batch with `maxTimestamp`. */
  maxTimestampOffset: number;
  /** The number of records, without transaction markers. */
  recordCount: number;
  /** Covers each batch's CRC, and the header fields that the CRC does not cover. */
  checksum: number;
}

/** Adjacent batches with the same leader epoch. */
export interface EpochRun {
  readonly epoch: number;
  readonly baseOffset: number;
  nextOffset: number;
}

const fnvPrime = 0x01000193;

export class SegmentSummary {
  readonly blocks: Block[];
  readonly epochs: EpochRun[];
  readonly producers: ProducerDigest;
  /** The largest timestamp of the first batch. */
  firstTimestamp: number | undefined;
  /** -Infinity if the segment is empty. */
  maxTimestamp: number;

  constructor(stored?: Pick<SegmentSummary, 'blocks' | 'epochs' | 'producers' | 'firstTimestamp'>) {
    this.blocks = stored?.blocks ?? [];
    this.epochs = stored?.epochs ?? [];
    this.producers = stored?.producers ?? new ProducerDigest();
    this.firstTimestamp = stored?.firstTimestamp;
    this.maxTimestamp = this.blocks.reduce(
      (max, block) => Math.max(max, block.maxTimestamp),
      Number.NEGATIVE_INFINITY,
    );
  }

  get sizeBytes(): number {
    const last = this.blocks.at(-1);
    return last === undefined ? 0 : last.position + last.sizeBytes;
  }

  /** The offset after the last batch, or undefined if the segment is empty. */
  get nextOffset(): number | undefined {
    return this.blocks.at(-1)?.nextOffset;
  }

  /** @param blockBytes the size at which a block is full */
  add(view: Buffer, position: number, blockBytes: number): void {
    const baseOffset = readBaseOffset(view, position);
    const nextOffset = baseOffset + readLastOffsetDelta(view, position) + 1;
    const size = readBatchSize(view, position);
    const timestamp = readMaxTimestamp(view, position);
    let block = this.blocks.at(-1);
    if (block === undefined || block.sizeBytes >= blockBytes) block = this.#startBlock(baseOffset, size);
    block.nextOffset = nextOffset;
    block.lastBatchPosition = block.position + block.sizeBytes;
    block.sizeBytes += size;
    block.minBatchBytes = Math.min(block.minBatchBytes, size);
    block.checksum = updateChecksum(block.checksum, view, position);
    if (!isControl(view, position)) block.recordCount += readRecordCount(view, position);
    if (timestamp > block.maxTimestamp) {
      block.maxTimestamp = timestamp;
      block.maxTimestampOffset = nextOffset - 1;
    }
    this.firstTimestamp ??= timestamp;
    this.maxTimestamp = Math.max(this.maxTimestamp, timestamp);
    extendEpochRuns(this.epochs, readLeaderEpoch(view, position), baseOffset, nextOffset);
    this.producers.add(view, position);
  }

  /** Returns the block with the first batch that ends at or after `offset`. */
  findBlock(offset: number): Block | undefined {
    return this.blocks[partitionPoint(this.blocks, ({ nextOffset }) => nextOffset <= offset)];
  }

  #startBlock(baseOffset: number, firstBatchBytes: number): Block {
    const block = {
      position: this.sizeBytes,
      baseOffset,
      nextOffset: baseOffset,
      sizeBytes: 0,
      lastBatchPosition: 0,
      minBatchBytes: firstBatchBytes,
      maxTimestamp: Number.NEGATIVE_INFINITY,
      maxTimestampOffset: baseOffset,
      recordCount: 0,
      checksum: 0,
    };
    this.blocks.push(block);
    return block;
  }
}

/** Adds a batch to the last run, or starts a run if its epoch differs. */
export function extendEpochRuns(
  runs: EpochRun[],
  epoch: number,
  baseOffset: number,
  nextOffset: number,
): void {
  const last = runs.at(-1);
  if (last?.epoch === epoch) last.nextOffset = nextOffset;
  else runs.push({ epoch, baseOffset, nextOffset });
}

/** Returns the checksum of a block's bytes, or undefined if a batch is incomplete or has a wrong CRC. */
export function computeBlockChecksum(bytes: Buffer): number | undefined {
  let checksum = 0;
  for (let position = 0; position < bytes.length;) {
    if (position + batchHeaderSize > bytes.length) return undefined;
    const end = position + readBatchSize(bytes, position);
    if (end < position + batchHeaderSize || end > bytes.length) return undefined;
    if (crc32c(bytes, position + crcStart, end) !== readCrc(bytes, position)) return undefined;
    checksum = updateChecksum(checksum, bytes, position);
    position = end;
  }
  return checksum;
}

/** Applies FNV-1a to the start of a batch header. */
function updateChecksum(previous: number, bytes: Buffer, position: number): number {
  let checksum = previous;
  for (let index = position; index < position + crcStart; index++)
    checksum = Math.imul(checksum ^ (bytes[index] ?? 0), fnvPrime);
  return checksum;
}
