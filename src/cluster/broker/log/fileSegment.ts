/**
 * A segment of a log on disk. Its recent batches are in memory, and the others are read from its file in
 * blocks. Both are held as small `Segment`s, called parts. Every block is verified when it is read.
 *
 * The buffers of a part are reused, unless a location or a view without a lease has left this class.
 */
import type { Compression } from '../../../formats/protocol/compression.ts';
import { batchPositions, readBatchSize, readLastOffset } from '../../../formats/protocol/recordBatch.ts';
import { assert } from '../assert.ts';
import type { BufferLease } from './bufferLease.ts';
import { computeMaxTimestamp, setMaxTimestamp } from './maxTimestamp.ts';
import {
  type BatchLocation,
  type LogSegment,
  Segment,
  type SegmentReadResult,
  segmentParts,
} from './segment.ts';
import { countBuffer, type Generation, type SegmentCache } from './segmentCache.ts';
import { type Block, computeBlockChecksum, SegmentSummary } from './segmentSummary.ts';

/** Recovery, repair and compaction hold a whole segment in memory, so this overrides `segment.bytes`. */
export const maxFileSegmentBytes = 16 * 1024 * 1024;

/** The access to the files of one log. */
export interface SegmentSource {
  readonly cache: SegmentCache;
  readonly compression: Compression | undefined;
  /** Reads a range of a segment's file. See `ReadFile`. */
  read(baseOffset: number, position: number, length: number, target?: Buffer): Buffer;
  /**
   * Replaces the batches of a damaged segment with `FileSegment.adopt`, and rewrites its file.
   * @param readError set if the file was unreadable; it is thrown again unless there is an identical copy
   */
  repair(segment: FileSegment, readError: unknown): void;
}

/** A location retains its part, so it stays valid when the cache releases that part. */
interface PartLocation extends BatchLocation {
  /** Undefined at the end of the segment. */
  readonly part?: Segment;
}

const endLocation: PartLocation = { extent: 0, position: 0 };

const generationByPart = new WeakMap<Segment, Generation>();

export class FileSegment implements LogSegment {
  readonly baseOffset: number;
  readonly createdMs: number;
  readonly rollJitterMs: number;
  nextOffset: number;
  lastModifiedMs: number;
  /** True while the segment is unchanged since it was opened from its summary file. */
  hasSummaryFile = false;
  readonly #source: SegmentSource;
  #summary: SegmentSummary;
  /** The last batches, oldest first. All earlier bytes are in the file. No part is empty. */
  #recent: Segment[] = [];
  /** The generation of the last recent part, as long as that part can grow. */
  #generation: Generation | undefined;
  /** A cleaning round can still refer to a segment whose file is deleted. It then finds no batches. */
  #isReleased = false;

  /** @param summary describes the batches that are already in the file */
  constructor(
    baseOffset: number,
    now: number,
    source: SegmentSource,
    rollJitterMs = 0,
    summary = new SegmentSummary(),
  ) {
    this.baseOffset = baseOffset;
    this.createdMs = now;
    this.rollJitterMs = rollJitterMs;
    this.nextOffset = summary.nextOffset ?? baseOffset;
    this.lastModifiedMs = now;
    this.#source = source;
    this.#summary = summary;
  }

  /** Converts a segment whose file has the same batches, and releases its memory. */
  static fromWritten(segment: Segment, source: SegmentSource): FileSegment {
    const summary = summarize(segment, source.cache);
    segment.release();
    return new FileSegment(segment.baseOffset, segment.createdMs, source, 0, summary);
  }

  /** Converts a segment whose file has yet to be written. See `adopt`. */
  static fromUnwritten(segment: Segment, source: SegmentSource): FileSegment {
    const converted = new FileSegment(segment.baseOffset, segment.createdMs, source);
    converted.nextOffset = segment.nextOffset;
    converted.lastModifiedMs = segment.lastModifiedMs;
    converted.adopt(segment);
    return converted;
  }

  /** A truncation or a repair replaces the summary. */
  get summary(): SegmentSummary {
    return this.#summary;
  }

  get sizeBytes(): number {
    return this.#summary.sizeBytes;
  }

  get maxTimestamp(): number {
    return this.#summary.maxTimestamp;
  }

  get firstTimestamp(): number | undefined {
    return this.#summary.firstTimestamp;
  }

  get largestTimestamp(): number {
    return this.maxTimestamp >= 0 ? this.maxTimestamp : this.lastModifiedMs;
  }

  get indexBytes(): number {
    return this.#recent.reduce((sum, part) => sum + part.indexBytes, 0);
  }

  get buffers(): Iterable<ArrayBufferLike> {
    return new Set(this.#recent.flatMap((part) => [...part.buffers]));
  }

  append(view: Buffer, position: number): void {
    const { cache } = this.#source;
    const generation = cache.openGeneration();
    let part = this.#recent.at(-1);
    if (part === undefined || generation !== this.#generation) {
      part = new Segment(this.#endOfBatches, 0, cache.memory);
      part.allowReuse();
      this.#addRecent(part, generation);
    }
    part.append(view, position);
    countBuffer(generation, view.buffer);
    this.#summary.add(view, position, cache.blockBytes);
    this.nextOffset = part.nextOffset;
    this.hasSummaryFile = false;
  }

  /** Replaces all batches. The caller must queue the replacement of the file before any log appends again. */
  adopt(batches: Segment): void {
    const { cache } = this.#source;
    this.#releaseRecentFrom(0);
    this.#summary = summarize(batches, cache);
    this.hasSummaryFile = false;
    batches.nextOffset = this.#endOfBatches;
    if (batches.sizeBytes > 0) this.#addRecent(batches, cache.openGeneration());
  }

  find(offset: number): PartLocation {
    const part = this.#findPart(offset);
    return part === undefined ? endLocation : locate(part, part.find(offset));
  }

  findTimestamp(timestamp: number, offset: number): PartLocation {
    if (this.maxTimestamp < timestamp) return endLocation;
    for (let next = offset; ;) {
      const block = this.#summary.blocks.find(
        ({ nextOffset, maxTimestamp }) => nextOffset > next && maxTimestamp >= timestamp,
      );
      const part = block && this.#findPart(Math.max(next, block.baseOffset));
      if (part === undefined) return endLocation;
      const location = part.findTimestamp(timestamp, next);
      if (!part.isEnd(location)) return locate(part, location);
      next = part.nextOffset;
    }
  }

  isEnd({ part }: PartLocation): boolean {
    return part === undefined;
  }

  first(): PartLocation {
    return this.find(this.baseOffset);
  }

  next(location: PartLocation): PartLocation {
    const part = partOf(location);
    const next = part.next(location);
    return part.isEnd(next) ? this.find(part.nextOffset) : locate(part, next);
  }

  batch(location: PartLocation): Buffer {
    return partOf(location).batch(location);
  }

  bytes(location: PartLocation): Buffer {
    return partOf(location).bytes(location);
  }

  read(
    offset: number,
    maxBytes: number,
    upperBound: number,
    minOneBatch: boolean,
    output: Buffer[],
    lease?: BufferLease,
  ): SegmentReadResult {
    let bytes = 0;
    let next = offset;
    for (
      let block = this.#summary.findBlock(next);
      block !== undefined;
      block = this.#summary.findBlock(next)
    ) {
      const needsBatch = minOneBatch && bytes === 0;
      next = Math.max(next, block.baseOffset);
      // A Fetch response that is already full must not read one block for each remaining partition.
      if (next >= upperBound || (!needsBatch && maxBytes - bytes < block.minBatchBytes))
        return { bytes, nextOffset: next, reachedEnd: false };
      const part = this.#findPart(next);
      if (part === undefined) break;
      const viewCount = output.length;
      const read = part.read(next, maxBytes - bytes, upperBound, needsBatch, output);
      // Loading the next block can already release this part.
      if (lease === undefined) part.preventReuse();
      else for (const view of output.slice(viewCount)) lease.add(this.#source.cache.memory.pool, view);
      bytes += read.bytes;
      next = read.nextOffset;
      if (!read.reachedEnd) return { bytes, nextOffset: next, reachedEnd: false };
    }
    return { bytes, nextOffset: this.nextOffset, reachedEnd: true };
  }

  forEachProducerBatch(visit: (bytes: Buffer, position: number) => void): void {
    this.#summary.producers.forEach(visit);
  }

  truncateTo(offset: number): void {
    let before: SegmentSummary;
    let truncated: SegmentSummary;
    // A read can start a repair, which can also change the batches that were already summarized.
    do {
      before = this.#summary;
      truncated = summarize(this, this.#source.cache, offset);
    } while (this.#summary !== before);
    this.#summary = truncated;
    this.hasSummaryFile = false;
    this.#releaseRecentFrom(this.#recent.findLastIndex((part) => part.baseOffset < this.#endOfBatches) + 1);
    this.#recent.at(-1)?.truncateTo(this.#endOfBatches);
    this.nextOffset = Math.min(this.nextOffset, offset);
  }

  release(): void {
    this.#isReleased = true;
    this.#releaseRecentFrom(0);
    for (const block of this.#summary.blocks) this.#source.cache.removeBlock(block);
  }

  /**
   * Returns a copy of a byte range, which may be damaged. Bytes that the file lacks are zeros.
   * @param target receives the bytes from the file
   */
  readUnverified(start = 0, end = this.sizeBytes, target?: Buffer): Buffer {
    let position = this.#recent.reduce((size, part) => size - part.sizeBytes, this.sizeBytes);
    const storedLength = Math.min(end, position) - start;
    const stored =
      storedLength > 0 ? this.#source.read(this.baseOffset, start, storedLength, target) : undefined;
    if (stored?.length === end - start) return stored;
    const bytes = Buffer.alloc(end - start);
    stored?.copy(bytes);
    for (const view of this.#recent.flatMap((part) => [...segmentParts(part)])) {
      if (position < end && position + view.length > start)
        view.copy(bytes, Math.max(0, position - start), Math.max(0, start - position));
      position += view.length;
    }
    return bytes;
  }

  /** Returns true if `bytes` starts with exactly the batches of this segment. */
  matches(bytes: Buffer): boolean {
    return this.#summary.blocks.every((block) =>
      this.#verify(block, bytes.subarray(block.position, block.position + block.sizeBytes)),
    );
  }

  /** The offset after the last batch. Compaction and truncation can leave `nextOffset` higher. */
  get #endOfBatches(): number {
    return this.#summary.nextOffset ?? this.baseOffset;
  }

  /** Returns a part with the first batch that ends at or after `offset`. */
  #findPart(offset: number): Segment | undefined {
    const from = Math.max(offset, this.baseOffset);
    if (this.#isReleased || from >= this.#endOfBatches) return undefined;
    const recent = this.#recent.findLast((part) => part.baseOffset <= from);
    if (recent !== undefined) return recent;
    const block = this.#summary.findBlock(from);
    assert(block !== undefined, 'Every batch belongs to a block');
    const cached = this.#source.cache.getBlock(block);
    if (cached !== undefined && from < cached.nextOffset) return cached;
    // After a repair, all batches are recent.
    return this.#loadOrRepair(block) ?? this.#findPart(from);
  }

  /** Returns undefined if the segment had to be repaired. */
  #loadOrRepair(block: Block): Segment | undefined {
    const { cache } = this.#source;
    let bytes: Buffer | undefined;
    let readError: unknown;
    try {
      const target = cache.memory.allocatePooled(block.sizeBytes);
      bytes = this.readUnverified(block.position, block.position + block.sizeBytes, target);
    } catch (error) {
      readError = error;
    }
    if (bytes === undefined || !this.#verify(block, bytes)) {
      this.#source.repair(this, readError);
      return undefined;
    }
    const part = new Segment(block.baseOffset, 0, cache.memory);
    part.allowReuse();
    for (const position of batchPositions(bytes)) part.append(bytes, position);
    cache.addBlock(block, part);
    return part;
  }

  #verify(block: Block, bytes: Buffer): boolean {
    const checksum = computeBlockChecksum(bytes);
    if (checksum === undefined || bytes.length !== block.sizeBytes) return false;
    if (checksum === block.checksum) return true;
    // Releases up to 0.3 stored wrong maximum timestamps. The summary describes the corrected batches.
    for (let position = 0; position < bytes.length; position += readBatchSize(bytes, position))
      setMaxTimestamp(bytes, position, computeMaxTimestamp(bytes, position, this.#source.compression));
    return computeBlockChecksum(bytes) === block.checksum;
  }

  #addRecent(part: Segment, generation: Generation): void {
    this.#recent.push(part);
    this.#generation = generation;
    for (const buffer of part.buffers) countBuffer(generation, buffer);
    generationByPart.set(part, generation);
    // The callback must not refer to the part, or the cache would retain the buffers of a deleted segment.
    generation.releases.push(() => this.#releaseGeneration(generation));
  }

  #releaseGeneration(generation: Generation): void {
    // A truncation or a repair may already have removed the part.
    const [oldest] = this.#recent;
    if (oldest !== undefined && generationByPart.get(oldest) === generation) this.#recent.shift()?.release();
    // The generation refers to other segments, which the garbage collector must free.
    if (this.#generation === generation) this.#generation = undefined;
  }

  #releaseRecentFrom(index: number): void {
    // Queued writes can still refer to the removed batches, also to those of a part that is only truncated.
    for (const part of this.#recent) part.preventReuse();
    for (const part of this.#recent.splice(index)) part.release();
    this.#generation = undefined;
  }
}

/** Returns true if the segment is unchanged since it was opened from its summary file. */
export function hasSummaryFile(segment: LogSegment): boolean {
  return segment instanceof FileSegment && segment.hasSummaryFile;
}

/** Summarizes the batches that end before `upperBound`. */
function summarize(
  segment: LogSegment,
  { blockBytes }: SegmentCache,
  upperBound = Number.POSITIVE_INFINITY,
): SegmentSummary {
  const summary = new SegmentSummary();
  for (let location = segment.first(); !segment.isEnd(location); location = segment.next(location)) {
    const bytes = segment.bytes(location);
    if (readLastOffset(bytes, location.position) >= upperBound) break;
    summary.add(bytes, location.position, blockBytes);
  }
  return summary;
}

function locate(part: Segment, { extent, position }: BatchLocation): PartLocation {
  part.preventReuse();
  return { extent, position, part };
}

function partOf({ part }: PartLocation): Segment {
  assert(part !== undefined, 'The end of a segment has no batch');
  return part;
}
