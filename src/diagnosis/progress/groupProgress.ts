/** The progress of a consumer group, as JSON data. Every front end formats it, and none judges it again. */
import type { TopicPartition } from '../clusterState.ts';

/** The statuses, from the one that needs the most attention to the one that needs none. */
export const progressStatuses = [
  'retrying',
  'not-committing',
  'stopped',
  'rebalancing',
  'unassigned',
  'waiting-for-transaction',
  'reading',
  'caught-up',
] as const;

export type ProgressStatus = (typeof progressStatuses)[number];

/** A message that a group has received several times. */
export interface Redelivery {
  readonly offset: number;
  readonly count: number;
  /** The time of the latest delivery. */
  readonly at: number;
}

export interface Skip {
  readonly committed: number;
  /** The offset at which the consumer started. */
  readonly offset: number;
  readonly count: number;
  readonly at: number;
}

/**
 * One observation about a group. It names no cause. `describeFact` turns it into a sentence. `at` is in
 * milliseconds since the epoch.
 */
export type ProgressFact =
  | {
      readonly type: 'received';
      readonly offset: number;
      readonly at: number;
      readonly hasCommitted: boolean;
    }
  /** The message has been waiting since `at`, and the consumer has not fetched it. */
  | { readonly type: 'notReceived'; readonly offset: number; readonly at: number }
  /**
   * The message has been waiting since `at` or longer. It is unknown whether the consumer has received it.
   */
  | { readonly type: 'notCommitted'; readonly offset: number; readonly at: number }
  | ({ readonly type: 'redelivered' | 'redeliveredAndCommitted' } & Redelivery)
  | { readonly type: 'transaction'; readonly transactionalId: string | undefined; readonly at: number }
  /** A consumer without a commit has started after `count` messages. */
  | { readonly type: 'startedLate'; readonly offset: number; readonly count: number }
  /** A consumer has started after the commit, so the group has never received `count` messages. */
  | ({ readonly type: 'skippedAhead' } & Skip)
  | { readonly type: 'beyondEnd'; readonly committed: number; readonly end: number }
  /** Consumers of several groups have this client ID, and their fetches cannot be distinguished. */
  | { readonly type: 'sharedClientId'; readonly clientId: string }
  /** The consumer has closed its connections without leaving. `at` is its last heartbeat. */
  | { readonly type: 'disconnected'; readonly at: number }
  /** `at` is the departure of the last member, if it was observed. */
  | { readonly type: 'noMembers'; readonly at: number | undefined }
  /** `member` names a member for which the rebalance waits. */
  | {
      readonly type: 'rebalancing';
      readonly at: number;
      readonly member?: string | undefined;
      readonly isDisconnected?: boolean;
    }
  | { readonly type: 'noPartitions'; readonly topics: readonly string[] }
  | { readonly type: 'idleMembers'; readonly count: number; readonly memberCount: number }
  | { readonly type: PlainFactType };

/**
 * `notConnected`: the owner was restored from a stored cluster, and has sent no request since.
 * `unknownStart`: the group has no commit, and the cluster does not report fetches.
 */
export type PlainFactType =
  | 'noOwner'
  | 'notConnected'
  | 'noLeader'
  | 'notFetching'
  | 'unknownStart'
  | 'severalCommitters';

/** The progress in one partition, in one topic, or in all topics of a group. */
export interface Progress {
  readonly status: ProgressStatus;
  /** True if the group is known to be fine. Only then does a view show a check mark. */
  readonly isFine: boolean;
  /**
   * The number of messages that the group has yet to commit. Transaction markers, aborted messages and
   * compacted offsets do not count. Without a commit, it counts from where the consumer started. Undefined if
   * it is unknown.
   */
  readonly waiting: number | undefined;
  /** True if `waiting` includes offsets that were not read, or omits partitions. */
  readonly isApproximate: boolean;
  /** The age of the oldest waiting message, according to its timestamp. */
  readonly oldestAgeMs: number | undefined;
  readonly fact: ProgressFact | undefined;
}

export interface PartitionProgress extends Progress, TopicPartition {
  /** The offset after the messages that the consumer has fetched. Only an Eddy cluster reports it. */
  readonly position: number | undefined;
  /** The offset of the oldest waiting message, if it is known. */
  readonly next: number | undefined;
  /** The offset from which `waiting` counts: the commit, or the start of a consumer without one. */
  readonly from: number | undefined;
  /** True if a member of the group has the partition. */
  readonly isOwned: boolean;
  /** The latest messages that the group has received several times, oldest first. */
  readonly redeliveries: readonly Redelivery[];
}

export interface GroupProgress extends Progress {
  readonly groupId: string;
  /** The partition that `fact` describes. Undefined if it describes the whole group. */
  readonly subject: TopicPartition | undefined;
  readonly partitions: readonly PartitionProgress[];
}

/** Returns the progress of some of a group's partitions, such as those of one topic. */
export function summarizeProgress(
  partitions: readonly PartitionProgress[],
): Omit<GroupProgress, 'groupId' | 'partitions'> {
  const counts = partitions.flatMap(({ waiting }) => waiting ?? []);
  const total = counts.reduce((sum, count) => sum + count, 0);
  // A partial sum is a useful lower bound, unless it is 0.
  const isKnown = total > 0 || (counts.length > 0 && counts.length === partitions.length);
  const ages = partitions.flatMap(({ oldestAgeMs }) => oldestAgeMs ?? []);
  // The offsets of a former subscription do not matter while nothing waits there.
  const relevant = partitions.filter(({ status, waiting }) => status !== 'unassigned' || waiting !== 0);
  const sorted = (relevant.length > 0 ? relevant : partitions).toSorted(compareProgress);
  const [worst] = sorted;
  const noted = worst?.status === 'reading' ? findNotedPartition(sorted) : worst;
  const isAboutGroup = noted?.fact === undefined || groupFactTypes.has(noted.fact.type);
  return {
    status: worst?.status ?? 'unassigned',
    isFine: relevant.length > 0 && relevant.every(({ isFine }) => isFine),
    waiting: isKnown ? total : undefined,
    isApproximate: counts.length < partitions.length || partitions.some(({ isApproximate }) => isApproximate),
    oldestAgeMs: ages.length === 0 ? undefined : ages.reduce((oldest, age) => Math.max(oldest, age)),
    fact: noted?.fact,
    subject: isAboutGroup ? undefined : { topic: noted.topic, partition: noted.partition },
  };
}

/** Normal reading in one partition must not hide a retry or a skip in a partition that has caught up. */
function findNotedPartition(sorted: readonly PartitionProgress[]): PartitionProgress | undefined {
  const noted = sorted.filter(({ fact }) => fact !== undefined);
  const unusual = noted.find(({ isFine, fact }) => !isFine && fact?.type !== 'received');
  return unusual ?? noted[0];
}

/** Sorts the progress that needs the most attention first. */
export function compareProgress(a: Progress, b: Progress): number {
  return (
    progressStatuses.indexOf(a.status) - progressStatuses.indexOf(b.status) ||
    Number(a.isFine) - Number(b.isFine) ||
    Number(a.fact === undefined) - Number(b.fact === undefined) ||
    // A consumer that is stuck in one partition stops fetching the others.
    Number(a.fact?.type === 'notReceived') - Number(b.fact?.type === 'notReceived') ||
    (b.waiting ?? 0) - (a.waiting ?? 0)
  );
}

const groupFactTypes: ReadonlySet<ProgressFact['type']> = new Set([
  'noMembers',
  'rebalancing',
  'noPartitions',
  'disconnected',
  'notConnected',
  'sharedClientId',
]);
