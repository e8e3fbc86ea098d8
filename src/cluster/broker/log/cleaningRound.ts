/**
 * One round of compaction of one log (Kafka's Cleaner). It finds the last offset of each key in the dirty
 * range, which is the part of the log that is not compacted yet. Then it rewrites the inactive segments
 * without the older records of those keys.
 *
 * The work is split into small steps so that a large log does not block the broker. Between steps, the log is
 * consistent and can be read and appended to. A truncation or a repair of the log ends the round.
 */
import {
  isControl,
  readBaseOffset,
  readDeleteHorizon,
  readLastOffset,
} from '../../../formats/protocol/recordBatch.ts';
import { ChunkWriter } from './chunkWriter.ts';
import { type CleanableRange, sumSizeBytes } from './cleanableRange.ts';
import { type CleaningRules, cleanBatch, tryDecodeRecords } from './cleanBatch.ts';
import { CleanedTransactionMetadata } from './cleanedTransactionMetadata.ts';
import { FileSegment } from './fileSegment.ts';
import type { Log } from './log.ts';
import { LogMemory } from './logMemory.ts';
import { OffsetMap } from './offsetMap.ts';
import { findReplicaBatches, haveSameRecords } from './replicaBatches.ts';
import { maxSegmentBytes } from './rolling.ts';
import { type LogSegment, Segment } from './segment.ts';

/** The number of bytes read per step. A step takes a few milliseconds, similar to a produce request. */
const stepBytes = 256 * 1024;
/** Limits the offset map. A dirty range with more keys takes several rounds. */
const defaultMaxKeys = 1_000_000;
/** The keys of a log on disk can exceed the memory, and all its replicas are cleaned at the same time. */
const maxFileLogMapBytes = 8 * 1024 * 1024;
/** Offsets in a segment are stored as 32-bit values relative to its base offset. */
const maxRelativeOffset = 0x7fffffff;

interface CleaningOptions {
  readonly maxKeys?: number;
  /** The logs of the partition's replicas. In memory, they share the batches that they retain. */
  readonly replicaLogs?: readonly Log[];
}

export class CleaningRound {
  readonly #log: Log;
  readonly #range: CleanableRange;
  readonly #now: number;
  readonly #initialRewindCount: number;
  readonly #work: Generator<void, void, void>;
  readonly #maxKeys: number;
  readonly #otherLogs: readonly Log[];
  #bytesLeft = stepBytes;
  #isUrgent = false;
  #freedBytes = 0;
  #deleteHorizonMs: number | undefined;

  constructor(
    log: Log,
    range: CleanableRange,
    now: number,
    { maxKeys = defaultMaxKeys, replicaLogs = [] }: CleaningOptions = {},
  ) {
    this.#log = log;
    this.#range = range;
    this.#now = now;
    this.#maxKeys = maxKeys;
    this.#otherLogs = replicaLogs.filter((other) => other !== log);
    this.#initialRewindCount = log.cleaner.rewindCount;
    this.#work = this.#clean();
  }

  /**
   * Runs one step. Returns true if more work remains, which can depend on pending writes.
   * @param isUrgent if true, the step does not wait for the `CompactionThrottle`
   */
  step(isUrgent = false): boolean {
    const { configs, cleaner } = this.#log;
    if (!configs.cleanupPolicy.includes('compact') || cleaner.rewindCount !== this.#initialRewindCount)
      return false;
    if (this.#log.cache?.hasBacklog) return true;
    this.#isUrgent = isUrgent;
    return this.#work.next().done !== true;
  }

  *#clean(): Generator<void, void, void> {
    const log = this.#log;
    const lastOffsets = yield* this.#buildOffsetMap();
    const endOffset = lastOffsets.latestOffset + 1;
    const { upperBound } = this.#range;
    const rules: CleaningRules = {
      lastOffsets,
      now: this.#now,
      deleteRetentionMs: log.configs.deleteRetentionMs,
      compression: log.host.compression,
      upperBound,
      isLastOfProducer: (batch) => log.producers.isLastOfProducer(batch, 0, upperBound),
      isFirstOfEpoch: (batch) => log.epochs.changesAt(readBaseOffset(batch, 0)),
    };
    const transactions = new CleanedTransactionMetadata(log.producers.abortedTransactions(0, upperBound));
    const segments = log.segments.filter(({ baseOffset }) => baseOffset < Math.min(endOffset, upperBound));
    const groups = groupSegments(segments, log);
    const throttle = log.source?.cache.compactionThrottle;
    for (const group of groups) {
      const cleaned = yield* this.#cleanGroup(group, transactions, rules);
      // The checkpoint is written together with the last group.
      const willWrite = cleaned !== undefined || group === groups.at(-1);
      if (willWrite && throttle !== undefined) yield* throttle.wait(() => this.#isUrgent);
      // Any read can start a repair, which can add records that are not in the offset map.
      if (log.cleaner.rewindCount !== this.#initialRewindCount) return;
      if (cleaned === undefined) continue;
      if (!log.replaceSegments(group, cleaned, transactions.retainedAborts)) return;
      throttle?.recordWrite();
      // Without this pause, the round would have waited as long as those that have not written yet.
      if (throttle !== undefined && group !== groups.at(-1)) yield;
    }
    log.advanceFirstDirtyOffset(endOffset, upperBound);
    throttle?.recordWrite();
    log.cleaner.lastRound = {
      startMs: this.#now,
      freedBytes: this.#freedBytes,
      deleteHorizonMs: this.#deleteHorizonMs,
    };
  }

  /** Maps each key in the dirty range to its last offset. Stops early if the map is full. */
  *#buildOffsetMap(): Generator<void, OffsetMap, void> {
    const { firstDirtyOffset, upperBound } = this.#range;
    const { host, producers, cache } = this.#log;
    const map = new OffsetMap(this.#maxKeys, cache === undefined ? undefined : maxFileLogMapBytes);
    const transactions = new CleanedTransactionMetadata(
      producers.abortedTransactions(firstDirtyOffset, upperBound),
    );
    const dirty = this.#log.segments.filter(
      ({ baseOffset, nextOffset }) => nextOffset > firstDirtyOffset && baseOffset < upperBound,
    );
    for (const [index, segment] of dirty.entries()) {
      const isComplete = yield* this.#visitBatches(segment, firstDirtyOffset, (batch) => {
        const isAborted = transactions.onBatchRead(batch);
        if (isAborted || isControl(batch, 0)) return true;
        for (const { key, offset } of tryDecodeRecords(batch, host.compression) ?? []) {
          if (key === null || offset < firstDirtyOffset || map.put(key, offset)) continue;
          // The next round starts inside this batch, because one batch can have more keys than the map.
          map.latestOffset = offset - 1;
          return false;
        }
        return true;
      });
      if (!isComplete) return map;
      map.latestOffset = (dirty[index + 1]?.baseOffset ?? upperBound) - 1;
    }
    return map;
  }

  /**
   * Merges a group of segments into one cleaned segment. Returns undefined if the group has only one segment
   * and nothing in it changes. The replicas can then continue to use the same buffers for that segment.
   */
  *#cleanGroup(
    group: readonly LogSegment[],
    transactions: CleanedTransactionMetadata,
    rules: CleaningRules,
  ): Generator<void, Segment | undefined, void> {
    const [first] = group;
    const last = group.at(-1);
    if (first === undefined || last === undefined) return undefined;
    // Track the new segment's memory separately, because the round can be cancelled at any step. The memory
    // counts as log memory only after the segment is added to the log.
    const isFile = first instanceof FileSegment;
    const scratchMemory = new LogMemory({ isTransient: isFile });
    const chunks = new ChunkWriter(scratchMemory);
    const cleaned = new Segment(first.baseOffset, first.createdMs, scratchMemory);
    let isChanged = group.length > 1;
    for (const segment of group) {
      yield* this.#visitBatches(segment, segment.baseOffset, (batch) => {
        const cleanedBatch = cleanBatch(batch, transactions.onBatchRead(batch), rules);
        if (cleanedBatch !== batch) isChanged = true;
        if (cleanedBatch === undefined) return true;
        this.#trackDeleteHorizon(cleanedBatch);
        // Always copy the batch, because a view of it would prevent the whole old chunk from being freed.
        cleaned.append(chunks.copy(cleanedBatch, 0, cleanedBatch.length, cleaned.sizeBytes), 0);
        return true;
      });
    }
    cleaned.nextOffset = last.nextOffset;
    cleaned.lastModifiedMs = last.lastModifiedMs;
    this.#freedBytes += sumSizeBytes(group) - cleaned.sizeBytes;
    if (!isChanged) return undefined;
    return isFile ? cleaned : yield* this.#shareBatches(cleaned);
  }

  /** Uses the buffers of a compacted replica. Otherwise, compaction could multiply the memory. */
  *#shareBatches(cleaned: Segment): Generator<void, Segment, void> {
    const replicaBatches = findReplicaBatches(cleaned, this.#otherLogs);
    if (replicaBatches === undefined) return cleaned;
    const scratchMemory = new LogMemory();
    const chunks = new ChunkWriter(scratchMemory);
    const shared = new Segment(cleaned.baseOffset, cleaned.createdMs, scratchMemory);
    yield* this.#visitBatches(cleaned, cleaned.baseOffset, (batch) => {
      const other = replicaBatches.get(readBaseOffset(batch, 0));
      const isSame = other !== undefined && haveSameRecords(batch, other, this.#log.host.compression);
      shared.append(isSame ? other : chunks.copy(batch, 0, batch.length, shared.sizeBytes), 0);
      return true;
    });
    shared.nextOffset = cleaned.nextOffset;
    shared.lastModifiedMs = cleaned.lastModifiedMs;
    return shared;
  }

  #trackDeleteHorizon(batch: Buffer): void {
    const horizonMs = readDeleteHorizon(batch, 0);
    // A batch retains its past horizon after its tombstones were removed.
    if (horizonMs !== undefined && horizonMs >= (this.#deleteHorizonMs ?? this.#now))
      this.#deleteHorizonMs = horizonMs;
  }

  /** Yields at the end of each step. Stops and returns false as soon as `visit` returns false. */
  *#visitBatches(
    segment: LogSegment,
    from: number,
    visit: (batch: Buffer) => boolean,
  ): Generator<void, boolean, void> {
    for (let location = segment.find(from); !segment.isEnd(location);) {
      const batch = segment.batch(location);
      if (!visit(batch)) return false;
      this.#bytesLeft -= batch.length;
      if (this.#bytesLeft > 0) {
        location = segment.next(location);
        continue;
      }
      // The bytes of a location are valid only during one step.
      const nextOffset = readLastOffset(batch, 0) + 1;
      this.#bytesLeft = stepBytes;
      yield;
      location = segment.find(nextOffset);
    }
    return true;
  }
}

/** Groups adjacent segments that fit into one, so that small segments do not accumulate. */
function groupSegments(segments: readonly LogSegment[], log: Log): readonly (readonly LogSegment[])[] {
  const groups: LogSegment[][] = [];
  let bytes = 0;
  for (const segment of segments) {
    // The recovery of an interrupted merge requires that no file overlaps the log's last segment.
    const group = segment === log.segments.at(-1) ? undefined : groups.at(-1);
    const offsetsFit = segment.nextOffset - 1 - (group?.[0]?.baseOffset ?? 0) <= maxRelativeOffset;
    // A merge must not move messages between the memory and the disk, which have separate limits.
    const isSameKind = group?.[0] instanceof FileSegment === segment instanceof FileSegment;
    if (
      group !== undefined &&
      isSameKind &&
      bytes + segment.sizeBytes <= maxSegmentBytes(segment, log.configs) &&
      offsetsFit
    ) {
      group.push(segment);
      bytes += segment.sizeBytes;
    } else {
      groups.push([segment]);
      bytes = segment.sizeBytes;
    }
  }
  return groups;
}
