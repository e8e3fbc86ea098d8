/**
 * The state of a share partition in the share coordinator. It is the result of merging all updates from the
 * partition's leaders.
 */
import type { StateBatch } from '../deliveryStates.ts';
import { gapsBetween, mergeRuns, runsFrom, updateRuns } from '../offsetRuns.ts';

export interface ShareState {
  /** The epoch of the latest snapshot in the log. */
  readonly snapshotEpoch: number;
  /** Increases when the offsets are reset. */
  readonly stateEpoch: number;
  /** The highest leader epoch seen. Writes with an older epoch are fenced. */
  readonly leaderEpoch: number;
  /** -1 until a leader has chosen the start offset. */
  readonly startOffset: number;
  /** The number of completed records after the start offset. */
  readonly deliveryCompleteCount: number;
  readonly stateBatches: readonly StateBatch[];
}

export type ShareStateUpdate = Omit<ShareState, 'stateEpoch' | 'snapshotEpoch'>;

/** Applies an update. The start offset never decreases, because writes can arrive out of order. */
export function applyStateUpdate(state: ShareState, update: ShareStateUpdate): ShareState {
  const startOffset = Math.max(state.startOffset, update.startOffset);
  return {
    ...state,
    leaderEpoch: Math.max(state.leaderEpoch, update.leaderEpoch),
    startOffset,
    deliveryCompleteCount: mergeDeliveryCompleteCount(state, update),
    // A late write can contain records before the start offset.
    stateBatches: runsFrom(update.stateBatches.reduce(mergeBatch, state.stateBatches), startOffset),
  };
}

function mergeDeliveryCompleteCount(state: ShareState, update: ShareStateUpdate): number {
  if (update.startOffset > state.startOffset) return update.deliveryCompleteCount;
  if (update.startOffset < state.startOffset) return state.deliveryCompleteCount;
  return Math.max(state.deliveryCompleteCount, update.deliveryCompleteCount);
}

/**
 * Merges a state batch into the existing batches. Where two batches overlap, the one with the higher delivery
 * count wins. If the counts are equal, the one with the higher `deliveryState` value wins.
 */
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
