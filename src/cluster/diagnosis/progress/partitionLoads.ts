/**
 * Measures how many messages of a topic's current backlog each partition has received, including those that
 * the group has finished. A round lasts until the group has committed all messages that the topic had at its
 * start. A burst begins in one round and fills the next, so the load covers two.
 */
import type { MeasuredPartition } from './measurePartition.ts';

/** The offsets of one partition. */
export interface LoadRound {
  /** The group's offset at the start of the previous round. */
  previousStart: number;
  readonly start: number;
  readonly end: number;
}

export function advanceLoadRounds(partitions: readonly MeasuredPartition[]): void {
  const unfinishedTopics = new Set<string>();
  for (const { view, measurement } of partitions) {
    const { from = Infinity, waiting } = measurement;
    if (waiting?.count && from < (view.history.loadRound?.end ?? 0)) unfinishedTopics.add(view.history.topic);
  }
  for (const { view, measurement } of partitions) {
    if (measurement.range === undefined) continue;
    const { history } = view;
    const end = measurement.range.lastStable;
    const start = measurement.from ?? end;
    if (history.loadRound === undefined || !unfinishedTopics.has(history.topic))
      history.loadRound = { previousStart: history.loadRound?.start ?? start, start, end };
    // After an offset reset, earlier messages are part of the backlog.
    history.loadRound.previousStart = Math.min(history.loadRound.previousStart, start);
  }
}

export function countRoundLoad({ view, measurement }: MeasuredPartition): number {
  const end = measurement.range?.lastStable ?? 0;
  return end - (view.history.loadRound?.previousStart ?? end);
}
