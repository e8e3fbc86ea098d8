/**
 * Connects a `SharePartition` on the partition leader to the share coordinator. It loads the state on the
 * first fetch and persists every change. The state transitions are in `sharePartition.ts`.
 */

import { errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';
import { type ClientHold, holdCheckIntervalMs } from '../hold/clientHold.ts';
import type { Purgatory } from '../purgatory.ts';
import type { Partition } from '../replica/partition.ts';
import type { Timer, Timers } from '../timers.ts';
import type { DeadLetterSource, DeadLetterWriter } from './deadLetterWriter.ts';
import type { ShareGroupConfigs } from './shareGroupConfigs.ts';
import {
  type Acknowledgement,
  type AcquiredRecords,
  type AcquireRequest,
  batchNotFoundMessage,
  type FailedRecord,
  SharePartition,
  type StateWrite,
} from './sharePartition.ts';
import type { ShareStateClient } from './shareStateClient.ts';
import { startingOffset } from './startingOffset.ts';

export interface LeaderSharePartitionHost {
  readonly timers: Timers;
  readonly hold: ClientHold;
  readonly purgatory: Purgatory;
  readonly states: ShareStateClient;
  getConfigs(groupId: string): ShareGroupConfigs;
  /** Returns `latest`, `earliest` or a value such as `by_duration:PT1H`. */
  getAutoOffsetReset(groupId: string): string;
  createDeadLetterWriter(source: DeadLetterSource): DeadLetterWriter;
}

export type AcknowledgeCallback = (errorCode: number, errorMessage: string | null) => void;

export class LeaderSharePartition {
  readonly groupId: string;
  readonly partition: Partition;
  readonly leaderEpoch: number;
  readonly #host: LeaderSharePartitionHost;
  /**
   * Called when the cached state is no longer valid, for example after a leader change or an offset reset.
   */
  readonly #onStale: () => void;
  readonly #deadLetters: DeadLetterWriter;
  #sharePartition: SharePartition | undefined;
  #lockTimer: Timer | undefined;
  /** Like all times of locks, it is in `Timers.awakeMs`. */
  #locksCheckedAtMs = Number.NEGATIVE_INFINITY;
  #isClosed = false;
  #isRetired = false;
  #errorCode: number = errorCodes.NONE;

  constructor(host: LeaderSharePartitionHost, groupId: string, partition: Partition, onStale: () => void) {
    this.groupId = groupId;
    this.partition = partition;
    this.leaderEpoch = partition.leaderEpoch;
    this.#host = host;
    this.#onStale = onStale;
    this.#deadLetters = host.createDeadLetterWriter({
      groupId,
      partition,
      listFailures: () => this.#listFailures(),
      archive: (failures) => this.#archive(failures),
    });
  }

  /** True if the group's last session has ended, and only dead letters remain to be written. */
  get isRetired(): boolean {
    return this.#isRetired;
  }

  /** True if a member can acquire more records. False until the state is loaded. */
  get canAcquire(): boolean {
    return !this.#isClosed && this.#sharePartition?.canAcquire(this.configs) === true;
  }

  get configs(): ShareGroupConfigs {
    return this.#host.getConfigs(this.groupId);
  }

  /** The first offset whose delivery is not complete. Undefined until the state is loaded. */
  get startOffset(): number | undefined {
    return this.#sharePartition?.startOffset;
  }

  /** The range of the log to read next. */
  get nextFetch(): { readonly offset: number; readonly upperBound: number } {
    const { log, lastStableOffset, highWatermark } = this.partition;
    this.#sharePartition?.advanceStartOffset(log.logStartOffset);
    return {
      offset: this.#sharePartition?.nextFetchOffset ?? log.logStartOffset,
      upperBound: this.configs.readsCommitted ? lastStableOffset : highWatermark,
    };
  }

  /** The error that fetches receive after loading failed or the partition was closed, or NONE. */
  get errorCode(): number {
    return this.#errorCode;
  }

  load(): void {
    const { states, timers, purgatory } = this.#host;
    states.read(this.#id, this.leaderEpoch, (response) => {
      if (this.#isClosed) return;
      if ('stateBatches' in response && response.errorCode === errorCodes.NONE) {
        const { stateEpoch, stateBatches, startOffset: storedOffset } = response;
        const startOffset =
          storedOffset === -1
            ? startingOffset(this.partition, this.#host.getAutoOffsetReset(this.groupId), timers.now)
            : storedOffset;
        this.#sharePartition = new SharePartition({ stateEpoch, startOffset, stateBatches });
        this.#deadLetters.start();
        purgatory.touch(this);
      } else {
        this.#errorCode = toMemberError(response.errorCode);
        this.#onStale();
      }
    });
  }

  acquire(request: AcquireRequest): readonly AcquiredRecords[] {
    const acquired = this.#sharePartition?.acquire(request, this.configs, this.#host.timers.awakeMs) ?? [];
    this.#scheduleLockExpiry();
    return acquired;
  }

  /** Applies acknowledgements. Calls `done` when they are persisted or rejected. */
  acknowledge(
    memberId: string,
    acknowledgements: readonly Acknowledgement[],
    done: AcknowledgeCallback,
  ): void {
    try {
      const now = this.#host.timers.awakeMs;
      // Before the state is loaded, no member can have acquired any record.
      if (this.#sharePartition === undefined)
        throw new ApiError(errorCodes.INVALID_RECORD_STATE, batchNotFoundMessage);
      const change = this.#sharePartition.acknowledge(memberId, acknowledgements, this.configs, now);
      this.#scheduleLockExpiry();
      this.#write(change, done);
    } catch (error) {
      const { code, message } = ApiError.from(error);
      done(code, message);
    }
  }

  /** Releases the records of a member that left. */
  release(memberId: string, done: AcknowledgeCallback): void {
    this.#write(this.#sharePartition?.release(memberId, this.configs), done);
  }

  /** Drops the cached state as soon as the waiting dead letters are written. */
  retire(): void {
    this.#isRetired = true;
    if (!this.#sharePartition?.hasFailures) this.#onStale();
  }

  close(): void {
    this.#isClosed = true;
    this.#errorCode ||= errorCodes.NOT_LEADER_OR_FOLLOWER;
    this.#lockTimer?.cancel();
    this.#host.purgatory.touch(this);
  }

  get #id(): { readonly groupId: string; readonly topicId: string; readonly partition: number } {
    const { topic, index } = this.partition;
    return { groupId: this.groupId, topicId: topic.id, partition: index };
  }

  #write(change: StateWrite | undefined, done: AcknowledgeCallback): void {
    const sharePartition = this.#sharePartition;
    if (change === undefined || sharePartition === undefined || this.#isClosed) {
      done(this.#errorCode, null);
      return;
    }
    const { id, ...written } = change;
    const { states, timers, purgatory } = this.#host;
    const state = { ...written, stateEpoch: sharePartition.stateEpoch, leaderEpoch: this.leaderEpoch };
    states.write(this.#id, state, ({ errorCode, errorMessage = null }) => {
      sharePartition.completeWrite(id, errorCode === errorCodes.NONE, this.configs, timers.awakeMs);
      if (!this.#isClosed) this.#scheduleLockExpiry();
      this.#deadLetters.start();
      purgatory.touch(this);
      const code = toMemberError(errorCode);
      done(code, code === errorCodes.NONE ? null : errorMessage);
      if (isStaleError(code)) this.#onStale();
      else if (this.#isRetired) this.retire();
    });
  }

  #listFailures(): readonly FailedRecord[] {
    if (this.#isClosed || !this.#sharePartition?.hasFailures) return [];
    return this.#sharePartition.listFailures(this.configs);
  }

  #archive(failures: readonly FailedRecord[]): void {
    const { timers, purgatory } = this.#host;
    this.#write(this.#sharePartition?.archive(failures, this.configs, timers.awakeMs), () => {});
    purgatory.touch(this);
  }

  /** Schedules the release of the records whose acquisition lock expires next. */
  #scheduleLockExpiry(): void {
    const { timers, hold, purgatory } = this.#host;
    const sharePartition = this.#sharePartition;
    this.#lockTimer?.cancel();
    const expiryMs = sharePartition?.nextLockExpiryMs ?? Infinity;
    if (sharePartition === undefined || this.#isClosed || expiryMs === Infinity) return;
    const isHeld = (memberId: string, overdueMs: number): boolean =>
      hold.postpones(
        { deadline: 'recordLock', id: this.groupId, memberId },
        this.configs.lockDurationMs,
        overdueMs,
      );
    // A held lock is checked at fixed times, so that frequent fetches cannot delay the check.
    const isHeldLock = expiryMs <= this.#locksCheckedAtMs;
    const dueAtMs = isHeldLock ? this.#locksCheckedAtMs + holdCheckIntervalMs : expiryMs;
    this.#lockTimer = timers.scheduleExpiry(timers.now + dueAtMs - timers.awakeMs, () => {
      this.#locksCheckedAtMs = timers.awakeMs;
      this.#write(sharePartition.expireLocks(this.configs, timers.awakeMs, isHeld), () => {});
      this.#scheduleLockExpiry();
      purgatory.touch(this);
    });
  }
}

/** Maps a share coordinator error to the error that members receive. */
function toMemberError(code: number): number {
  switch (code) {
    case errorCodes.NONE:
    case errorCodes.GROUP_ID_NOT_FOUND:
    case errorCodes.UNKNOWN_TOPIC_OR_PARTITION:
      return code;
    case errorCodes.NOT_COORDINATOR:
    case errorCodes.COORDINATOR_NOT_AVAILABLE:
    case errorCodes.COORDINATOR_LOAD_IN_PROGRESS:
      return errorCodes.COORDINATOR_NOT_AVAILABLE;
    case errorCodes.FENCED_LEADER_EPOCH:
    case errorCodes.FENCED_STATE_EPOCH:
      return errorCodes.NOT_LEADER_OR_FOLLOWER;
    default:
      return errorCodes.UNKNOWN_SERVER_ERROR;
  }
}

function isStaleError(code: number): boolean {
  return (
    code === errorCodes.NOT_LEADER_OR_FOLLOWER ||
    code === errorCodes.GROUP_ID_NOT_FOUND ||
    code === errorCodes.UNKNOWN_TOPIC_OR_PARTITION
  );
}
