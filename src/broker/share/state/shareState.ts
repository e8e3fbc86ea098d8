/**
 * How far a share group is in one partition, as its coordinator keeps it: what leaders have written, each on
 * top of the others.
 */
import type { StateBatch } from '../delivery.ts';
import { gapsBetween, mergeRuns, runsFrom, updateRuns } from '../offsetRuns.ts';

export interface ShareState {
  /** Of the latest snapshot in the log. */
  readonly snapshotEpoch: number;
  /** It grows when somebody says where the group is to go on. */
  readonly stateEpoch: number;
  /** Of the latest leader that has asked: those before may write no more. */
  readonly leaderEpoch: number;
  /** -1 until a leader has chosen one. */
  readonly startOffset: number;
  /** How many records behind the start offset the group is done with. */
  readonly deliveryCompleteCount: number;
  readonly stateBatches: readonly StateBatch[];
}

export type ShareStateUpdate = Omit<ShareState, 'stateEpoch' | 'snapshotEpoch'>;

/** The start offset never goes back: writes may overtake each other. */
export function applyStateUpdate(state: ShareState, update: ShareStateUpdate): ShareState {
  const startOffset = Math.max(state.startOffset, update.startOffset);
  return {
    ...state,
    leaderEpoch: Math.max(state.leaderEpoch, update.leaderEpoch),
    startOffset,
    deliveryCompleteCount: completeCount(state, update),
    // A write that comes late may speak of records that the group is through with.
    stateBatches: runsFrom(update.stateBatches.reduce(mergeBatch, state.stateBatches), startOffset),
  };
}

function completeCount(state: ShareState, update: ShareStateUpdate): number {
  if (update.startOffset > state.startOffset) return update.deliveryCompleteCount;
  if (update.startOffset < state.startOffset) return state.deliveryCompleteCount;
  return Math.max(state.deliveryCompleteCount, update.deliveryCompleteCount);
}

/** Of two words about a record the one after more deliveries is the later one. */
function mergeBatch(batches: readonly StateBatch[], batch: StateBatch): StateBatch[] {
  const { deliveryState, deliveryCount } = batch;
  const isNewer = (existing: StateBatch): boolean =>
    deliveryCount > existing.deliveryCount ||
    (deliveryCount === existing.deliveryCount && deliveryState > existing.deliveryState);
  const added = gapsBetween(batches, batch).map((gap) => ({ ...batch, ...gap }));
  const updated = updateRuns(batches, batch, (existing) =>
    isNewer(existing) ? { ...existing, deliveryState, deliveryCount } : existing,
  );
  const sorted = [...updated, ...added].toSorted((a, b) => a.firstOffset - b.firstOffset);
  return mergeRuns(
    sorted,
    (a, b) => a.deliveryState === b.deliveryState && a.deliveryCount === b.deliveryCount,
  );
}
