/** Computes the new offset of each partition for a group offset reset, without changing anything. */

import { sum } from '../../base/collections/sum.ts';
import type { Localizer } from '../../base/localizer.ts';
import { describeOffsetBeyondEnd, describeTimeBeyondEnd } from '../describeBeyondEnd.ts';

/** The same targets as in `kafka-consumer-groups.sh --reset-offsets`. */
export type ResetTarget =
  | { readonly kind: 'earliest' | 'latest' }
  | { readonly kind: 'offset'; readonly offset: number }
  /** Milliseconds since the epoch. */
  | { readonly kind: 'time'; readonly timestamp: number }
  /** A negative value shifts backward. */
  | { readonly kind: 'shift'; readonly by: number };

export interface ResetPartition {
  readonly topic: string;
  readonly partition: number;
  readonly low: number;
  readonly high: number;
  /** Undefined if the group has no committed offset. */
  readonly committed: number | undefined;
  /** The most messages after `committed` that a share group has finished. A reset discards that state. */
  readonly finishedAhead?: number;
  /** The messages that a share group has not finished, if the broker reports them. */
  readonly unfinished?: number | undefined;
  /** The first offset at or after the requested time, if there is one. */
  readonly atTime?: number | undefined;
}

export interface ResetRow {
  readonly topic: string;
  readonly partition: number;
  readonly from: number | undefined;
  readonly to: number;
  /** The lag after the reset. */
  readonly lag: number;
  /** True if the requested offset was outside the partition's range. */
  readonly clamped: boolean;
}

/** The sums of one topic. Like the count of `describeMoveToEnd`, they are upper limits. */
export interface TopicReset {
  readonly topic: string;
  readonly rows: readonly ResetRow[];
  /** The messages that the group reads again. */
  readonly replayed: number;
  readonly skipped: number;
  /** The partitions in which the reset has an effect. A share group's start offset can stay the same. */
  readonly changedPartitions: ReadonlySet<number>;
  readonly lag: number;
  /** Returns a warning if the reset skips messages of this topic. */
  readonly describeSkip: (l10n: Localizer) => string | undefined;
}

/**
 * Returns the rows sorted by topic and partition. Without a committed offset, a shift starts from the end.
 */
export function planReset(partitions: readonly ResetPartition[], target: ResetTarget): readonly ResetRow[] {
  return partitions
    .map((item) => {
      const requested = resolveTargetOffset(item, target);
      const to = clampOffset(item, requested);
      return {
        topic: item.topic,
        partition: item.partition,
        from: item.committed,
        to,
        lag: item.high - to,
        clamped: to !== requested,
      };
    })
    .sort((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1));
}

export function summarizeReset(
  topic: string,
  partitions: readonly ResetPartition[],
  target: ResetTarget,
): TopicReset {
  const rows = planReset(partitions, target);
  const skipped = sum(partitions.map((item) => countSkipped(item, target)));
  const replayed = sum(partitions.map((item) => countReplayed(item, target)));
  const changed = [
    ...rows.filter(({ from, to }) => from !== to),
    ...partitions.filter((item) => countReplayed(item, target) > 0),
  ];
  const changedPartitions = new Set(changed.map(({ partition }) => partition));
  const describeSkip = (l10n: Localizer): string | undefined => {
    if (skipped === 0) return undefined;
    // The count comes first, because a picker cuts off a long line.
    const warning = l10n.t('Messages skipped: up to {0}.', skipped);
    return [warning, explainBeyondEnd(partitions, target, l10n)].filter(Boolean).join(' ');
  };
  const lag = sum(rows.map((row) => row.lag));
  return { topic, rows, replayed, skipped, changedPartitions, lag, describeSkip };
}

/** Returns a warning if an offset or a time is after the last message of every partition. */
export function describeMoveToEnd(
  partitions: readonly ResetPartition[],
  target: ResetTarget,
  l10n: Localizer,
): string | undefined {
  const reason = explainBeyondEnd(partitions, target, l10n);
  if (reason === undefined) return undefined;
  // The count is an upper limit, because offsets include transaction markers and compacted messages.
  const count = sum(partitions.map((item) => countSkipped(item, target)));
  if (count === 0) return `${reason} ${l10n.t('The group moves to the end, and skips no messages.')}`;
  return `${reason} ${l10n.t('The group moves to the end. Messages skipped: up to {0}.', count)}`;
}

function explainBeyondEnd(partitions: readonly ResetPartition[], target: ResetTarget, l10n: Localizer) {
  if (target.kind === 'offset' && partitions.every(({ high }) => target.offset > high))
    return describeOffsetBeyondEnd(target.offset, l10n);
  if (target.kind === 'time' && partitions.every(({ atTime }) => atTime === undefined))
    return describeTimeBeyondEnd(target.timestamp, l10n);
  return undefined;
}

function countSkipped(item: ResetPartition, target: ResetTarget): number {
  return Math.min(Math.max(0, countMove(item, target)), item.unfinished ?? Number.POSITIVE_INFINITY);
}

function countReplayed(item: ResetPartition, target: ResetTarget): number {
  const move = countMove(item, target);
  const remaining = item.high - clampOffset(item, resolveTargetOffset(item, target));
  return Math.min(Math.max(0, -move) + (item.finishedAhead ?? 0), remaining);
}

/** Negative for a move back. Without a committed offset, the group may start at the earliest one. */
function countMove(item: ResetPartition, target: ResetTarget): number {
  return clampOffset(item, resolveTargetOffset(item, target)) - clampOffset(item, item.committed ?? item.low);
}

function clampOffset({ low, high }: ResetPartition, offset: number): number {
  return Math.min(Math.max(offset, low), high);
}

function resolveTargetOffset({ low, high, committed, atTime }: ResetPartition, target: ResetTarget): number {
  switch (target.kind) {
    case 'earliest':
      return low;
    case 'latest':
      return high;
    case 'offset':
      return target.offset;
    case 'time':
      return atTime ?? high;
    case 'shift':
      return (committed ?? high) + target.by;
  }
}
