/**
 * A run of batches in offset order, the unit of retention: extents of shared memory and a sparse index over
 * them. Bytes belong to whoever wrote them (this partition's leader) and are only viewed here; must not
 * validate or rewrite batches.
 */
import {
  readBaseOffset,
  readBatchSize,
  readLastOffset,
  readMaxTimestamp,
} from '../../protocol/recordBatch.ts';
import { assert } from '../assert.ts';
import { BatchIndex, indexIntervalBytes } from './batchIndex.ts';
import type { LogMemory } from './logMemory.ts';

/**
 * Adjacent batches in one piece of memory: `bytes` is the whole piece, of which [start, end) belongs to the
 * segment.
 */
interface Extent {
  readonly bytes: Buffer;
  readonly start: number;
  end: number;
}

/** Where a batch starts. `extent === extents.length` is the segment's end. */
export interface BatchLocation {
  readonly extent: number;
  readonly position: number;
}

interface SegmentReadResult {
  readonly bytes: number;
  /** Offset of the batch after the last one taken. */
  readonly nextOffset: number;
  /** Whether every batch up to the segment's end was taken. */
  readonly reachedEnd: boolean;
}

export class Segment {
  readonly baseOffset: number;
  /** One past the last offset written, or the offset it was truncated to. */
  nextOffset: number;
  sizeBytes = 0;
  /** Newest timestamp of all batches, -Infinity while there is none. */
  maxTimestamp = Number.NEGATIVE_INFINITY;
  /** Max timestamp of the first batch, from which `segment.ms` counts. */
  firstTimestamp: number | undefined;
  /** When it was begun, by the clock handed to the log: `segment.ms` of records that carry no timestamp. */
  readonly createdMs: number;
  /** By how much earlier than `segment.ms` it is closed. */
  readonly rollJitterMs: number;
  /** When it last changed, by the clock handed to the log; for records that carry no timestamp. */
  lastModifiedMs: number;
  readonly #extents: Extent[] = [];
  readonly #index = new BatchIndex();
  #memory: LogMemory;
  #unindexedBytes = 0;

  /** @param memory is told of what the segment holds; whoever drops the segment calls `release` */
  constructor(baseOffset: number, now: number, memory: LogMemory, rollJitterMs = 0) {
    this.#memory = memory;
    this.baseOffset = baseOffset;
    this.nextOffset = baseOffset;
    this.createdMs = now;
    this.rollJitterMs = rollJitterMs;
    this.lastModifiedMs = now;
  }

  /** When its newest record was made, or, where records carry no timestamp, when the last one came. */
  get largestTimestamp(): number {
    return this.maxTimestamp >= 0 ? this.maxTimestamp : this.lastModifiedMs;
  }

  /** What the index takes in memory, in bytes. */
  get indexBytes(): number {
    return this.#index.byteLength;
  }

  /** Memory that this segment keeps alive. */
  get buffers(): Iterable<ArrayBufferLike> {
    return new Set(this.#extents.map((extent) => extent.bytes.buffer));
  }

  /**
   * Takes in the batch at `position` of `view`, whose offsets are final. Keeps the memory, copies nothing.
   */
  append(view: Buffer, position: number): void {
    const size = readBatchSize(view, position);
    const baseOffset = readBaseOffset(view, position);
    assert(baseOffset >= this.nextOffset, 'Batches must be appended in offset order');
    const start = view.byteOffset + position;
    const isNewExtent = this.#extend(view, start, size);
    if (isNewExtent || this.#unindexedBytes >= indexIntervalBytes) {
      this.#index.add(baseOffset, this.#extents.length - 1, start, this.maxTimestamp);
      this.#unindexedBytes = 0;
    }
    this.#unindexedBytes += size;
    this.sizeBytes += size;
    this.nextOffset = readLastOffset(view, position) + 1;
    const timestamp = readMaxTimestamp(view, position);
    this.firstTimestamp ??= timestamp;
    this.maxTimestamp = Math.max(this.maxTimestamp, timestamp);
  }

  /** Place of the first batch that ends at or after `offset`. */
  find(offset: number): BatchLocation {
    if (offset >= this.nextOffset) return this.#endLocation();
    let location = this.#entryLocation(this.#index.floorOffset(offset));
    while (!this.isEnd(location) && this.#lastOffset(location) < offset) location = this.next(location);
    return location;
  }

  /**
   * Place of the first batch at or after that of `offset` whose newest record is at least as new as
   * `timestamp`.
   */
  findTimestamp(timestamp: number, offset: number): BatchLocation {
    if (this.maxTimestamp < timestamp) return this.#endLocation();
    const byTime = this.#index.floorTimestamp(timestamp);
    let location = this.#entryLocation(Math.max(byTime, this.#index.floorOffset(offset)));
    while (
      !this.isEnd(location) &&
      (this.#lastOffset(location) < offset || this.#timestamp(location) < timestamp)
    ) {
      location = this.next(location);
    }
    return location;
  }

  isEnd(location: BatchLocation): boolean {
    return location.extent >= this.#extents.length;
  }

  first(): BatchLocation {
    return { extent: 0, position: this.#extents[0]?.start ?? 0 };
  }

  /** The batch after the one at `place`. */
  next(location: BatchLocation): BatchLocation {
    const extent = this.#extent(location.extent);
    const position = location.position + readBatchSize(extent.bytes, location.position);
    if (position < extent.end) return { extent: location.extent, position };
    return { extent: location.extent + 1, position: this.#extents[location.extent + 1]?.start ?? 0 };
  }

  /** The batch at `place`, as a view. */
  batch(location: BatchLocation): Buffer {
    const { bytes } = this.#extent(location.extent);
    return bytes.subarray(location.position, location.position + readBatchSize(bytes, location.position));
  }

  /** Memory and position of the batch at `place`, without a view. */
  bytes(location: BatchLocation): Buffer {
    return this.#extent(location.extent).bytes;
  }

  /**
   * Appends to `into` views of whole batches from the one that holds `offset`, all of whose offsets are below
   * `upperBound` and at most `maxBytes` together; the first may be larger when `minOneBatch`.
   */
  read(
    offset: number,
    maxBytes: number,
    upperBound: number,
    minOneBatch: boolean,
    output: Buffer[],
  ): SegmentReadResult {
    const start = this.find(offset);
    let bytes = 0;
    let { extent: extentIndex, position } = start;
    for (; extentIndex < this.#extents.length; extentIndex++) {
      const extent = this.#extent(extentIndex);
      if (extentIndex > start.extent) position = extent.start;
      let end = this.#endWithin(extentIndex, position, maxBytes - bytes, upperBound);
      if (end === position && bytes === 0 && minOneBatch)
        end = this.#endOfFirstBatch({ extent: extentIndex, position }, upperBound);
      if (end > position) output.push(extent.bytes.subarray(position, end));
      bytes += end - position;
      if (end < extent.end)
        return { bytes, nextOffset: readBaseOffset(extent.bytes, end), reachedEnd: false };
    }
    return { bytes, nextOffset: this.nextOffset, reachedEnd: true };
  }

  /**
   * Removes every batch that holds `offset` or a later one. The bytes stay untouched for those who still view
   * them.
   */
  truncateTo(offset: number): void {
    const location = this.find(offset);
    const extent = this.#extents[location.extent];
    if (extent !== undefined) {
      const isEmpty = location.position === extent.start;
      this.#dropExtents(location.extent + (isEmpty ? 0 : 1));
      extent.end = location.position;
      this.#truncateIndex(location);
    }
    this.nextOffset = Math.min(this.nextOffset, offset);
    this.sizeBytes = this.#extents.reduce((sum, { start, end }) => sum + end - start, 0);
  }

  /** From now on `memory` is told of what the segment holds, which nobody has counted before. */
  transferTo(memory: LogMemory): void {
    for (const { bytes } of this.#extents) memory.retain(bytes.buffer);
    this.#memory = memory;
  }

  /**
   * The segment is no part of its log any more: its memory does not count, and is free once nobody reads
   * here.
   */
  release(): void {
    for (const { bytes } of this.#extents) this.#memory.release(bytes.buffer);
  }

  /** Removes the extents from number `from` on. */
  #dropExtents(from: number): void {
    for (const { bytes } of this.#extents.splice(from)) this.#memory.release(bytes.buffer);
  }

  /** Grows the last extent when the batch stands right behind it; otherwise starts one and returns true. */
  #extend(view: Buffer, start: number, size: number): boolean {
    const last = this.#extents.at(-1);
    const isSameMemory = last !== undefined && last.bytes.buffer === view.buffer;
    if (isSameMemory && last.end === start) {
      last.end += size;
      return false;
    }
    const bytes = isSameMemory ? last.bytes : Buffer.from(view.buffer);
    this.#memory.retain(bytes.buffer);
    this.#extents.push({ bytes, start, end: start + size });
    return true;
  }

  /**
   * Where the batches end that start at `position` of an extent, fit into `budget` and stay below
   * `upperBound`.
   */
  #endWithin(extentIndex: number, position: number, maxBytes: number, upperBound: number): number {
    const extent = this.#extent(extentIndex);
    const limit = Math.min(extent.end, position + maxBytes);
    const following = this.#extents[extentIndex + 1];
    const nextOffset =
      following === undefined ? this.nextOffset : readBaseOffset(following.bytes, following.start);
    if (limit === extent.end && nextOffset <= upperBound) return limit;
    const entry = this.#index.floorLocation(extentIndex, limit, upperBound);
    let end =
      this.#index.extent(entry) === extentIndex ? Math.max(position, this.#index.position(entry)) : position;
    while (end < limit) {
      const size = readBatchSize(extent.bytes, end);
      if (end + size > limit || readLastOffset(extent.bytes, end) >= upperBound) break;
      end += size;
    }
    return end;
  }

  #endOfFirstBatch(location: BatchLocation, upperBound: number): number {
    const size =
      this.#lastOffset(location) < upperBound ? readBatchSize(this.bytes(location), location.position) : 0;
    return location.position + size;
  }

  #truncateIndex(location: BatchLocation): void {
    let length = this.#index.length;
    while (length > 0 && !isBefore(this.#entryLocation(length - 1), location)) length--;
    this.#index.truncate(length);
    this.maxTimestamp = Number.NEGATIVE_INFINITY;
    this.#unindexedBytes = 0;
    if (length === 0) {
      this.firstTimestamp = undefined;
      return;
    }
    this.maxTimestamp = this.#index.maxTimestampBefore(length - 1);
    for (
      let location = this.#entryLocation(length - 1);
      !this.isEnd(location);
      location = this.next(location)
    ) {
      this.maxTimestamp = Math.max(this.maxTimestamp, this.#timestamp(location));
      this.#unindexedBytes += readBatchSize(this.bytes(location), location.position);
    }
  }

  #entryLocation(entry: number): BatchLocation {
    return entry < this.#index.length
      ? { extent: this.#index.extent(entry), position: this.#index.position(entry) }
      : this.#endLocation();
  }

  #endLocation(): BatchLocation {
    return { extent: this.#extents.length, position: 0 };
  }

  #lastOffset(location: BatchLocation): number {
    return readLastOffset(this.bytes(location), location.position);
  }

  #timestamp(location: BatchLocation): number {
    return readMaxTimestamp(this.bytes(location), location.position);
  }

  #extent(extentIndex: number): Extent {
    const extent = this.#extents[extentIndex];
    assert(extent !== undefined, 'A batch location must refer to an extent of its segment');
    return extent;
  }
}

function isBefore(a: BatchLocation, b: BatchLocation): boolean {
  return a.extent < b.extent || (a.extent === b.extent && a.position < b.position);
}
