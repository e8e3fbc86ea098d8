/**
 * Tracks a share group's delivery state for one partition on its leader (KIP-932). A record is available,
 * acquired or completed. An acquired record belongs to one member until its lock expires. A record cannot be
 * acquired while a change to its state is being persisted.
 *
 * Based on Kafka's SharePartition. This class does no I/O, and callers pass in the current time.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';
import { ackTypes, typesByOffset } from './ackTypes.ts';
import { deliveryStates, isTerminalState, type StateBatch } from './deliveryStates.ts';
import {
  canMerge,
  checkOwner,
  type DeliveryLimits,
  type InFlightRun,
  isAcquired,
  isArchiving,
  isAvailable,
  newRun,
  releasedState,
  renewLock,
  stateAfter,
  unowned,
} from './inFlightRun.ts';
import { gapsBetween, mergeRuns, type OffsetRun, updateRuns } from './offsetRuns.ts';

/** A record that waits for its dead letter. */
export interface FailedRecord {
  readonly offset: number;
  readonly deliveryCount: number;
  /** False if the record has reached the delivery limit. */
  readonly isRejected: boolean;
}

/** A state change to persist. The caller reports the result with `completeWrite`. */
export interface StateWrite {
  readonly id: number;
  readonly startOffset: number;
  readonly deliveryCompleteCount: number;
  readonly stateBatches: readonly StateBatch[];
}

export interface AcquiredRecords extends OffsetRun {
  readonly deliveryCount: number;
}

export interface AcquireRequest {
  readonly memberId: string;
  /** The offset from which `batches` were read. */
  readonly fetchOffset: number;
  readonly batches: readonly FetchedBatch[];
  readonly maxRecords: number;
  /** If true, `maxRecords` is a strict limit. Otherwise it can be exceeded to acquire whole batches. */
  readonly isRecordLimit: boolean;
  readonly batchSize: number;
}

export interface FetchedBatch extends OffsetRun {
  /** True if the batch belongs to an aborted transaction and the group uses `read_committed`. */
  readonly isAborted: boolean;
}

export interface Acknowledgement extends OffsetRun {
  readonly acknowledgeTypes: readonly number[];
}

/** The error message for an acknowledgement of records that were not acquired. */
export const batchNotFoundMessage =
  'Batch record not found. The request batch offsets are not found in the cache.';

export class SharePartition {
  readonly stateEpoch: number;
  #startOffset: number;
  /** The in-flight records, as consecutive runs that begin at the start offset and have no gaps. */
  #runs: readonly InFlightRun[];
  #lastWriteId = 0;

  /** @param state the persisted state */
  constructor(state: {
    readonly stateEpoch: number;
    readonly startOffset: number;
    readonly stateBatches: readonly StateBatch[];
  }) {
    const { stateEpoch, startOffset, stateBatches } = state;
    this.stateEpoch = stateEpoch;
    this.#startOffset = startOffset;
    const stored = stateBatches.map(({ deliveryState, ...batch }) => ({
      ...batch,
      ...unowned,
      state: deliveryState,
      firstBatchSize: batch.lastOffset - batch.firstOffset + 1,
      isRejected: false,
    }));
    const lastOffset = stored.at(-1)?.lastOffset ?? -1;
    // A gap between the stored batches contains records that were still acquired when the previous leader
    // last wrote its state. They become available again.
    const gapRuns = gapsBetween(stored, { firstOffset: startOffset, lastOffset }).map(newRun);
    this.#runs = [...stored, ...gapRuns].toSorted((a, b) => a.firstOffset - b.firstOffset);
    this.#dropCompletedRuns();
  }

  get startOffset(): number {
    return this.#startOffset;
  }

  /** The offset after the last record that was ever acquired. */
  get endOffset(): number {
    return (this.#runs.at(-1)?.lastOffset ?? this.#startOffset - 1) + 1;
  }

  /** The offset from which the next fetch reads the log. */
  get nextFetchOffset(): number {
    return this.#runs.find(isAvailable)?.firstOffset ?? this.endOffset;
  }

  /** The time at which the next acquisition lock expires, or Infinity. */
  get nextLockExpiryMs(): number {
    const acquiredRuns = this.#runs.filter(isAcquired);
    return acquiredRuns.reduce((earliest, { lockExpiryMs }) => Math.min(earliest, lockExpiryMs), Infinity);
  }

  /** True if a record may wait for its dead letter. */
  get hasFailures(): boolean {
    return this.#runs.some(isArchiving);
  }

  /**
   * Returns true if records can be acquired: either released records are available again, or the number of
   * in-flight records is below `maxRecordLocks`.
   */
  canAcquire({ maxRecordLocks }: DeliveryLimits): boolean {
    return this.nextFetchOffset < this.endOffset || this.endOffset - this.#startOffset < maxRecordLocks;
  }

  /** Acquires the available records in the fetched batches for a member. */
  acquire(request: AcquireRequest, limits: DeliveryLimits, now: number): readonly AcquiredRecords[] {
    const { fetchOffset, batches, memberId } = request;
    const [first] = batches;
    const last = batches.at(-1);
    if (first === undefined || last === undefined) return [];
    const endOffset = this.endOffset;
    const capacity = limits.maxRecordLocks - (endOffset - this.#startOffset);
    // If `maxRecordLocks` is reached, no new records can be acquired. Only records that were released earlier
    // are available.
    const lastOffset = capacity > 0 ? last.lastOffset : Math.min(last.lastOffset, endOffset - 1);
    const maxRecords = capacity > 0 ? Math.min(request.maxRecords, capacity) : request.maxRecords;
    const newRuns = lastOffset < endOffset ? [] : [newRun({ firstOffset: endOffset, lastOffset })];
    // Offsets between `fetchOffset` and the first batch were removed by compaction, so they are archived.
    // Missing offsets between two batches are acquired like records, and the member acknowledges them as
    // gaps.
    const compactedRanges = [{ firstOffset: fetchOffset, lastOffset: first.firstOffset - 1 }];
    const aborted = batches.filter(({ isAborted }) => isAborted);
    const runs = [...compactedRanges, ...aborted].reduce<readonly InFlightRun[]>(
      (current, range) =>
        updateRuns(current, range, (run) =>
          isAvailable(run) ? { ...run, state: deliveryStates.archived } : run,
        ),
      [...this.#runs, ...newRuns],
    );
    const range = { firstOffset: fetchOffset, lastOffset };
    const end = lastOffsetToAcquire(runs, range, { ...request, maxRecords }, limits);
    const acquired: AcquiredRecords[] = [];
    const updated = updateRuns(runs, { firstOffset: fetchOffset, lastOffset: end }, (run) => {
      if (!isAvailable(run)) return run;
      const deliveryCount = run.deliveryCount + 1;
      acquired.push({ firstOffset: run.firstOffset, lastOffset: run.lastOffset, deliveryCount });
      const firstBatchSize =
        run.firstBatchSize || Math.min(request.batchSize, run.lastOffset - run.firstOffset + 1);
      const lockExpiryMs = now + limits.lockDurationMs;
      return {
        ...run,
        state: deliveryStates.acquired,
        deliveryCount,
        memberId,
        lockExpiryMs,
        firstBatchSize,
      };
    });
    this.#runs = updated.filter(({ firstOffset }) => firstOffset < endOffset || firstOffset <= end);
    this.#dropCompletedRuns();
    return acquired;
  }

  /**
   * Applies a member's acknowledgements atomically.
   * @returns undefined if there is nothing to persist
   * @throws INVALID_REQUEST or INVALID_RECORD_STATE
   */
  acknowledge(
    memberId: string,
    acknowledgements: readonly Acknowledgement[],
    limits: DeliveryLimits,
    now: number,
  ): StateWrite | undefined {
    const writeId = this.#lastWriteId + 1;
    let runs = this.#runs;
    for (const { firstOffset, lastOffset, acknowledgeTypes } of acknowledgements) {
      if (lastOffset < this.#startOffset) continue;
      checkRange(this.#runs, { firstOffset, lastOffset });
      for (const { type, ...range } of typesByOffset(firstOffset, lastOffset, acknowledgeTypes)) {
        runs = updateRuns(runs, range, (run) => {
          checkOwner(run, memberId);
          if (type === ackTypes.renew) return renewLock(run, limits, now);
          const isRejected = type === ackTypes.reject && limits.hasDeadLetterTopic;
          return { ...run, state: stateAfter(type, run, limits), writeId, isRejected };
        });
      }
    }
    return this.#stageWrite(runs, writeId);
  }

  /** Releases the records of a member that left. Returns undefined if it holds none. */
  release(memberId: string, limits: DeliveryLimits): StateWrite | undefined {
    const writeId = this.#lastWriteId + 1;
    const runs = this.#runs.map((run) =>
      isAcquired(run) && run.memberId === memberId
        ? { ...run, state: releasedState(run, limits), writeId }
        : run,
    );
    return this.#stageWrite(runs, writeId);
  }

  /**
   * Releases the records whose lock has expired. They become available immediately, before the change is
   * persisted. This is safe because they were never acknowledged.
   * @param isHeld returns true if a member retains an expired lock
   * @returns undefined if no lock has expired
   */
  expireLocks(
    limits: DeliveryLimits,
    now: number,
    isHeld?: (memberId: string, overdueMs: number) => boolean,
  ): StateWrite | undefined {
    const writeId = this.#lastWriteId + 1;
    const runs = this.#runs.map((run) =>
      isAcquired(run) && run.lockExpiryMs <= now && !isHeld?.(run.memberId, now - run.lockExpiryMs)
        ? { ...run, state: releasedState(run, limits), writeId }
        : run,
    );
    const change = this.#stageWrite(runs, writeId);
    this.completeWrite(writeId, true, limits, now);
    return change;
  }

  /**
   * Completes a pending write. If it failed, the members keep their records unless the locks have expired in
   * the meantime.
   */
  completeWrite(writeId: number, isWritten: boolean, limits: DeliveryLimits, now: number): void {
    this.#runs = this.#runs.map((run) => {
      if (run.writeId !== writeId) return run;
      if (isWritten) return { ...run, ...unowned };
      return run.lockExpiryMs > now
        ? { ...run, state: deliveryStates.acquired, writeId: 0, isRejected: false }
        : { ...run, ...unowned, state: releasedState(run, limits), isRejected: false };
    });
    this.#dropCompletedRuns();
  }

  /** Returns the records that wait for their dead letter, in offset order. */
  listFailures(limits: DeliveryLimits): readonly FailedRecord[] {
    const failures: FailedRecord[] = [];
    for (const run of this.#runs) {
      if (!isArchiving(run) || run.writeId !== 0) continue;
      const { firstOffset, lastOffset, deliveryCount } = run;
      // After a leader change, only the delivery count shows the cause, as in Kafka.
      const isRejected = run.isRejected || deliveryCount < limits.maxDeliveryCount;
      for (let offset = firstOffset; offset <= lastOffset; offset++)
        failures.push({ offset, deliveryCount, isRejected });
    }
    return failures;
  }

  /**
   * Completes records whose dead letter was written or dropped. The change applies before it is persisted,
   * because its loss only repeats a dead letter.
   */
  archive(failures: readonly FailedRecord[], limits: DeliveryLimits, now: number): StateWrite | undefined {
    const writeId = this.#lastWriteId + 1;
    const ranges = failures.map(({ offset }) => ({ firstOffset: offset, lastOffset: offset }));
    let runs = this.#runs;
    for (const range of mergeRuns(ranges, () => true))
      runs = updateRuns(runs, range, (run) => ({ ...run, state: deliveryStates.archived, writeId }));
    const change = this.#stageWrite(runs, writeId);
    this.completeWrite(writeId, true, limits, now);
    return change;
  }

  /**
   * Completes the records before `offset` after the log deleted them. Those that have failed still get their
   * dead letter.
   */
  advanceStartOffset(offset: number): void {
    if (offset <= this.#startOffset) return;
    const deleted = { firstOffset: this.#startOffset, lastOffset: offset - 1 };
    const runs = [...this.#runs, ...gapsBetween(this.#runs, deleted).map(newRun)];
    this.#runs = updateRuns(runs, deleted, (run) =>
      isArchiving(run) ? run : { ...run, ...unowned, state: deliveryStates.archived },
    );
    this.#dropCompletedRuns();
  }

  #stageWrite(runs: readonly InFlightRun[], writeId: number): StateWrite | undefined {
    const startOffset = this.#startOffset;
    this.#runs = mergeRuns(runs, canMerge);
    const changed = this.#runs.filter((run) => run.writeId === writeId);
    if (changed.length === 0) return undefined;
    this.#lastWriteId = writeId;
    return {
      id: writeId,
      startOffset,
      deliveryCompleteCount: this.#runs.reduce(
        (sum, run) => sum + (isTerminalState(run.state) ? run.lastOffset - run.firstOffset + 1 : 0),
        0,
      ),
      stateBatches: changed.map(({ firstOffset, lastOffset, state, deliveryCount }) => ({
        firstOffset,
        lastOffset,
        deliveryState: state,
        deliveryCount,
      })),
    };
  }

  /** Advances the start offset to the first record that is not completed or that has a pending write. */
  #dropCompletedRuns(): void {
    const { endOffset } = this;
    const firstIncomplete = this.#runs.findIndex(
      ({ state, writeId }) => !isTerminalState(state) || writeId !== 0,
    );
    this.#runs = firstIncomplete === -1 ? [] : mergeRuns(this.#runs.slice(firstIncomplete), canMerge);
    this.#startOffset = this.#runs[0]?.firstOffset ?? endOffset;
  }
}

/**
 * Returns the last offset to acquire. Records that were redelivered several times are acquired in smaller
 * batches with each attempt, and finally one at a time. This prevents one bad record from making the other
 * records of its batch reach the delivery limit.
 */
function lastOffsetToAcquire(
  runs: readonly InFlightRun[],
  { firstOffset, lastOffset }: OffsetRun,
  { maxRecords, isRecordLimit, batches }: AcquireRequest,
  { maxDeliveryCount: limit }: DeliveryLimits,
): number {
  const throttleThreshold = Math.max(2, Math.ceil(limit / 2));
  let end = firstOffset - 1;
  let count = 0;
  for (const run of runs) {
    if (run.lastOffset < firstOffset) continue;
    if (run.firstOffset > lastOffset || count >= maxRecords) break;
    const from = Math.max(run.firstOffset, firstOffset);
    const to = Math.min(run.lastOffset, lastOffset);
    if (!isAvailable(run)) {
      end = to;
      continue;
    }
    const isThrottled = run.deliveryCount >= throttleThreshold;
    if (isThrottled && count > 0) break;
    if (isThrottled) {
      const isLastAttempt = limit > 2 && run.deliveryCount === limit - 1;
      const throttledSize = isLastAttempt
        ? 1
        : run.firstBatchSize >> (run.deliveryCount - throttleThreshold + 1);
      return Math.min(to, from + Math.max(1, Math.min(throttledSize, maxRecords)) - 1);
    }
    const limitOffset = from + maxRecords - count - 1;
    if (limitOffset >= to) end = to;
    else if (isRecordLimit) end = limitOffset;
    else end = Math.min(to, batches.find((batch) => batch.lastOffset >= limitOffset)?.lastOffset ?? to);
    count += end - from + 1;
  }
  return end;
}

/** @throws INVALID_RECORD_STATE or INVALID_REQUEST if the range is outside the in-flight records */
function checkRange(runs: readonly InFlightRun[], { firstOffset, lastOffset }: OffsetRun): void {
  const first = runs[0]?.firstOffset ?? Infinity;
  const last = runs.at(-1)?.lastOffset ?? -1;
  if (lastOffset < first) {
    throw new ApiError(errorCodes.INVALID_RECORD_STATE, batchNotFoundMessage);
  }
  const which = firstOffset > last ? 'first' : 'last';
  if (lastOffset > last) {
    const message = `Batch record not found. The ${which} offset in request is past acquired records.`;
    throw new ApiError(errorCodes.INVALID_REQUEST, message);
  }
}
