/**
 * One replica's log of a partition: append, read, truncation and retention. Batches are stored as the
 * producer sent them, except for baseOffset, leaderEpoch and a wrong maxTimestamp. `Partition` manages the
 * high watermark and replication.
 */

import {
  batchView,
  hasBatchAt,
  readBaseOffset,
  readBatchSize,
  readLastOffsetDelta,
  readLeaderEpoch,
} from '../../../formats/protocol/recordBatch.ts';
import type { RemovalCause } from '../../removalCause.ts';
import { assert } from '../assert.ts';
import type { Overflow } from '../limit/overflow.ts';
import type { AbortedTransaction } from './abortedTransactions.ts';
import { appendProduced } from './appendProduced.ts';
import type { AppendResult } from './appendResult.ts';
import type { BufferLease } from './bufferLease.ts';
import { ChunkWriter } from './chunkWriter.ts';
import { sumSizeBytes } from './cleanableRange.ts';
import { CleanerState } from './cleanerState.ts';
import type { FileSegment, SegmentSource } from './fileSegment.ts';
import { LeaderEpochCache } from './leaderEpochCache.ts';
import type { LogConfig } from './logConfig.ts';
import type { LogFiles } from './logFiles.ts';
import { LogHost } from './logHost.ts';
import type { LogOptions } from './logOptions.ts';
import { findMaxTimestamp, findTimestamp, type TimestampedOffset } from './offsetSearch.ts';
import { ProducerState } from './producerState.ts';
import { findSegmentIndex, type LogReadResult, readLog } from './readLog.ts';
import { countExpiredSegments, getExpiryCause } from './retention.ts';
import { shouldRoll } from './rolling.ts';
import type { LogSegment, Segment } from './segment.ts';
import type { SegmentCache } from './segmentCache.ts';
import { belongsInFile, createSegment, isFileSegment, moveToFile } from './segmentPlacement.ts';
import type { AppendOrigin } from './validateRecords.ts';

export class Log {
  readonly epochs: LeaderEpochCache;
  readonly cleaner: CleanerState;
  readonly host: LogHost;
  /** Undefined unless the cluster is stored. */
  readonly source: SegmentSource | undefined;
  readonly overflow: Overflow | undefined;
  #configs: LogConfig;
  #files: LogFiles | undefined;
  /**
   * `#producers` and `#chunks` are created on first use, because a cluster can have many partitions and most
   * of them stay empty.
   */
  #producers: ProducerState | undefined;
  #chunks: ChunkWriter | undefined;
  /** Oldest first. The array is never mutated, so all empty logs can share one. */
  #segments: readonly LogSegment[];
  /** The reason for the current log start offset, if it is known. It is not persisted. */
  removalCause: RemovalCause | undefined;
  #logStartOffset: number;
  #logEndOffset: number;
  #sizeBytes = 0;
  #hasOverflowSegments = false;
  #truncationCount = 0;
  #isLastSegmentClosed = false;

  constructor(options: LogOptions) {
    const { configs, startOffset = 0, host = new LogHost(), files, recovered } = options;
    this.host = host;
    this.source = options.source;
    this.overflow = options.overflow;
    this.#configs = configs;
    this.#logStartOffset = startOffset;
    this.#logEndOffset = recovered?.logEndOffset ?? startOffset;
    this.cleaner = new CleanerState(startOffset, recovered?.cleanerProgress);
    this.#files = files;
    const onEpochsChanged = files && (() => this.#files?.epochsChanged(this.epochs.entries));
    this.epochs = new LeaderEpochCache(recovered?.epochs, onEpochsChanged);
    this.#segments = recovered?.segments ?? noSegments;
    this.#updateSize();
    if (this.#segments.length > 0) this.producers.rebuild(this.#segments, this.#logStartOffset);
  }

  get producers(): ProducerState {
    this.#producers ??= new ProducerState();
    return this.#producers;
  }

  /** The first readable offset. After DeleteRecords, it can be inside a batch. */
  get logStartOffset(): number {
    return this.#logStartOffset;
  }

  /** The offset of the next appended record. */
  get logEndOffset(): number {
    return this.#logEndOffset;
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** The part of `sizeBytes` that is in files. */
  get fileBytes(): number {
    if (this.source !== undefined) return this.#sizeBytes;
    return this.#hasOverflowSegments ? sumSizeBytes(this.#segments.filter(isFileSegment)) : 0;
  }

  /** Undefined if all batches are in memory. */
  get cache(): SegmentCache | undefined {
    return this.#hasOverflowSegments ? this.overflow?.cache : this.source?.cache;
  }

  /** True if the next batch that this log copies goes to a file. */
  get appendsToFile(): boolean {
    return this.source !== undefined || this.overflow?.takesNextBatch(this.activeSegment) === true;
  }

  /** The offset at which compaction resumes (Kafka's cleaner-offset-checkpoint). */
  get firstDirtyOffset(): number {
    return this.cleaner.firstDirtyOffset;
  }

  /** Increases with every truncation, so that callers can detect that their view of the log is stale. */
  get truncationCount(): number {
    return this.#truncationCount;
  }

  get configs(): LogConfig {
    return this.#configs;
  }

  /** The segments, oldest first. */
  get segments(): readonly LogSegment[] {
    return this.#segments;
  }

  /** The last segment, unless it is closed. */
  get activeSegment(): LogSegment | undefined {
    return this.#isLastSegmentClosed ? undefined : this.#segments.at(-1);
  }

  /** Lets compaction rewrite the last segment. A restart or a truncation makes it active again. */
  closeActiveSegment(): void {
    if (this.activeSegment !== undefined) this.#files?.closed(this.activeSegment);
    this.#isLastSegmentClosed = true;
    this.#chunks?.release();
  }

  /** Applies new configs, starting with the next operation. */
  updateConfigs(configs: LogConfig): void {
    this.#configs = configs;
  }

  /**
   * Validates the batches in `records`, assigns offsets and appends copies. Either all batches are appended
   * or none. The caller's buffer is neither retained nor modified.
   * @param now the current time in milliseconds
   */
  appendAsLeader(records: Buffer, leaderEpoch: number, now: number, origin: AppendOrigin): AppendResult {
    return appendProduced(
      this,
      records,
      { leaderEpoch, now, origin },
      {
        copy: (position, size) => this.#chunkWriter().copy(records, position, size, this.#sizeBytes),
        append: (batch) => this.#append(batch, 0),
      },
    );
  }

  /**
   * Appends the leader's batches unchanged and without copying, so that replicas in one process use the same
   * buffers. The batches must start at or after the log end offset. Only an empty log accepts a batch that
   * starts earlier, because DeleteRecords can move the log start offset into the middle of a batch.
   */
  appendAsFollower(batches: readonly Buffer[]): void {
    for (const view of batches) {
      for (let position = 0; hasBatchAt(view, position); position += readBatchSize(view, position)) {
        this.#append(view, position);
      }
    }
  }

  /**
   * Reads whole batches, starting with the one that contains `offset`. Returns no records if `offset` is
   * outside [logStartOffset, logEndOffset). The caller must then report OFFSET_OUT_OF_RANGE.
   * @param upperBound the first offset that must not be read: the high watermark, last stable offset or log
   * end offset
   * @param minOneBatch if true, the first batch is returned even if it exceeds `maxBytes` (KIP-74)
   * @param lease if set, the records are valid only until it is released, and their buffers can be reused
   */
  read(
    offset: number,
    maxBytes: number,
    upperBound: number,
    minOneBatch: boolean,
    lease?: BufferLease,
  ): LogReadResult {
    return readLog(this, offset, maxBytes, upperBound, minOneBatch, lease);
  }

  /**
   * Removes the batch that contains `offset` and all later ones, and rolls back the epoch cache and producer
   * state. Existing views stay valid, because the removed bytes are never overwritten.
   */
  truncateTo(offset: number): void {
    if (offset >= this.#logEndOffset) {
      // A leader that wrote no records still has an entry for its epoch. The next leader does not know that
      // epoch, so remove it.
      this.epochs.truncateFromEnd(this.#logEndOffset);
      return;
    }
    if (offset <= this.#logStartOffset) {
      this.truncateFullyAndStartAt(offset);
      return;
    }
    const index = findSegmentIndex(this.#segments, offset);
    const last = this.#segments[index];
    last?.truncateTo(offset);
    this.#removeSegmentsFrom(last?.sizeBytes === 0 ? index : index + 1);
    if (last !== undefined && last.sizeBytes > 0) this.#files?.truncated(last);
    else this.#files?.emptied(offset);
    this.#logEndOffset = offset;
    this.#updateSize();
    this.cleaner.rewind(offset, this);
    this.#truncationCount += 1;
    this.epochs.truncateFromEnd(offset);
    this.producers.rebuild(this.#segments, this.#logStartOffset);
  }

  /** Empties the log and restarts it at `offset`. */
  truncateFullyAndStartAt(offset: number): void {
    this.removalCause = undefined;
    this.#removeSegmentsFrom(0);
    this.#updateSize();
    this.#logStartOffset = offset;
    this.#logEndOffset = offset;
    this.cleaner.rewind(offset, this);
    this.#truncationCount += 1;
    this.#chunks?.release();
    this.epochs.clear();
    this.#producers?.clear();
    this.#files?.startMoved(offset, this.#segments);
    this.#files?.emptied(offset);
  }

  /** Releases the memory of a deleted log. The caller removes the files. */
  delete(): void {
    this.#files = undefined;
    this.truncateFullyAndStartAt(this.#logEndOffset);
  }

  /**
   * Advances the log start offset and removes the segments before it. Used by DeleteRecords, retention and
   * followers. Never moves the offset back.
   */
  advanceLogStartOffset(offset: number, cause?: RemovalCause): void {
    if (offset <= this.#logStartOffset) return;
    this.removalCause = cause;
    if (offset > this.#logEndOffset) {
      this.truncateFullyAndStartAt(offset);
      return;
    }
    this.#logStartOffset = offset;
    this.cleaner.advance(offset);
    let droppedCount = 0;
    while ((this.#segments[droppedCount]?.nextOffset ?? Number.POSITIVE_INFINITY) <= offset) droppedCount++;
    const dropped = this.#segments.slice(0, droppedCount);
    this.#segments = this.#segments.slice(droppedCount);
    if (this.#segments.length === 0) {
      this.#chunks?.release();
      if (dropped.length > 0) this.#files?.emptied(this.#logEndOffset);
    }
    if (dropped.length > 0) this.#updateSize();
    for (const segment of dropped) {
      segment.release();
      this.#files?.removed(segment);
    }
    this.#files?.startMoved(offset, this.#segments);
    this.epochs.truncateFromStart(offset);
    this.#producers?.onLogStartOffset(offset);
  }

  /**
   * Replaces adjacent segments with one compacted segment that has the same base offset. Offsets, epochs and
   * existing views are not affected.
   * @param aborted the aborted transactions that still have records. All other aborted transactions that
   * ended in these segments are removed from the transaction index.
   * @returns false, without changing anything, if the segments are no longer in the log
   */
  replaceSegments(
    replaced: readonly LogSegment[],
    cleaned: Segment,
    aborted: ReadonlySet<AbortedTransaction>,
  ): boolean {
    const first = replaced[0] === undefined ? -1 : this.#segments.indexOf(replaced[0]);
    const areAllPresent = replaced.every((segment, index) => this.#segments[first + index] === segment);
    if (first < 0 || !areAllPresent) return false;
    const next = this.#segments[first + replaced.length];
    assert(replaced.at(-1) !== this.activeSegment, 'The active segment is never replaced');
    cleaned.transferTo(this.host.memory);
    const replacement = replaced.some(isFileSegment) ? moveToFile(this, cleaned) : cleaned;
    this.#segments = this.#segments.toSpliced(first, replaced.length, replacement);
    for (const segment of replaced) segment.release();
    this.#files?.replaced(replaced, replacement);
    if (cleaned.baseOffset < this.firstDirtyOffset) this.#files?.cleaned(this.cleaner, this.#segments);
    this.#updateSize();
    this.producers.retainAborted(cleaned.baseOffset, next?.baseOffset ?? this.#logEndOffset, aborted);
    return true;
  }

  /** Replaces the batches and the file of a damaged segment. A read of that segment can be in progress. */
  repairSegment(segment: FileSegment, batches: Segment): void {
    segment.adopt(batches);
    // Another replica's copy can contain records that this log had already removed.
    this.cleaner.rewind(segment.baseOffset, this);
    this.#files?.replaced([segment], segment);
    this.#updateSize();
  }

  /** Records that the log is compacted up to `offset`, in a range that ends at `targetOffset`. */
  advanceFirstDirtyOffset(offset: number, targetOffset = offset): void {
    this.cleaner.advance(offset, targetOffset);
    this.#files?.cleaned(this.cleaner, this.#segments);
  }

  /**
   * Removes the segments below the high watermark that exceed retention.ms or retention.bytes, and expires
   * idle producers. Returns the number of bytes freed.
   */
  enforceRetention(now: number, highWatermark: number): number {
    this.host.advanceTime(now);
    const sizeBefore = this.#sizeBytes;
    const expiredCount = countExpiredSegments(this.#segments, this.#configs, now, highWatermark);
    const last = this.#segments[expiredCount - 1];
    if (last) this.advanceLogStartOffset(last.nextOffset, getExpiryCause(last, this.#configs, now));
    this.#producers?.removeReplicated(highWatermark);
    this.#producers?.removeExpired(now, this.#configs.producerIdExpirationMs);
    return sizeBefore - this.#sizeBytes;
  }

  /**
   * Returns the first record at or after `timestamp`, for ListOffsets. Returns undefined if there is none
   * below `upperBound`.
   */
  offsetForTimestamp(timestamp: number, upperBound: number): TimestampedOffset | undefined {
    const match = findTimestamp(this.#segments, timestamp, this.#logStartOffset, this.host.compression);
    return match !== undefined && match.offset < upperBound ? match : undefined;
  }

  /**
   * Returns the first record with the largest timestamp (KIP-734), or undefined if it is not below
   * `upperBound`.
   */
  maxTimestampOffset(upperBound: number): TimestampedOffset | undefined {
    const match = findMaxTimestamp(this.#segments, this.#logStartOffset, this.host.compression);
    return match !== undefined && match.offset < upperBound ? match : undefined;
  }

  /**
   * Returns the offset up to which read_committed consumers can read. It is the lower of the high watermark
   * and the first unstable offset.
   */
  lastStableOffset(highWatermark: number): number {
    const unstable = this.#producers?.firstUnstableOffset(highWatermark) ?? highWatermark;
    return Math.min(highWatermark, Math.max(unstable, this.#logStartOffset));
  }

  #append(view: Buffer, position: number): void {
    const baseOffset = readBaseOffset(view, position);
    const nextOffset = baseOffset + readLastOffsetDelta(view, position) + 1;
    const isFirst = this.#segments.length === 0;
    assert(
      baseOffset >= this.#logEndOffset || (isFirst && nextOffset > this.#logEndOffset),
      'Batches are appended at or after the log end',
    );
    const leaderEpoch = readLeaderEpoch(view, position);
    if (leaderEpoch >= 0) this.epochs.assign(leaderEpoch, Math.max(baseOffset, this.#logStartOffset));
    const segment = this.#maybeRoll(view, position, baseOffset);
    if (baseOffset < this.#logStartOffset) this.#files?.startMoved(this.#logStartOffset, this.#segments);
    segment.append(view, position);
    this.#files?.appended(segment, batchView(view, position));
    this.#sizeBytes += readBatchSize(view, position);
    this.#logEndOffset = nextOffset;
    this.producers.update(view, position);
  }

  #chunkWriter(): ChunkWriter {
    const cache = this.appendsToFile ? (this.source ?? this.overflow)?.cache : undefined;
    if (cache !== undefined) return cache.chunkWriter(this);
    this.#chunks ??= new ChunkWriter(this.host.memory);
    return this.#chunks;
  }

  #updateSize(): void {
    this.#sizeBytes = sumSizeBytes(this.#segments);
    this.#hasOverflowSegments = this.overflow !== undefined && this.#segments.some(isFileSegment);
  }

  #maybeRoll(view: Buffer, position: number, baseOffset: number): LogSegment {
    const { now } = this.host;
    const active = this.activeSegment;
    const isFile = belongsInFile(this, view);
    const isOtherKind = active !== undefined && active.sizeBytes > 0 && isFileSegment(active) !== isFile;
    if (active !== undefined && !isOtherKind && !shouldRoll(active, view, position, this.#configs, now)) {
      active.lastModifiedMs = now;
      return active;
    }
    if (active !== undefined) this.#files?.closed(active);
    this.#isLastSegmentClosed = false;
    // The first segment starts at the end offset of the empty log, even if compaction left a gap there.
    const segmentBaseOffset =
      this.#segments.length === 0 ? Math.min(baseOffset, this.#logEndOffset) : baseOffset;
    const segment = createSegment(this, segmentBaseOffset, isFile);
    if (isFile) this.#chunks?.release();
    this.#hasOverflowSegments ||= isFile && this.overflow !== undefined;
    this.#segments = this.#segments.concat(segment);
    return segment;
  }

  /**
   * Removes the segments from index `first` on. The newest is removed first, so that a crash cannot leave a
   * gap between the segment files.
   */
  #removeSegmentsFrom(first: number): void {
    this.#isLastSegmentClosed = false;
    const removed = this.#segments.slice(first).toReversed();
    this.#segments = this.#segments.slice(0, first);
    for (const segment of removed) {
      segment.release();
      this.#files?.removed(segment);
    }
  }
}

const noSegments: readonly LogSegment[] = [];
