/** Ranks the progress of partitions, and combines it into the progress of a topic or a group. */
import {
  countSkipped,
  type GroupProgress,
  isAbruptDeparture,
  isUnintendedSkip,
  isUnsubscribed,
  listSkipping,
  namesMessage,
  type PartitionProgress,
  type Progress,
  type ProgressFact,
  progressStatuses,
} from './groupProgress.ts';
import { sumPaces } from './pace.ts';

/**
 * Returns the progress of some of a group's partitions, such as those of one topic. Old offsets count only if
 * there are no other partitions.
 */
export function summarizeProgress(
  all: readonly PartitionProgress[],
): Omit<GroupProgress, 'groupId' | 'partitions'> {
  const current = all.filter((partition) => !isUnsubscribed(partition));
  const partitions = current.length > 0 ? current : all;
  const counts = partitions.map(({ waiting }) => waiting).filter((count) => count !== undefined);
  const total = counts.reduce((sum, count) => sum + count, 0);
  // A partial sum is a useful lower bound, unless it is 0.
  const isKnown = total > 0 || (counts.length > 0 && counts.length === partitions.length);
  const ages = partitions.map(({ oldestAgeMs }) => oldestAgeMs).filter((age) => age !== undefined);
  // A partition without an owner does not matter while nothing waits there.
  const relevant = partitions.filter(({ status, waiting }) => status !== 'unassigned' || waiting !== 0);
  const sorted = (relevant.length > 0 ? relevant : partitions).toSorted(compareProgress);
  const [worst] = sorted;
  const noted = worst?.status === 'reading' ? findNotedPartition(sorted) : worst;
  const isAboutGroup = noted?.fact === undefined || isGroupFact(noted.fact);
  return {
    status: worst?.status ?? 'unassigned',
    isFine: relevant.length > 0 && relevant.every(({ isFine }) => isFine),
    hasNoMessages: sorted.every(({ hasNoMessages }) => hasNoMessages) ? worst?.hasNoMessages : undefined,
    waiting: isKnown ? total : undefined,
    isApproximate: counts.length < partitions.length || partitions.some(({ isApproximate }) => isApproximate),
    oldestAgeMs: ages.length === 0 ? undefined : ages.reduce((oldest, age) => Math.max(oldest, age)),
    fact: noted && addOtherPartitions(noted, partitions),
    pace: sorted.some(preventsEstimate) ? undefined : sumPaces(partitions),
    subject: isAboutGroup ? undefined : { topic: noted.topic, partition: noted.partition },
  };
}

/** A group does not catch up while a partition is stuck, however small its share of the lag is. */
function preventsEstimate({ status, pace }: PartitionProgress): boolean {
  if (status === 'retrying') return pace === undefined;
  return status !== 'reading' && status !== 'caught-up';
}

function addOtherPartitions(
  { fact }: PartitionProgress,
  partitions: readonly PartitionProgress[],
): ProgressFact | undefined {
  if (fact?.type === 'startedLate' && isUnintendedSkip(fact))
    return { ...fact, count: countSkipped(listSkipping(partitions, fact)) };
  if (fact?.type !== 'redeliveredAndCommitted' || fact.failedBroker !== undefined) return fact;
  const others = partitions.flatMap(({ topic, partition, redeliveries, from = 0, fact: own }) =>
    redeliveries
      .filter(({ offset }) => offset < from && (own !== fact || offset !== fact.offset))
      .map(({ offset, isShared }) => ({ topic, partition, offset, isShared })),
  );
  return others.length === 0 ? fact : { ...fact, others };
}

const ordinaryWaitTypes: ReadonlySet<ProgressFact['type'] | undefined> = new Set([
  'received',
  'backoff',
  'publishing',
  'notReconnected',
]);

/** Normal reading in one partition must not hide a retry or a skip in a partition that has caught up. */
function findNotedPartition(sorted: readonly PartitionProgress[]): PartitionProgress | undefined {
  const noted = sorted.filter(({ fact }) => fact !== undefined);
  const unusual = noted.find(({ isFine, fact }) => !isFine && !ordinaryWaitTypes.has(fact?.type));
  return noted.find(({ fact }) => fact?.type === 'noLeader') ?? unusual ?? noted[0];
}

/** Sorts the progress that needs the most attention first. */
export function compareProgress(a: Progress, b: Progress): number {
  return (
    rankStatus(a) - rankStatus(b) ||
    Number(a.isFine) - Number(b.isFine) ||
    Number(a.fact === undefined) - Number(b.fact === undefined) ||
    rankDeparture(b.fact) - rankDeparture(a.fact) ||
    // A consumer that is stuck in one partition stops fetching the others.
    Number(isNotFetching(a.fact)) - Number(isNotFetching(b.fact)) ||
    getStallAgeMs(b) - getStallAgeMs(a) ||
    (b.waiting ?? 0) - (a.waiting ?? 0)
  );
}

function rankStatus({ status, fact }: Progress): number {
  if (fact?.type === 'lagGrowing') return progressStatuses.indexOf('stopped') - 0.5;
  // A doubt must not hide a known problem.
  if (fact?.type === 'slowOrBlocked' && !fact.isOverdue) return progressStatuses.indexOf('reading') - 0.5;
  return progressStatuses.indexOf(status);
}

/** Until its commit interval is known, a healthy group differs from a stuck one only by newer messages. */
function getStallAgeMs({ status, fact, oldestAgeMs = 0 }: Progress): number {
  // The note must name the message that blocks the group, which is the oldest one.
  if (status === 'retrying') return oldestAgeMs;
  return fact?.type === 'notCommitted' || fact?.type === 'slowOrBlocked' ? oldestAgeMs : 0;
}

/** An abrupt departure ranks highest, especially in the partition whose message the member had received. */
function rankDeparture(fact: ProgressFact | undefined): number {
  if (fact?.type === 'disconnected' && fact.isOrderly) return -1;
  if (fact?.type !== 'departed') return 0;
  return 3 * Number(isAbruptDeparture(fact)) + Number(fact.offset !== undefined) + Number(namesMessage(fact));
}

function isNotFetching(fact: ProgressFact | undefined): boolean {
  return fact?.type === 'notReceived' || fact?.type === 'silent';
}

function isGroupFact(fact: ProgressFact): boolean {
  if (isUnintendedSkip(fact)) return true;
  if (fact.type === 'slowOrBlocked') return !fact.isOnePartition;
  return fact.type === 'departed' ? !namesMessage(fact) : groupFactTypes.has(fact.type);
}

const groupFactTypes: ReadonlySet<ProgressFact['type']> = new Set([
  'noMembers',
  'silent',
  'paused',
  'held',
  'possiblyPaused',
  'rejoinedAfterPause',
  'unsubscribed',
  'rebalancing',
  'noPartitions',
  'disconnected',
  'notConnected',
  'notReconnected',
  'publishing',
  'lagGrowing',
  'sharedClientId',
  'unknownActivity',
]);
