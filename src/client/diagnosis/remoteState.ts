/** Loads the state that diagnosis rules read, with Kafka's own requests. */

import type { ListCompleteness } from '../../base/kafka/completeness.ts';
import { getClientFamily } from '../../cluster/diagnosis/clientFamily.ts';
import {
  type ClusterState,
  formatPartition,
  type GroupState,
  isApplicationGroup,
  type PartitionRange,
  type ProgressSource,
  type TopicState,
  type TransactionState,
} from '../../cluster/diagnosis/clusterState.ts';
import type { AdminService, OpenTransaction } from '../adminService.ts';
import { assessLists } from '../assessLists.ts';
import type { ClusterService } from '../clusterService.ts';
import { inForeground, isInBackground } from '../connection/inBackground.ts';
import { unlessForbidden } from '../errors.ts';
import type { GroupDetail, PartitionOffsets, TopicInfo } from '../model.ts';

export interface RemoteState extends Omit<ClusterState, 'now' | 'readMessages'> {
  readonly omittedTopicCount: number;
  /** Omitted for the data of a view, which reports its own lists. */
  readonly completeness?: ListCompleteness;
  /** Includes the omitted topics, but not Kafka's internal ones. */
  readonly allTopics: readonly TopicInfo[];
  /** The groups that could be described. */
  readonly details: readonly GroupDetail[];
}

/** Limits the offsets that one read requests. */
const maxPartitions = 2_000;
/** A busy cluster has many younger transactions, and no rule reports them. */
const minTransactionAgeMs = 5_000;

/**
 * @param getPreviousRange returns the ranges of the previous read
 * @throws {KafkaError} if the cluster does not respond
 */
export async function loadRemoteState(
  service: ClusterService,
  getPreviousRange?: ClusterState['getRange'],
): Promise<RemoteState> {
  const [cluster, allDetails = []] = await Promise.all([
    service.metadata(),
    unlessForbidden(service.describeGroups()),
  ]);
  const details = allDetails.filter(({ failure }) => failure === undefined);
  const groups = details.map(toGroupState).filter(isApplicationGroup);
  const userTopics = cluster.topics.filter(({ internal }) => !internal);
  const topics = selectTopics(userTopics, groups);
  const names = new Set(topics.map(({ name }) => name));
  const offsets = await service.offsets([...names]);
  const ranges = await loadRanges(service, offsets);
  const staysBlocked = offsets.some((partition) => {
    const range = ranges.get(formatPartition(partition));
    if (range === undefined || range.lastStable === range.end) return false;
    return range.lastStable === getPreviousRange?.(partition)?.lastStable;
  });
  // Kafka logs each hidden transaction, so a poll lists them only to explain a blocked partition.
  const needsTransactions = staysBlocked || !isInBackground();
  const openTransactions = needsTransactions ? await inForeground(() => loadTransactions(service)) : [];
  return {
    details,
    completeness: assessLists(cluster, service, allDetails),
    allTopics: userTopics,
    groups,
    topics: topics.map(toTopicState),
    openTransactions,
    getRange: (partition) => ranges.get(formatPartition(partition)),
    omittedTopicCount: userTopics.length - topics.length,
  };
}

/** Prefers the topics that have consumers. The order is stable, because rules compare consecutive reads. */
function selectTopics(topics: readonly TopicInfo[], groups: readonly GroupState[]): readonly TopicInfo[] {
  const consumed = new Set(
    groups
      .flatMap(({ members }) => members)
      .flatMap(({ subscription, assignment }) => [...subscription, ...assignment.map(({ topic }) => topic)]),
  );
  const ranked = topics.toSorted(
    (a, b) => Number(consumed.has(b.name)) - Number(consumed.has(a.name)) || (a.name < b.name ? -1 : 1),
  );
  let remaining = maxPartitions;
  return ranked.filter(({ partitions }) => {
    if (partitions.length > remaining) return false;
    remaining -= partitions.length;
    return true;
  });
}

/**
 * Adds the last stable offsets. They are read after the high watermarks, because a message that arrives
 * between the requests would otherwise look like an open transaction.
 */
export async function loadRanges(
  service: Pick<ClusterService, 'offsets'>,
  all: readonly PartitionOffsets[],
): Promise<ReadonlyMap<string, PartitionRange>> {
  const topics = all.map(({ topic }) => topic);
  return toRanges(all, await loadStableOffsets(service, topics));
}

/**
 * Returns the ranges of the groups' partitions, and of the other partitions of their topics.
 * To save a request, the latter end at their last stable offset.
 */
export async function loadGroupRanges(
  service: Pick<ClusterService, 'offsets'>,
  groups: readonly GroupDetail[],
): Promise<Pick<ProgressSource, 'getRange' | 'countPartitions'> & { readonly isBlocked: boolean }> {
  const partitions = groups.flatMap((group) => group.partitions);
  const known = listGroupOffsets(groups);
  const stable = await loadStableOffsets(service, [
    ...known.map(({ topic }) => topic),
    ...groups.flatMap(listUnassignedTopics),
  ]);
  const described = new Set(partitions.map(formatPartition));
  const others = stable.filter((partition) => !described.has(formatPartition(partition)));
  const ranges = toRanges([...known, ...others], stable);
  const counts = new Map<string, number>();
  for (const { topic, partition } of stable)
    counts.set(topic, Math.max(counts.get(topic) ?? 0, partition + 1));
  return {
    isBlocked: [...ranges.values()].some(({ end, lastStable }) => lastStable < end),
    getRange: (partition) => ranges.get(formatPartition(partition)),
    countPartitions: (topic) => counts.get(topic) ?? 0,
  };
}

/** Returns the start and end offsets that were read with the groups. */
export function listGroupOffsets(groups: readonly GroupDetail[]): readonly PartitionOffsets[] {
  return groups
    .flatMap((group) => group.partitions)
    .flatMap(({ topic, partition, start, end }) =>
      start === undefined || end === undefined ? [] : { topic, partition, low: start, high: end },
    );
}

/** Groups are read at different times. The highest end is the latest, so no commit is beyond it. */
export function indexLatestOffsets(
  offsets: readonly PartitionOffsets[],
): ReadonlyMap<string, PartitionOffsets> {
  return new Map(offsets.toSorted((a, b) => a.high - b.high).map((item) => [formatPartition(item), item]));
}

function listUnassignedTopics({ members }: GroupDetail): readonly string[] {
  const assigned = new Set(
    members.flatMap(({ assignment }) => flattenPartitions(assignment)).map(({ topic }) => topic),
  );
  return members
    .flatMap(({ subscribedTopics = [] }) => subscribedTopics)
    .filter((topic) => !assigned.has(topic));
}

async function loadStableOffsets(
  service: Pick<ClusterService, 'offsets'>,
  topics: readonly string[],
): Promise<readonly PartitionOffsets[]> {
  if (topics.length === 0) return [];
  return await service.offsets([...new Set(topics)], { isolation: 'read_committed' });
}

function toRanges(
  all: readonly PartitionOffsets[],
  stable: readonly PartitionOffsets[],
): ReadonlyMap<string, PartitionRange> {
  const stableEnds = new Map(stable.map((range) => [formatPartition(range), range.high]));
  const ranges = new Map<string, PartitionRange>();
  for (const range of all) {
    const key = formatPartition(range);
    const lastStable = stableEnds.get(key);
    if (lastStable !== undefined)
      ranges.set(key, { start: range.low, end: range.high, lastStable: Math.min(lastStable, range.high) });
  }
  return ranges;
}

/** Returns no transactions if the cluster or the user cannot list them. */
export async function loadTransactions({
  admin,
}: {
  readonly admin: Pick<AdminService, 'describeOpenTransactions'>;
}): Promise<readonly TransactionState[]> {
  const transactions = await unlessForbidden(admin.describeOpenTransactions(minTransactionAgeMs));
  return transactions?.map(toTransactionState) ?? [];
}

export function toTopicState({ name, id, partitions }: TopicInfo): TopicState {
  return { name, id, partitionCount: partitions.length };
}

export function toGroupState({
  groupId,
  type = 'classic',
  protocolType,
  state,
  members,
  partitions,
}: GroupDetail): GroupState {
  return {
    groupId,
    kind: type,
    protocolType,
    state,
    members: members.map(({ memberId, clientId, subscribedTopics = [], subscribedPattern, assignment }) => ({
      memberId,
      clientId,
      family: getClientFamily(clientId),
      subscription: subscribedTopics,
      hasPattern: subscribedPattern !== undefined,
      assignment: flattenPartitions(assignment),
    })),
    offsets: partitions.flatMap(({ topic, partition, committed, startOffset, lag }) => {
      if (startOffset !== undefined) return { topic, partition, offset: startOffset, lag };
      return committed === undefined ? [] : { topic, partition, offset: committed };
    }),
  };
}

export function toTransactionState({
  transactionalId,
  startedAt,
  topics,
}: OpenTransaction): TransactionState {
  return { transactionalId, startedAt, partitions: flattenPartitions(topics) };
}

function flattenPartitions(topics: OpenTransaction['topics']): TransactionState['partitions'] {
  return topics.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
}
