/**
 * A log segment: a sequence of batches in offset order. Retention deletes whole segments. A segment consists
 * of a sparse index and of extents, which are byte ranges in buffers. All replicas use the same buffers, and
 * the leader that wrote them owns them. A segment must therefore not validate or modify batches.
 */
import {
  readBaseOffset,
  readBatchSize,
  readLastOffset,
  readMaxTimestamp,
} from '../../../formats/protocol/recordBatch.ts';
import { assert } from '../assert.ts';
import { BatchIndex, indexIntervalBytes } from './batchIndex.ts';
import type { BufferLease } from './bufferLease.ts';
import type { LogMemory } from './logMemory.ts';

/** Adjacent batches in one buffer. `bytes` is the whole buffer, and [start, end) belongs to the segment. */
interface Extent {
  /** The same as `bytes.buffer`, which is a slow call into V8. */
  readonly buffer: ArrayBufferLike;
  readonly bytes: Buffer;
  readonly start: number;
  end: number;
}

/** The start of a batch. `extent === extents.length` marks the end of the segment. */
export interface BatchLocation {
  readonly extent: number;
  readonly position: number;
}

export interface SegmentReadResult {
  readonly bytes: number;
  /** The offset of the first batch that was not read. */
  readonly nextOffset: number;
  /** True if the read reached the end of the segment. */
  readonly reachedEnd: boolean;
}

/** A segment of any log: a `Segment` in memory, or a `FileSegment`. */
export interface LogSegment extends Omit<Segment, 'transferTo' | 'allowReuse' | 'preventReuse'> {
  /** See `Segment.read`. With a lease, the views are valid only until it is released. */
  read(
    offset: number,
    maxBytes: number,
    upperBound: number,
    minOneBatch: boolean,
    output: Buffer[],
    lease?: BufferLease,
  ): SegmentReadResult;
}

const maxPartBytes = 1024 * 1024;

export class Segment {
  readonly baseOffset: number;
  /**
   * The offset after the last record that was written, even if compaction has removed that record. After a
   * truncation, it is the offset to which the segment was truncated.
   */
  nextOffset: number;
  sizeBytes = 0;
  /** The largest timestamp of all batches, or -Infinity if the segment is empty. */
  maxTimestamp = Number.NEGATIVE_INFINITY;
  /** The largest timestamp of the first batch. `segment.ms` is measured from it. */
  firstTimestamp: number | undefined;
  /** The creation time. `segment.ms` is measured from it if the records have no timestamps. */
  readonly createdMs: number;
  /** Subtracted from `segment.ms` for this segment. */
  readonly rollJitterMs: number;
  /** The time of the last append. Used if the records have no timestamps. */
  lastModifiedMs: number;
  readonly #extents: Extent[] = [];
  readonly #index = new BatchIndex();
  #memory: LogMemory;
  #unindexedBytes = 0;
  #allowsReuse = false;
  /** The last result of `find`. After an append, all followers and consumers look up the same offset. */
  #lastFound: { readonly offset: number; readonly location: BatchLocation } | undefined;

  /** @param memory tracks the segment's buffers; call `release` when the segment is removed */
  constructor(baseOffset: number, now: number, memory: LogMemory, rollJitterMs = 0) {
    this.#memory = memory;
    this.baseOffset = baseOffset;
    this.nextOffset = baseOffset;
    this.createdMs = now;
    this.rollJitterMs = rollJitterMs;
    this.lastModifiedMs = now;
  }

  /** The largest record timestamp, or the time of the last append if the records have no timestamps. */
  get largestTimestamp(): number {
    return this.maxTimestamp >= 0 ? this.maxTimestamp : this.lastModifiedMs;
  }

  /** The memory used by the index. */
  get indexBytes(): number {
    return this.#index.byteLength;
  }

  /** The buffers that this segment references. */
  get buffers(): Iterable<ArrayBufferLike> {
    return new Set(this.#extents.map((extent) => extent.bytes.buffer));
  }

  /**
   * Appends the batch at `position` in `view` without copying it. The batch must already have its final
   * offsets.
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

  /** Returns the location of the first batch that ends at or after `offset`. */
  find(offset: number): BatchLocation {
    if (offset >= this.nextOffset) return this.#endLocation();
    if (this.#lastFound?.offset === offset) return this.#lastFound.location;
    let location = this.#entryLocation(this.#index.floorOffset(offset));
    while (!this.isEnd(location) && this.#lastOffset(location) < offset) location = this.next(location);
    this.#lastFound = this.isEnd(location) ? undefined : { offset, location };
    return location;
  }

  /**
   * Returns the location of the first batch that ends at or after `offset` and has a timestamp of at least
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

  /** Returns the location of the next batch. */
  next(location: BatchLocation): BatchLocation {
    const extent = this.#extent(location.extent);
    const position = location.position + readBatchSize(extent.bytes, location.position);
    if (position < extent.end) return { extent: location.extent, position };
    return { extent: location.extent + 1, position: this.#extents[location.extent + 1]?.start ?? 0 };
  }

  /** Returns a view of the batch at `location`. */
  batch(location: BatchLocation): Buffer {
    const { bytes } = this.#extent(location.extent);
    return bytes.subarray(location.position, location.position + readBatchSize(bytes, location.position));
  }

  /** Returns the whole buffer that contains the batch. Unlike `batch`, it allocates no view. */
  bytes(location: BatchLocation): Buffer {
    return this.#extent(location.extent).bytes;
  }

  /**
   * Adds views of whole batches to `output`, starting with the one that contains `offset` and stopping before
   * `upperBound`. The total is at most `maxBytes`, unless `minOneBatch` allows a larger first batch.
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

  /** Visits at least the batch headers and transaction markers that determine the producer state. */
  forEachProducerBatch(visit: (bytes: Buffer, position: number) => void): void {
    for (let location = this.first(); !this.isEnd(location); location = this.next(location))
      visit(this.bytes(location), location.position);
  }

  /** Removes the batch that contains `offset` and all later ones. Existing views stay valid. */
  truncateTo(offset: number): void {
    const location = this.find(offset);
    this.#lastFound = undefined;
    const extent = this.#extents[location.extent];
    if (extent !== undefined) {
      const isEmpty = location.position === extent.start;
      this.#releaseExtents(this.#extents.splice(location.extent + (isEmpty ? 0 : 1)));
      extent.end = location.position;
      this.#truncateIndex(location);
    }
    this.nextOffset = Math.min(this.nextOffset, offset);
    this.sizeBytes = this.#extents.reduce((sum, { start, end }) => sum + end - start, 0);
  }

  /** Starts tracking the segment's buffers in `memory`. */
  transferTo(memory: LogMemory): void {
    for (const { bytes } of this.#extents) memory.retain(bytes.buffer);
    this.#memory = memory;
  }

  /** Returns the buffers to the pool at the release. Each reader then needs a lease, or `preventReuse`. */
  allowReuse(): void {
    this.#allowsReuse = true;
  }

  /** Keeps all views and locations valid after the release, even if the buffers are from the pool. */
  preventReuse(): void {
    this.#allowsReuse = false;
  }

  /** Releases the buffers after the segment is removed from its log. */
  release(): void {
    this.#releaseExtents(this.#extents);
  }

  #releaseExtents(extents: readonly Extent[]): void {
    for (const { buffer } of extents) {
      if (!this.#allowsReuse) this.#memory.pool.exclude(buffer);
      this.#memory.release(buffer);
    }
  }

  /** Extends the last extent if the batch directly follows it. Otherwise adds an extent and returns true. */
  #extend(view: Buffer, start: number, size: number): boolean {
    const last = this.#extents.at(-1);
    const { buffer } = view;
    const isSameMemory = last?.buffer === buffer;
    if (isSameMemory && last.end === start) {
      last.end += size;
      return false;
    }
    // A view of a growable buffer is fast only with a fixed length.
    const bytes = isSameMemory ? last.bytes : Buffer.from(buffer, 0, buffer.byteLength);
    this.#memory.retain(buffer);
    this.#extents.push({ buffer, bytes, start, end: start + size });
    return true;
  }

  /**
   * Returns the end position of the batches that start at `position`, fit into `maxBytes` and are below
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

/** Yields the contents of a segment's file as views. A segment on disk is read as the caller advances. */
export function* segmentParts(segment: LogSegment): Generator<Buffer, void, undefined> {
  for (let offset = segment.baseOffset; ;) {
    const parts: Buffer[] = [];
    const { nextOffset, reachedEnd } = segment.read(
      offset,
      maxPartBytes,
      Number.POSITIVE_INFINITY,
      true,
      parts,
    );
    yield* parts;
    if (reachedEnd) return;
    offset = nextOffset;
  }
}

function isBefore(a: BatchLocation, b: BatchLocation): boolean {
  return a.extent < b.extent || (a.extent === b.extent && a.position < b.position);
}
