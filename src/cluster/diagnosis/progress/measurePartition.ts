/** Counts the messages that wait for a group in one partition, and advances the clock of the oldest one. */
import type {
  GroupState,
  MemberState,
  MessageCount,
  PartitionRange,
  ProgressSource,
} from '../clusterState.ts';
import type { OutputIndex } from '../connections/outputIndex.ts';
import { countBefore } from '../countBefore.ts';
import type { Reader } from '../history/reader.ts';
import type { CommitInterval } from './commitInterval.ts';
import type { CommitRate } from './commitRate.ts';
import type { ProgressFact, Redelivery } from './groupProgress.ts';
import { findDeliveryTime, listRedeliveries } from './listRedeliveries.ts';
import type { MemberIndex } from './memberIndex.ts';
import type { Pace } from './pace.ts';
import type { PartitionHistory } from './partitionHistory.ts';
import { type Deliveries, readDeliveries } from './readDeliveries.ts';

/** One group in one partition, at the time of an update. */
export interface PartitionView {
  readonly source: ProgressSource;
  readonly group: GroupState;
  readonly history: PartitionHistory;
  readonly owner: MemberState | undefined;
  /** Oldest first. Empty if the cluster does not report fetches. */
  readonly readers: readonly Reader[];
  /** The lag of a share group, which its brokers compute. */
  readonly reportedLag: number | undefined;
  readonly commitInterval?: CommitInterval;
  readonly outputs?: OutputIndex;
  /** Set after all partitions are measured, if messages wait for the owner. */
  work?: WorkVerdict | undefined;
  pace?: Pace | undefined;
}

/** The verdict on a member, which all its partitions share. */
export interface WorkVerdict {
  /** The time that the member may take until its next commit in any partition. */
  readonly allowedMs: number;
  readonly isWorking: boolean;
  readonly lag: number;
  /** Set if the member is working, and only its speed causes its backlog. */
  readonly rate: CommitRate | undefined;
  /** A possible harmless reason for an overdue commit. */
  readonly fact: ProgressFact | undefined;
}

export interface MeasuredPartition {
  readonly view: PartitionView;
  readonly measurement: Measurement;
}

export interface Measurement extends Deliveries {
  /** Undefined if the partition has no leader. */
  readonly range: PartitionRange | undefined;
  readonly from: number | undefined;
  /** The messages that the consumer can read. Undefined if the number is unknown. */
  readonly waiting: MessageCount | undefined;
  /** The messages behind an open transaction. They are lag, but no evidence against the consumer. */
  readonly blocked?: MessageCount | undefined;
  /** The waiting messages that precede `position`. Undefined if the number is unknown. */
  readonly countBeforePosition?: number | undefined;
  /** The waiting messages that the consumer has received. */
  readonly receivedCount: number;
  readonly redeliveries: readonly Redelivery[];
}

const maxRetryGapMs = 3_000;

export function measurePartition(view: PartitionView, members: MemberIndex): Measurement {
  const { source, history, owner, readers } = view;
  const range = source.getRange(history);
  const deliveries = readDeliveries(readers, history);
  if (history.wait !== undefined && (range === undefined || isOwnerAbsent(view, members)))
    history.wait.ownedAt = undefined;
  if (range === undefined)
    return { ...deliveries, range, from: undefined, waiting: undefined, receivedCount: 0, redeliveries: [] };
  // The end moves back if the topic is created again.
  if (owner !== undefined) history.firstEnd = Math.min(history.firstEnd ?? range.end, range.end);
  if (range.lastStable >= range.end) history.blocked = undefined;
  else if (history.blocked?.offset !== range.lastStable)
    history.blocked = { offset: range.lastStable, since: source.now };
  if (history.committed === undefined && history.consumer !== undefined && deliveries.start !== undefined)
    history.uncommittedStart = { offset: deliveries.start, memberId: history.consumer.memberId };
  const start = findStart(history, range, deliveries.start ?? findPreviousStart(history, deliveries));
  // Wherever a consumer without a commit has started, it must read the messages that have arrived since.
  const from = start ?? (history.committed === undefined ? history.firstEnd : undefined);
  let waiting = from === undefined ? undefined : countWaiting(view, range, from, deliveries);
  if (start === undefined) waiting = waiting?.count ? { ...waiting, isApproximate: true } : undefined;
  const next = waiting?.first?.offset;
  // With a shared client ID, a retry of any other message can belong to another group.
  const redeliveries = listRedeliveries(
    readers,
    history.rewoundAt,
    deliveries.isAmbiguous || hasRecovered(history) ? undefined : next,
  ).filter(({ offset }) => !deliveries.isAmbiguous || offset === next);
  advanceWait(view, from, waiting, (since) => measurePause(view, members, redeliveries, since));
  const countBeforePosition = countBefore(source, history, waiting, deliveries.position);
  const receivedCount = history.wait?.receivedAt === undefined ? 0 : (countBeforePosition ?? 0);
  const blocked = from === undefined ? undefined : countBlocked(view, range, from, deliveries);
  return { range, from, waiting, blocked, countBeforePosition, receivedCount, redeliveries, ...deliveries };
}

/** A handover repeats the whole backlog. Once the new owner makes progress, only a seek is a retry. */
function hasRecovered({ advancedAt = 0, takeover, wait }: PartitionHistory): boolean {
  return wait?.hasSteadyOwner === true || advancedAt > (takeover?.at ?? Infinity);
}

/** Returns true if the owner is disconnected, or waits for the other members in a rebalance. */
function isOwnerAbsent({ source, group, owner }: PartitionView, members: MemberIndex): boolean {
  if (owner === undefined) return false;
  if (group.state === 'PreparingRebalance' && source.reportsFetches && !owner.isAwaited) return true;
  return members.awaitsReconnect(owner.memberId) || members.hadStopped(owner.memberId, source.now);
}

/** A consumer that keeps retrying is running, so the debugger has paused another process. */
function measurePause(
  { source: { now }, history: { consumer } }: PartitionView,
  members: MemberIndex,
  redeliveries: readonly Redelivery[],
  since: number,
): number {
  const retriedAt = redeliveries.findLast(({ reason }) => reason === 'seek')?.at ?? 0;
  const period = { from: Math.max(since, retriedAt + maxRetryGapMs), until: now };
  if (consumer === undefined) return members.pauses.getPausedMs(period);
  return members.getPausedMs(consumer.memberId, period);
}

/** Until a new owner fetches, the messages that waited for the previous owner still wait. */
function findPreviousStart(
  { uncommittedStart, consumer }: PartitionHistory,
  { isAmbiguous }: Deliveries,
): number | undefined {
  if (isAmbiguous || uncommittedStart?.memberId === consumer?.memberId) return undefined;
  return uncommittedStart?.offset;
}

/** A consumer applies `auto.offset.reset` if it has no commit, or if the commit is outside the log. */
function findStart(
  { committed, firstEnd }: PartitionHistory,
  range: PartitionRange,
  start: number | undefined,
): number | undefined {
  if (committed !== undefined && committed >= range.start && committed <= range.end) return committed;
  if (start !== undefined && start <= range.end) return Math.max(start, range.start);
  if (committed !== undefined) return committed < range.start ? range.start : undefined;
  return (firstEnd ?? range.end) <= range.start ? range.start : undefined;
}

function countWaiting(
  { source, history, reportedLag }: PartitionView,
  { end, lastStable }: PartitionRange,
  from: number,
  { position = 0 }: Deliveries,
): MessageCount {
  if (reportedLag !== undefined) return { count: reportedLag, isApproximate: false };
  const stable = source.countMessages(history, from);
  // A `read_uncommitted` consumer also receives the messages of open transactions.
  const unstableCount = Math.max(from, position) > lastStable ? end - Math.max(from, lastStable) : 0;
  return unstableCount === 0
    ? stable
    : { ...stable, count: stable.count + unstableCount, isApproximate: true };
}

function countBlocked(
  { source, history, reportedLag }: PartitionView,
  { end, lastStable }: PartitionRange,
  from: number,
  { position = 0 }: Deliveries,
): MessageCount | undefined {
  const isCountedAsWaiting = reportedLag !== undefined || Math.max(from, position) > lastStable;
  if (isCountedAsWaiting || lastStable >= end) return undefined;
  // The first offset belongs to the open transaction.
  const estimate = end - lastStable - 1;
  return source.countBlocked?.(history, from) ?? { count: estimate, isApproximate: estimate > 0 };
}

function advanceWait(
  { source: { now }, group, history, owner, readers }: PartitionView,
  from: number | undefined,
  waiting: MessageCount | undefined,
  getPausedMs: (since: number) => number,
): void {
  if (history.wait?.from !== from || !waiting?.count) history.wait = undefined;
  if (from === undefined || !waiting?.count) return;
  const next = waiting.first?.offset;
  const receivedAt = findDeliveryTime(readers, next ?? from);
  if (history.wait === undefined && owner === undefined && receivedAt === undefined) return;
  history.wait ??= {
    from,
    since: now,
    initialMembers: group.members,
    ownedMs: 0,
    ownedAt: now,
    pausedMs: 0,
    updatedAt: now,
    restarts: 0,
  };
  const { wait } = history;
  wait.receivedAt ??= receivedAt;
  wait.messageAgeMs = waiting.first && now - waiting.first.timestamp;
  const pausedMs = getPausedMs(wait.updatedAt);
  wait.pausedMs += pausedMs;
  wait.updatedAt = now;
  if (owner !== undefined && wait.ownedAt !== undefined) wait.ownedMs += now - wait.ownedAt - pausedMs;
  wait.ownedAt = owner && now;
}
