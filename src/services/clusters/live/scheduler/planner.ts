/** Decides what a poll of a shared cluster reads. The functions are pure, and the caller passes the time. */
import type { ClusterInfo } from '../../../../client/model.ts';

/**
 * - `full` also reads leaders, members, start offsets, transactions and some idle groups.
 * - `offsets` reads the commits and end offsets of the visible and active items.
 * - `missing` runs between the rounds, and reads only what a view has just started to show.
 */
export type RoundKind = 'full' | 'offsets' | 'missing';

export interface Round {
  readonly kind: RoundKind;
  readonly now: number;
  /** True if the budget allows the first read of items that no view shows. */
  readonly hasReserve: boolean;
}

/** A topic or a group. */
export interface Candidate {
  readonly name: string;
  readonly tier: 'opened' | 'visible' | 'idle';
  /** True for a group that can stall or is changing. It is read often, regardless of its tier. */
  readonly isActive?: boolean;
  /** The time of the last attempt to read it. */
  readonly readAt: number | undefined;
  readonly partitionCount: number;
}

/** The partitions per round. If a tier has more, its items take turns. */
const maxPartitions = { opened: 600, visible: 600, active: 1_000, idle: 200, unread: 4_000 };
/** If all items together have at most this many partitions, each round reads the idle ones too. */
const maxPartitionsWithoutTurns = 300;
/** Between the rounds, an item that appears on screen is read only if it is older than this. */
const maxReusedAgeMs = 30_000;
/** The complete lists are reloaded at these rates, so their traffic does not depend on their size. */
const listedPartitionsPerMinute = 1_000;
const listedGroupsPerMinute = 300;

/** A stall needs two readings that are 15 s apart, so three rounds must fit into 30 s. */
export function getRoundIntervalMs({ brokers }: ClusterInfo): number {
  return brokers.length === 1 ? 5_000 : 8_000;
}

/** With a single broker, the budget allows every round to be full. */
export function getFullRoundIntervalMs({ brokers }: ClusterInfo): number {
  return brokers.length === 1 ? 5_000 : 32_000;
}

export function getTopicListIntervalMs({ topics }: ClusterInfo): number {
  const count = topics.reduce((sum, { internal, partitions }) => sum + (internal ? 0 : partitions.length), 0);
  return (count / listedPartitionsPerMinute) * 60_000;
}

export function getGroupListIntervalMs(groupCount: number): number {
  return (groupCount / listedGroupsPerMinute) * 60_000;
}

/** Returns the names of the items to read in this round. */
export function selectDue(
  candidates: readonly Candidate[],
  { kind, now, hasReserve }: Round,
): readonly string[] {
  const isOld = ({ readAt }: Candidate): boolean => readAt === undefined || now - readAt > maxReusedAgeMs;
  const due = kind === 'missing' ? candidates.filter(isOld) : candidates;
  const take = (tier: Candidate['tier']): readonly string[] =>
    takeOldest(
      due.filter((item) => item.tier === tier),
      maxPartitions[tier],
    );
  const names = [...take('opened'), ...take('visible')];
  if (kind === 'missing') return names;
  const total = candidates.reduce((sum, { partitionCount }) => sum + Math.max(1, partitionCount), 0);
  if (total <= maxPartitionsWithoutTurns) return candidates.map(({ name }) => name);
  names.push(
    ...takeOldest(
      due.filter(({ isActive }) => isActive),
      maxPartitions.active,
    ),
  );
  if (kind === 'full') names.push(...take('idle'));
  if (hasReserve)
    names.push(
      ...takeOldest(
        due.filter(({ readAt }) => readAt === undefined),
        maxPartitions.unread,
      ),
    );
  return [...new Set(names)];
}

/** The last item may exceed the limit. Otherwise, a very large one would never be read. */
function takeOldest(candidates: readonly Candidate[], limit: number): readonly string[] {
  const names: string[] = [];
  let total = 0;
  for (const { name, partitionCount } of candidates.toSorted((a, b) => (a.readAt ?? -1) - (b.readAt ?? -1))) {
    if (total >= limit) break;
    names.push(name);
    total += Math.max(1, partitionCount);
  }
  return names;
}
