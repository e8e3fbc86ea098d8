/**
 * How far a share group is in one partition, at the partition's leader (KIP-932): which records are free,
 * which a member has and until when, and which the group is done with. Changes are to be written down: until
 * they are, nobody is given what they are about. After Kafka's SharePartition; it reads no log, sends
 * nothing, and is told the time.
 */
import { errorCodes } from '../../protocol/errors.ts';
import { Refusal } from '../controller/refusal.ts';
import { delivery, isDone, type StateBatch } from './delivery.ts';
import { changeRuns, gapsBetween, joinRuns, type OffsetRun, runsFrom } from './offsetRuns.ts';

/** Records of which the same holds. */
interface Run extends OffsetRun {
  readonly state: number;
  readonly deliveryCount: number;
  /** Who has them, or had them until the change that is being written. */
  readonly memberId: string;
  readonly lockedUntil: number;
  /** The write that their state waits for; 0 for none. */
  readonly write: number;
  /** How many there were when they were first given to somebody. */
  readonly together: number;
}

/** What the group's configs say. */
export interface DeliveryLimits {
  /** `share.delivery.count.limit`: a record that was given out so often is not offered again. */
  readonly deliveryCount: number;
  /** `share.record.lock.duration.ms` */
  readonly lockMs: number;
  /** `share.partition.max.record.locks` */
  readonly recordLocks: number;
  /** `share.renew.acknowledge.enable` */
  readonly mayRenew: boolean;
}

/** What is to be written down; `settle` is told how that went. */
export interface StateWrite {
  readonly id: number;
  readonly startOffset: number;
  readonly deliveryCompleteCount: number;
  readonly stateBatches: readonly StateBatch[];
}

export interface Acquired extends OffsetRun {
  readonly deliveryCount: number;
}

export interface Acquisition {
  readonly memberId: string;
  /** From where the log was read, and the batches that were found there. */
  readonly fetchOffset: number;
  readonly batches: readonly FetchedBatch[];
  readonly maxRecords: number;
  /** Whether `maxRecords` may not be exceeded to take whole batches. */
  readonly isExact: boolean;
  readonly batchSize: number;
}

export interface FetchedBatch extends OffsetRun {
  /** Of an aborted transaction, for a group that reads committed records. */
  readonly isAborted: boolean;
}

export interface Acknowledgement extends OffsetRun {
  readonly acknowledgeTypes: readonly number[];
}

/** Why nothing can be said of records that nobody has. */
export const notFound = 'Batch record not found. The request batch offsets are not found in the cache.';

/** Of an acknowledgement. */
const types = { gap: 0, accept: 1, release: 2, reject: 3, renew: 4 };
const nobody = { memberId: '', lockedUntil: 0, write: 0 };

export class SharePartition {
  readonly stateEpoch: number;
  #startOffset: number;
  /** Without gaps from the start offset on. */
  #runs: readonly Run[];
  #writes = 0;

  /** @param state as it was written down */
  constructor(state: {
    readonly stateEpoch: number;
    readonly startOffset: number;
    readonly stateBatches: readonly StateBatch[];
  }) {
    const { stateEpoch, startOffset, stateBatches } = state;
    this.stateEpoch = stateEpoch;
    this.#startOffset = startOffset;
    const known = stateBatches.map(({ deliveryState, ...batch }) => ({
      ...batch,
      ...nobody,
      state: deliveryState,
      together: batch.lastOffset - batch.firstOffset + 1,
    }));
    const lastOffset = known.at(-1)?.lastOffset ?? -1;
    // What others had when the leader before wrote last.
    const unwritten = gapsBetween(known, { firstOffset: startOffset, lastOffset }).map(newRun);
    this.#runs = [...known, ...unwritten].toSorted((one, other) => one.firstOffset - other.firstOffset);
    this.#tidy();
  }

  get startOffset(): number {
    return this.#startOffset;
  }

  /** Behind the last record that was ever given to somebody. */
  get endOffset(): number {
    return (this.#runs.at(-1)?.lastOffset ?? this.#startOffset - 1) + 1;
  }

  /** From where the log is to be read for the next member. */
  get nextFetchOffset(): number {
    return this.#runs.find(isFree)?.firstOffset ?? this.endOffset;
  }

  /** When the next member loses records. */
  get nextLockEnd(): number {
    const held = this.#runs.filter(isHeld);
    return held.reduce((earliest, { lockedUntil }) => Math.min(earliest, lockedUntil), Infinity);
  }

  /** Whether there is room for more records that members have, or some have come back. */
  mayAcquire({ recordLocks }: DeliveryLimits): boolean {
    return this.nextFetchOffset < this.endOffset || this.endOffset - this.#startOffset < recordLocks;
  }

  /** Gives records to a member: those that are free among the batches read. */
  acquire(asked: Acquisition, limits: DeliveryLimits, now: number): readonly Acquired[] {
    const { fetchOffset, batches, memberId } = asked;
    const [first] = batches;
    const last = batches.at(-1);
    if (first === undefined || last === undefined) return [];
    const known = this.endOffset;
    const room = limits.recordLocks - (known - this.#startOffset);
    // Without room only what has come back can be had.
    const lastOffset = room > 0 ? last.lastOffset : Math.min(last.lastOffset, known - 1);
    const maxRecords = room > 0 ? Math.min(asked.maxRecords, room) : asked.maxRecords;
    const fresh = lastOffset < known ? [] : [newRun({ firstOffset: known, lastOffset })];
    // Compaction has removed what lay before the first batch. Offsets between batches are given out, too:
    // members say that there is nothing.
    const gone = [{ firstOffset: fetchOffset, lastOffset: first.firstOffset - 1 }];
    const aborted = batches.filter(({ isAborted }) => isAborted);
    const runs = [...gone, ...aborted].reduce<readonly Run[]>(
      (before, range) =>
        changeRuns(before, range, (run) => (isFree(run) ? { ...run, state: delivery.archived } : run)),
      [...this.#runs, ...fresh],
    );
    const range = { firstOffset: fetchOffset, lastOffset };
    const end = lastToTake(runs, range, { ...asked, maxRecords }, limits);
    const acquired: Acquired[] = [];
    const taken = changeRuns(runs, { firstOffset: fetchOffset, lastOffset: end }, (run) => {
      if (!isFree(run)) return run;
      const deliveryCount = run.deliveryCount + 1;
      acquired.push({ firstOffset: run.firstOffset, lastOffset: run.lastOffset, deliveryCount });
      const together = run.together || Math.min(asked.batchSize, run.lastOffset - run.firstOffset + 1);
      const lockedUntil = now + limits.lockMs;
      return { ...run, state: delivery.acquired, deliveryCount, memberId, lockedUntil, together };
    });
    this.#runs = taken.filter(({ firstOffset }) => firstOffset < known || firstOffset <= end);
    this.#tidy();
    return acquired;
  }

  /**
   * A member says what became of records: all of it holds, or nothing.
   * @returns undefined when there is nothing to write down
   * @throws Refusal with INVALID_REQUEST or INVALID_RECORD_STATE
   */
  acknowledge(
    memberId: string,
    acknowledgements: readonly Acknowledgement[],
    limits: DeliveryLimits,
    now: number,
  ): StateWrite | undefined {
    const write = this.#writes + 1;
    let runs = this.#runs;
    for (const { firstOffset, lastOffset, acknowledgeTypes } of acknowledgements) {
      if (lastOffset < this.#startOffset) continue;
      checkRange(this.#runs, { firstOffset, lastOffset });
      for (const { type, ...range } of typesByOffset(firstOffset, lastOffset, acknowledgeTypes)) {
        runs = changeRuns(runs, range, (run) => {
          checkHolder(run, memberId);
          if (type === types.renew) return renewed(run, limits, now);
          return { ...run, state: stateAfter(type, run, limits), write };
        });
      }
    }
    return this.#change(runs, write);
  }

  /** A member is gone: what it has is for others. @returns undefined when it has nothing */
  release(memberId: string, limits: DeliveryLimits): StateWrite | undefined {
    const write = this.#writes + 1;
    const runs = this.#runs.map((run) =>
      isHeld(run) && run.memberId === memberId ? { ...run, state: releasedState(run, limits), write } : run,
    );
    return this.#change(runs, write);
  }

  /**
   * Members lose what they have had for too long. Others may have it at once: written down or not, nobody has
   * said that it is done.
   * @returns undefined when nobody has lost anything
   */
  expireLocks(limits: DeliveryLimits, now: number): StateWrite | undefined {
    const write = this.#writes + 1;
    const runs = this.#runs.map((run) =>
      isHeld(run) && run.lockedUntil <= now ? { ...run, state: releasedState(run, limits), write } : run,
    );
    const change = this.#change(runs, write);
    this.settle(write, true, limits, now);
    return change;
  }

  /**
   * A change is written down, or could not be: then members have what they had, unless their time is over by
   * now.
   */
  settle(write: number, isWritten: boolean, limits: DeliveryLimits, now: number): void {
    this.#runs = this.#runs.map((run) => {
      if (run.write !== write) return run;
      if (isWritten) return { ...run, ...nobody };
      return run.lockedUntil > now
        ? { ...run, state: delivery.acquired, write: 0 }
        : { ...run, ...nobody, state: releasedState(run, limits) };
    });
    this.#tidy();
  }

  /** Records before `offset` are deleted. */
  startAt(offset: number): void {
    if (offset <= this.#startOffset) return;
    this.#runs = runsFrom(this.#runs, offset);
    this.#startOffset = offset;
    this.#tidy();
  }

  #change(runs: readonly Run[], write: number): StateWrite | undefined {
    const startOffset = this.#startOffset;
    this.#runs = joinRuns(runs, isAlike);
    const changed = this.#runs.filter((run) => run.write === write);
    if (changed.length === 0) return undefined;
    this.#writes = write;
    return {
      id: write,
      startOffset,
      deliveryCompleteCount: this.#runs.reduce(
        (sum, run) => sum + (isDone(run.state) ? run.lastOffset - run.firstOffset + 1 : 0),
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

  /** The group is through with what lies before the first record that it is not done with. */
  #tidy(): void {
    const { endOffset } = this;
    const open = this.#runs.findIndex(({ state, write }) => !isDone(state) || write !== 0);
    this.#runs = open === -1 ? [] : joinRuns(this.#runs.slice(open), isAlike);
    this.#startOffset = this.#runs[0]?.firstOffset ?? endOffset;
  }
}

/** Records that nobody was given yet. */
function newRun({ firstOffset, lastOffset }: OffsetRun): Run {
  return { firstOffset, lastOffset, ...nobody, state: delivery.available, deliveryCount: 0, together: 0 };
}

function isFree({ state, write }: Run): boolean {
  return state === delivery.available && write === 0;
}

function isHeld({ state }: Run): boolean {
  return state === delivery.acquired;
}

function isAlike(one: Run, next: Run): boolean {
  return (
    one.state === next.state &&
    one.deliveryCount === next.deliveryCount &&
    one.memberId === next.memberId &&
    one.lockedUntil === next.lockedUntil &&
    one.write === next.write &&
    one.together === next.together
  );
}

/**
 * Up to where a member takes what is free. Records that have come back several times go out in ever smaller
 * groups, in the end one by one, so that a bad one does not take the others with it.
 */
function lastToTake(
  runs: readonly Run[],
  { firstOffset, lastOffset }: OffsetRun,
  { maxRecords, isExact, batches }: Acquisition,
  { deliveryCount: limit }: DeliveryLimits,
): number {
  const smallerFrom = Math.max(2, Math.ceil(limit / 2));
  let end = firstOffset - 1;
  let count = 0;
  for (const run of runs) {
    if (run.lastOffset < firstOffset) continue;
    if (run.firstOffset > lastOffset || count >= maxRecords) break;
    const from = Math.max(run.firstOffset, firstOffset);
    const to = Math.min(run.lastOffset, lastOffset);
    if (!isFree(run)) {
      end = to;
      continue;
    }
    const isSuspect = run.deliveryCount >= smallerFrom;
    if (isSuspect && count > 0) break;
    if (isSuspect) {
      const isLastChance = limit > 2 && run.deliveryCount === limit - 1;
      const share = isLastChance ? 1 : run.together >> (run.deliveryCount - smallerFrom + 1);
      return Math.min(to, from + Math.max(1, Math.min(share, maxRecords)) - 1);
    }
    const wanted = from + maxRecords - count - 1;
    if (wanted >= to) end = to;
    else if (isExact) end = wanted;
    else end = Math.min(to, batches.find((batch) => batch.lastOffset >= wanted)?.lastOffset ?? to);
    count += end - from + 1;
  }
  return end;
}

/** @throws Refusal */
function checkRange(runs: readonly Run[], { firstOffset, lastOffset }: OffsetRun): void {
  const first = runs[0]?.firstOffset ?? Infinity;
  const last = runs.at(-1)?.lastOffset ?? -1;
  if (lastOffset < first) {
    throw new Refusal(errorCodes.INVALID_RECORD_STATE, notFound);
  }
  const which = firstOffset > last ? 'first' : 'last';
  if (lastOffset > last) {
    const why = `Batch record not found. The ${which} offset in request is past acquired records.`;
    throw new Refusal(errorCodes.INVALID_REQUEST, why);
  }
}

/** @throws Refusal */
function checkHolder(run: Run, memberId: string): void {
  const refuse = (why: string): never => {
    throw new Refusal(errorCodes.INVALID_RECORD_STATE, why);
  };
  if (run.write !== 0) {
    refuse('The record state is invalid. The acknowledgement of delivery could not be completed.');
  }
  if (!isHeld(run)) refuse('The batch cannot be acknowledged. The batch is not in the acquired state.');
  if (run.memberId !== memberId) refuse('Member is not the owner of batch record');
}

/** One type is for all offsets; neighbours of the same type stay together. */
function typesByOffset(
  firstOffset: number,
  lastOffset: number,
  acknowledgeTypes: readonly number[],
): readonly (OffsetRun & { readonly type: number })[] {
  const [type = types.gap] = acknowledgeTypes;
  if (acknowledgeTypes.length === 1) return [{ firstOffset, lastOffset, type }];
  const each = acknowledgeTypes.map((one, index) => ({
    firstOffset: firstOffset + index,
    lastOffset: firstOffset + index,
    type: one,
  }));
  return joinRuns(each, (one, next) => one.type === next.type);
}

/** @throws Refusal */
function renewed(run: Run, { mayRenew, lockMs }: DeliveryLimits, now: number): Run {
  if (mayRenew) return { ...run, lockedUntil: now + lockMs };
  throw new Refusal(
    errorCodes.INVALID_RECORD_STATE,
    'Renewing acquisition locks is not enabled for the group.',
  );
}

function stateAfter(type: number, run: Run, limits: DeliveryLimits): number {
  if (type === types.accept) return delivery.acknowledged;
  return type === types.release ? releasedState(run, limits) : delivery.archived;
}

function releasedState({ deliveryCount }: Run, limits: DeliveryLimits): number {
  return deliveryCount >= limits.deliveryCount ? delivery.archived : delivery.available;
}
