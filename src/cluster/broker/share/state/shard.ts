/**
 * The share coordinator for one partition of `__share_group_state` (KIP-932). Partition leaders persist their
 * delivery state here and read it when they become leader. Based on Kafka's ShareCoordinatorShard.
 */
import { errorByCode, errorCodes, getErrorMessage } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import type { CoordinatorShard } from '../../coordinatorRuntime.ts';
import { type AppendRecords, CoordinatorLog, type CoordinatorRecord } from '../../group/coordinatorLog.ts';
import { toCoordinatorError } from '../../group/errorResponses.ts';
import type { Timers } from '../../timers.ts';
import {
  decodeShareStateRecord,
  type SharePartitionId,
  shareCoordinatorKey,
  snapshotRecord,
  updateRecord,
} from './records.ts';
import { applyStateUpdate, type ShareState, type ShareStateUpdate } from './shareState.ts';

export interface ShareCoordinatorShardOptions {
  readonly append: AppendRecords;
  readonly timers: Timers;
  /** Returns the number of records in the shard's log. */
  recordCount(): number;
  /** Returns true if the topic partition exists. */
  exists(id: SharePartitionId): boolean;
  /** Discards the existing log after `rewrite` has written the records that replace it. */
  replaceLog(rewrite: (done: (error: number) => void) => void): void;
}

/** Receives NONE or an error. */
export type ShareStateCallback = (errorCode: number, errorMessage: string | null) => void;

interface StateEntry {
  readonly id: SharePartitionId;
  readonly state: ShareState;
}

/**
 * The log is rewritten when it has more than this many records, and also more than `recordsPerState` records
 * per share partition.
 */
const rewriteThreshold = 10_000;
const recordsPerState = 10;

export class ShareCoordinatorShard implements CoordinatorShard {
  readonly #options: ShareCoordinatorShardOptions;
  readonly #log: CoordinatorLog;
  readonly #entries = new Map<string, StateEntry>();
  #isRewriting = false;

  constructor(options: ShareCoordinatorShardOptions) {
    this.#options = options;
    this.#log = new CoordinatorLog(options.append);
  }

  replay(key: Buffer, value: Buffer | null): void {
    const record = decodeShareStateRecord(key, value);
    if (record === undefined) return;
    if (record.type === 'snapshot') {
      this.#store(record.id, record.state);
      return;
    }
    const current = this.#find(record.id);
    if (current !== undefined) this.#store(record.id, applyStateUpdate(current, record.update));
  }

  onLoaded(): void {}

  onUnloaded(): void {}

  /** Creates the state of a share partition, or resets its start offset. */
  initialize(
    id: SharePartitionId,
    { stateEpoch, startOffset }: Pick<ShareState, 'stateEpoch' | 'startOffset'>,
    done: ShareStateCallback,
  ): void {
    this.#catchErrors(done, () => {
      this.#validateRequest(id, { stateEpoch });
      checkOffsets(startOffset);
      const current = this.#find(id);
      const state = {
        snapshotEpoch: (current?.snapshotEpoch ?? -1) + 1,
        stateEpoch,
        leaderEpoch: current?.leaderEpoch ?? 0,
        startOffset,
        deliveryCompleteCount: startOffset === -1 ? -1 : 0,
        stateBatches: [],
      };
      this.#write(id, state, snapshotRecord(id, state, this.#options.timers.now), done);
    });
  }

  write(
    id: SharePartitionId,
    update: ShareStateUpdate & { readonly stateEpoch: number },
    done: ShareStateCallback,
  ): void {
    this.#catchErrors(done, () => {
      this.#validateRequest(id, update);
      checkOffsets(update.startOffset);
      for (const { firstOffset, lastOffset } of update.stateBatches) checkOffsets(firstOffset, lastOffset);
      const current = this.#requireState(id, 'Write');
      const next = applyStateUpdate(current, update);
      this.#write(id, next, updateRecord(id, current.snapshotEpoch, update), done);
    });
  }

  /**
   * Reads the state and stores the caller's leader epoch. This fences partition leaders that have an older
   * epoch.
   */
  read(
    id: SharePartitionId,
    leaderEpoch: number,
    done: ShareStateCallback,
    onState: (state: ShareState) => void,
  ): void {
    this.#catchErrors(done, () => {
      this.#validateRequest(id, { leaderEpoch });
      const current = this.#requireState(id, 'Read');
      const finish: ShareStateCallback = (errorCode, errorMessage) =>
        errorCode === errorCodes.NONE ? onState(current) : done(errorCode, errorMessage);
      if (current.leaderEpoch === leaderEpoch) {
        this.#whenSettled(finish);
        return;
      }
      const update = { ...current, leaderEpoch, stateBatches: [] };
      const record = updateRecord(id, current.snapshotEpoch, update);
      this.#write(id, applyStateUpdate(current, update), record, finish);
    });
  }

  /** Reads the state without its batches. `onState` receives undefined if there is no state. */
  summary(
    id: SharePartitionId,
    done: ShareStateCallback,
    onState: (state: Omit<ShareState, 'stateBatches'> | undefined) => void,
  ): void {
    this.#catchErrors(done, () => {
      this.#validateRequest(id, {});
      const current = this.#find(id);
      this.#whenSettled((errorCode, message) =>
        errorCode === errorCodes.NONE ? onState(current) : done(errorCode, message),
      );
    });
  }

  delete(id: SharePartitionId, done: ShareStateCallback): void {
    this.#catchErrors(done, () => {
      this.#validateRequest(id, {});
      if (this.#find(id) === undefined) this.#whenSettled(done);
      else this.#write(id, null, snapshotRecord(id, null, 0), done);
    });
  }

  /** Deletes the state of all groups for a deleted topic. */
  onTopicDeleted(topicId: string): void {
    for (const { id } of [...this.#entries.values()]) {
      if (id.topicId === topicId) this.#write(id, null, snapshotRecord(id, null, 0), () => {});
    }
  }

  #find(id: SharePartitionId): ShareState | undefined {
    return this.#entries.get(shareCoordinatorKey(id))?.state;
  }

  #requireState(id: SharePartitionId, operation: string): ShareState {
    const current = this.#find(id);
    if (current !== undefined) return current;
    const message = `${operation} operation on uninitialized share partition not allowed.`;
    throw new ApiError(errorCodes.INVALID_REQUEST, message);
  }

  #store(id: SharePartitionId, state: ShareState | null): void {
    const key = shareCoordinatorKey(id);
    if (state === null) this.#entries.delete(key);
    else this.#entries.set(key, { id, state });
  }

  /** @throws INVALID_REQUEST, FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH or UNKNOWN_TOPIC_OR_PARTITION */
  #validateRequest(
    id: SharePartitionId,
    { leaderEpoch, stateEpoch }: { readonly leaderEpoch?: number; readonly stateEpoch?: number },
  ): void {
    const throwIf = (condition: boolean, code: number, message = errorByCode(code).message): void => {
      if (condition) throw new ApiError(code, message);
    };
    const { INVALID_REQUEST, FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH } = errorCodes;
    const negativeValueMessage = (field: string): string => `The ${field} cannot be a negative number.`;
    throwIf(id.partition < 0, INVALID_REQUEST, negativeValueMessage('partition id'));
    throwIf(
      leaderEpoch !== undefined && leaderEpoch < 0,
      INVALID_REQUEST,
      negativeValueMessage('leader epoch'),
    );
    throwIf(stateEpoch !== undefined && stateEpoch < 0, INVALID_REQUEST, negativeValueMessage('state epoch'));
    const current = this.#find(id);
    throwIf((current?.leaderEpoch ?? 0) > (leaderEpoch ?? Infinity), FENCED_LEADER_EPOCH);
    throwIf((current?.stateEpoch ?? 0) > (stateEpoch ?? Infinity), FENCED_STATE_EPOCH);
    throwIf(!this.#options.exists(id), errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  }

  #catchErrors(done: ShareStateCallback, run: () => void): void {
    try {
      run();
    } catch (error) {
      const { code, message } = ApiError.from(error);
      done(code, message);
    }
  }

  #write(
    id: SharePartitionId,
    state: ShareState | null,
    record: CoordinatorRecord,
    done: ShareStateCallback,
  ): void {
    this.#log.write(
      [record],
      () => this.#store(id, state),
      (error) => reportAppendResult(error, done),
    );
    this.#maybeRewriteLog();
  }

  #whenSettled(done: ShareStateCallback): void {
    this.#log.whenSettled((error) => reportAppendResult(error, done));
  }

  /** Replaces a long log with one snapshot per share partition. */
  #maybeRewriteLog(): void {
    const limit = Math.max(rewriteThreshold, recordsPerState * this.#entries.size);
    if (this.#isRewriting || this.#options.recordCount() <= limit) return;
    this.#isRewriting = true;
    const { timers, replaceLog } = this.#options;
    replaceLog((done) => {
      const records = Array.from(this.#entries.values(), ({ id, state }) =>
        snapshotRecord(id, state, timers.now),
      );
      this.#log.append(records, (error) => {
        this.#isRewriting = false;
        done(error);
      });
    });
  }
}

function reportAppendResult(appendError: number, done: ShareStateCallback): void {
  const code = toCoordinatorError(appendError);
  done(code, getErrorMessage(code));
}

/** @throws OFFSET_OUT_OF_RANGE for an offset with which a partition leader cannot calculate exactly */
function checkOffsets(...offsets: readonly number[]): void {
  if (!offsets.every(Number.isSafeInteger))
    throw new ApiError(errorCodes.OFFSET_OUT_OF_RANGE, 'The offset exceeds 2^53.');
}
