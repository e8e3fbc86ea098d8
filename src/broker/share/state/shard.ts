/**
 * The coordinator of how far share groups are, of one partition of `__share_group_state` (KIP-932): leaders
 * of partitions write there what becomes of records, and read it when their leadership begins. After Kafka's
 * ShareCoordinatorShard.
 */
import { errorByCode, errorCodes, errorMessageOf } from '../../../protocol/errors.ts';
import { Refusal } from '../../controller/refusal.ts';
import type { CoordinatorShard } from '../../coordinatorRuntime.ts';
import { type AppendRecords, CoordinatorLog, type CoordinatorRecord } from '../../group/coordinatorLog.ts';
import { toCoordinatorError } from '../../group/errorResponses.ts';
import type { Timers } from '../../timers.ts';
import {
  coordinatorKey,
  decodeShareStateRecord,
  type SharePartitionId,
  snapshotRecord,
  updateRecord,
} from './records.ts';
import { type ShareState, type ShareStateUpdate, updateState } from './shareState.ts';

export interface ShareStateShardOptions {
  readonly append: AppendRecords;
  readonly timers: Timers;
  /** How many records its log has. */
  recordCount(): number;
  /** Whether there is such a partition. */
  exists(id: SharePartitionId): boolean;
  /** What the log has so far is of no use any more, once `rewrite` has written what takes its place. */
  replaceLog(rewrite: (done: (error: number) => void) => void): void;
}

/** NONE, or why not. */
export type Outcome = (errorCode: number, errorMessage: string | null) => void;

interface Entry {
  readonly id: SharePartitionId;
  readonly state: ShareState;
}

/** The log is written anew when it has so many records, and several for each state. */
const mostRecords = 10_000;
const recordsPerState = 10;

export class ShareStateShard implements CoordinatorShard {
  readonly #options: ShareStateShardOptions;
  readonly #log: CoordinatorLog;
  readonly #entries = new Map<string, Entry>();
  #isRewriting = false;

  constructor(options: ShareStateShardOptions) {
    this.#options = options;
    this.#log = new CoordinatorLog(options.append);
  }

  replay(key: Buffer, value: Buffer | null): void {
    const record = decodeShareStateRecord(key, value);
    if (record === undefined) return;
    if (record.type === 'snapshot') {
      this.#keep(record.id, record.state);
      return;
    }
    const known = this.#find(record.id);
    if (known !== undefined) this.#keep(record.id, updateState(known, record.update));
  }

  onLoaded(): void {}

  onUnloaded(): void {}

  /** A group begins in a partition, or somebody says where it is to go on. */
  initialize(
    id: SharePartitionId,
    { stateEpoch, startOffset }: Pick<ShareState, 'stateEpoch' | 'startOffset'>,
    done: Outcome,
  ): void {
    this.#attempt(done, () => {
      this.#check(id, { stateEpoch });
      const known = this.#find(id);
      const state = {
        snapshotEpoch: (known?.snapshotEpoch ?? -1) + 1,
        stateEpoch,
        leaderEpoch: known?.leaderEpoch ?? 0,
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
    done: Outcome,
  ): void {
    this.#attempt(done, () => {
      this.#check(id, update);
      const known = this.#known(id, 'Write');
      const next = updateState(known, update);
      this.#write(id, next, updateRecord(id, known.snapshotEpoch, update), done);
    });
  }

  /** From now on only this leader may write, and later ones. */
  read(id: SharePartitionId, leaderEpoch: number, done: Outcome, found: (state: ShareState) => void): void {
    this.#attempt(done, () => {
      this.#check(id, { leaderEpoch });
      const known = this.#known(id, 'Read');
      const answer: Outcome = (errorCode, errorMessage) =>
        errorCode === errorCodes.NONE ? found(known) : done(errorCode, errorMessage);
      if (known.leaderEpoch === leaderEpoch) {
        this.#whenSettled(answer);
        return;
      }
      const update = { ...known, leaderEpoch, stateBatches: [] };
      const record = updateRecord(id, known.snapshotEpoch, update);
      this.#write(id, updateState(known, update), record, answer);
    });
  }

  /** Undefined where the group has none. */
  summary(
    id: SharePartitionId,
    done: Outcome,
    found: (state: Omit<ShareState, 'stateBatches'> | undefined) => void,
  ): void {
    this.#attempt(done, () => {
      this.#check(id, {});
      const known = this.#find(id);
      this.#whenSettled((errorCode, message) =>
        errorCode === errorCodes.NONE ? found(known) : done(errorCode, message),
      );
    });
  }

  delete(id: SharePartitionId, done: Outcome): void {
    this.#attempt(done, () => {
      this.#check(id, {});
      if (this.#find(id) === undefined) this.#whenSettled(done);
      else this.#write(id, null, snapshotRecord(id, null, 0), done);
    });
  }

  /** How far groups are in a topic that is deleted is of no use to anybody. */
  onTopicDeleted(topicId: string): void {
    for (const { id } of [...this.#entries.values()]) {
      if (id.topicId === topicId) this.#write(id, null, snapshotRecord(id, null, 0), () => {});
    }
  }

  #find(id: SharePartitionId): ShareState | undefined {
    return this.#entries.get(coordinatorKey(id))?.state;
  }

  #known(id: SharePartitionId, operation: string): ShareState {
    const known = this.#find(id);
    if (known !== undefined) return known;
    const why = `${operation} operation on uninitialized share partition not allowed.`;
    throw new Refusal(errorCodes.INVALID_REQUEST, why);
  }

  #keep(id: SharePartitionId, state: ShareState | null): void {
    const key = coordinatorKey(id);
    if (state === null) this.#entries.delete(key);
    else this.#entries.set(key, { id, state });
  }

  /**
   * @throws Refusal with INVALID_REQUEST, FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH or
   * UNKNOWN_TOPIC_OR_PARTITION
   */
  #check(
    id: SharePartitionId,
    { leaderEpoch, stateEpoch }: { readonly leaderEpoch?: number; readonly stateEpoch?: number },
  ): void {
    const refuseWhen = (isWrong: boolean, code: number, why = errorByCode(code).message): void => {
      if (isWrong) throw new Refusal(code, why);
    };
    const { INVALID_REQUEST, FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH } = errorCodes;
    const negative = (what: string): string => `The ${what} cannot be a negative number.`;
    refuseWhen(id.partition < 0, INVALID_REQUEST, negative('partition id'));
    refuseWhen(leaderEpoch !== undefined && leaderEpoch < 0, INVALID_REQUEST, negative('leader epoch'));
    refuseWhen(stateEpoch !== undefined && stateEpoch < 0, INVALID_REQUEST, negative('state epoch'));
    const known = this.#find(id);
    refuseWhen((known?.leaderEpoch ?? 0) > (leaderEpoch ?? Infinity), FENCED_LEADER_EPOCH);
    refuseWhen((known?.stateEpoch ?? 0) > (stateEpoch ?? Infinity), FENCED_STATE_EPOCH);
    refuseWhen(!this.#options.exists(id), errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  }

  #attempt(done: Outcome, run: () => void): void {
    try {
      run();
    } catch (error) {
      const { code, message } = Refusal.from(error);
      done(code, message);
    }
  }

  #write(id: SharePartitionId, state: ShareState | null, record: CoordinatorRecord, done: Outcome): void {
    this.#log.write(
      [record],
      () => this.#keep(id, state),
      (error) => answer(error, done),
    );
    this.#rewriteWhenLong();
  }

  #whenSettled(done: Outcome): void {
    this.#log.whenSettled((error) => answer(error, done));
  }

  /** Snapshots of all states take the place of what has led to them. */
  #rewriteWhenLong(): void {
    const limit = Math.max(mostRecords, recordsPerState * this.#entries.size);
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

function answer(appendError: number, done: Outcome): void {
  const code = toCoordinatorError(appendError);
  done(code, errorMessageOf(code));
}
