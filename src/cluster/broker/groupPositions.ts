/**
 * Finds the messages that running groups still need, so that a limit does not delete them. A group needs a
 * partition from its committed offset, or from its fetch offset if it has no commit there. It needs no
 * message beyond the topic's retention.
 */
import { addTo } from '../../base/collections/multimap.ts';
import type { Broker } from './broker.ts';
import type { FormerConsumer } from './clusterOptions.ts';
import type { FetchPosition } from './fetch/consumerFetches.ts';
import { offsetsTopicName } from './group/coordinatorPartition.ts';
import type { GroupSnapshot } from './group/groupSnapshot.ts';
import { countExpiredSegments } from './log/retention.ts';
import type { Partition } from './replica/partition.ts';
import type { MeasuredTopic } from './storedTopics.ts';

export interface GroupPosition {
  /** Undefined while a coordinator is unavailable. Any group may then need any message. */
  readonly groupId: string | undefined;
  readonly offset: number;
  readonly isCommitted: boolean;
  /** All groups that have yet to commit a message of the partition. */
  readonly laggingGroupIds: ReadonlySet<string | undefined>;
}

/** The position of the slowest running group, by the leader of each partition that such a group reads. */
export type GroupPositions = ReadonlyMap<Partition, GroupPosition>;

export interface LaggingGroup {
  /** Undefined while a coordinator is unavailable. */
  readonly groupId: string | undefined;
  readonly topic: string;
}

/** A group with members, or with running consumers whose membership has ended. */
interface RunningGroup extends GroupSnapshot {
  readonly formerConsumers: readonly FormerConsumer[];
}

/** A running group that reads a partition. */
interface Reader {
  readonly group: RunningGroup;
  readonly committedOffset: number | undefined;
  /** The client ID of the partition's owner. */
  clientId: string | undefined;
}

export function findGroupPositions(
  brokers: readonly Broker[],
  topics: readonly MeasuredTopic[],
  formerConsumers: readonly FormerConsumer[],
  now: number,
): GroupPositions {
  const groups = listGroups(brokers, topics);
  const positions = findSlowestGroups(
    brokers,
    topics,
    groups && selectRunningGroups(groups, formerConsumers),
  );
  for (const [leader, position] of positions)
    positions.set(leader, {
      ...position,
      offset: Math.max(position.offset, findRetainedOffset(leader, now)),
    });
  return positions;
}

/** Returns the running group that is furthest behind in a partition of the topic. */
export function findLaggingGroup(topic: MeasuredTopic, positions: GroupPositions): LaggingGroup | undefined {
  let laggingGroup: LaggingGroup | undefined;
  let maxLag = 0;
  for (const leader of topic.leaders) {
    const position = positions.get(leader);
    if (position === undefined || leader.highWatermark - position.offset <= maxLag) continue;
    maxLag = leader.highWatermark - position.offset;
    laggingGroup = { groupId: position.groupId, topic: topic.name };
  }
  return laggingGroup;
}

/** Retention runs only every five minutes, and a producer can fill the cluster in less time. */
function findRetainedOffset({ log, highWatermark }: Partition, now: number): number {
  const expiredCount = countExpiredSegments(log.segments, log.configs, now, highWatermark);
  return log.segments[expiredCount - 1]?.nextOffset ?? 0;
}

function findSlowestGroups(
  brokers: readonly Broker[],
  topics: readonly MeasuredTopic[],
  groups: readonly RunningGroup[] | undefined,
): Map<Partition, GroupPosition> {
  const positions = new Map<Partition, GroupPosition>();
  if (groups === undefined) {
    for (const leader of topics.flatMap(({ leaders }) => leaders))
      positions.set(leader, {
        groupId: undefined,
        offset: 0,
        isCommitted: false,
        laggingGroupIds: new Set(),
      });
    return positions;
  }
  if (groups.length === 0) return positions;
  const fetches = indexFetches(brokers);
  for (const [leader, readers] of findReaders(groups, topics, fetches)) {
    const broker = brokers.find(({ nodeId }) => nodeId === leader.leader);
    const laggingGroupIds = new Set<string>();
    for (const reader of readers) {
      const { groupId, kind } = reader.group;
      const offset =
        kind === 'share'
          ? (broker?.shareGroups.partitions.find(groupId, leader.topic.id, leader.index)?.startOffset ?? 0)
          : (reader.committedOffset ?? findFetchOffset(reader, readers, fetches.get(leader) ?? []));
      if (offset < leader.highWatermark) laggingGroupIds.add(groupId);
      if (offset < (positions.get(leader)?.offset ?? Number.POSITIVE_INFINITY))
        positions.set(leader, {
          groupId,
          offset: Math.min(offset, leader.highWatermark),
          isCommitted: reader.committedOffset !== undefined,
          laggingGroupIds,
        });
    }
  }
  return positions;
}

/** Returns undefined while a coordinator that may have groups is down or loading. */
function listGroups(
  brokers: readonly Broker[],
  topics: readonly MeasuredTopic[],
): readonly GroupSnapshot[] | undefined {
  const offsetsTopic = topics.find(({ name }) => name === offsetsTopicName);
  if (offsetsTopic === undefined) return [];
  if (offsetsTopic.hasOfflineRecords) return undefined;
  const groups: GroupSnapshot[] = [];
  for (const { leader, index } of offsetsTopic.leaders) {
    const shard = brokers.find(({ nodeId }) => nodeId === leader)?.groups.findByPartition(index).shard;
    if (shard === undefined) return undefined;
    for (const group of shard.snapshotGroups()) groups.push(group);
  }
  return groups;
}

function selectRunningGroups(
  groups: readonly GroupSnapshot[],
  formerConsumers: readonly FormerConsumer[],
): readonly RunningGroup[] {
  const consumersByGroup = new Map<string, FormerConsumer[]>();
  for (const consumer of formerConsumers) addTo(consumersByGroup, consumer.groupId, consumer);
  const running: RunningGroup[] = [];
  for (const group of groups) {
    const consumers = consumersByGroup.get(group.groupId) ?? [];
    consumersByGroup.delete(group.groupId);
    if (group.members.length > 0 || consumers.length > 0)
      running.push({ ...group, formerConsumers: consumers });
  }
  // A coordinator deletes an empty group that has never committed.
  for (const [groupId, consumers] of consumersByGroup)
    running.push({
      groupId,
      kind: 'classic',
      state: 'Empty',
      members: [],
      offsets: [],
      formerConsumers: consumers,
    });
  return running;
}

function findReaders(
  groups: readonly RunningGroup[],
  topics: readonly MeasuredTopic[],
  fetches: ReadonlyMap<Partition, readonly FetchPosition[]>,
): ReadonlyMap<Partition, readonly Reader[]> {
  const leadersByTopic = new Map(
    topics.map(({ name, leaders }) => [name, new Map(leaders.map((leader) => [leader.index, leader]))]),
  );
  const readersByLeader = new Map<Partition, Reader[]>();
  for (const group of groups) {
    const commitsByTopic = new Map<string, GroupSnapshot['offsets'][number][]>();
    for (const commit of group.offsets) addTo(commitsByTopic, commit.topic, commit);
    const readers = new Map<Partition | undefined, Reader>();
    const formerIds = new Set(group.formerConsumers.map(({ clientId }) => clientId));
    for (const topic of listTopics(group)) {
      const leaders = leadersByTopic.get(topic) ?? new Map<number, Partition>();
      const commits = indexUsableCommits(commitsByTopic.get(topic) ?? [], leaders);
      for (const leader of leaders.values()) {
        const formerOwner =
          formerIds.size > 0
            ? fetches.get(leader)?.find(({ clientId }) => formerIds.has(clientId))
            : undefined;
        const reader = { group, committedOffset: commits.get(leader.index), clientId: formerOwner?.clientId };
        readers.set(leader, reader);
        addTo(readersByLeader, leader, reader);
      }
    }
    for (const { clientId, assignment } of group.members) {
      for (const { topic, partition } of assignment) {
        const reader = readers.get(leadersByTopic.get(topic)?.get(partition));
        if (reader !== undefined) reader.clientId = clientId;
      }
    }
  }
  return readersByLeader;
}

/** Returns the offsets by partition, except for deleted ones, at which a consumer cannot continue. */
function indexUsableCommits(
  commits: GroupSnapshot['offsets'],
  leaders: ReadonlyMap<number, Partition>,
): ReadonlyMap<number, number> {
  const offsets = new Map<number, number>();
  for (const { partition, offset } of commits)
    if (offset >= (leaders.get(partition)?.log.logStartOffset ?? 0)) offsets.set(partition, offset);
  return offsets;
}

function listTopics({ members, offsets, state, formerConsumers }: RunningGroup): ReadonlySet<string> {
  const names = new Set(members.flatMap(({ subscription }) => subscription));
  for (const { topic } of members.flatMap(({ assignment }) => assignment)) names.add(topic);
  for (const topic of formerConsumers.flatMap(({ topics }) => topics)) names.add(topic);
  // The topics of a pattern are only in the assignments, which are incomplete during a rebalance.
  if (state !== 'Stable' && members.length > 0) for (const { topic } of offsets) names.add(topic);
  return names;
}

/** Returns the positions of the consumers by replica, starting with the most recent fetch. */
function indexFetches(brokers: readonly Broker[]): ReadonlyMap<Partition, readonly FetchPosition[]> {
  const fetches = new Map<Partition, FetchPosition[]>();
  for (const { consumerFetches, replicas } of brokers) {
    const positions = consumerFetches.listPositions();
    for (const position of positions.sort((left, right) => right.fetchedAtMs - left.fetchedAtMs)) {
      const replica = replicas.find(position.topicId, position.partition);
      if (replica !== undefined) addTo(fetches, replica, position);
    }
  }
  return fetches;
}

/**
 * A fetch names no group, and unrelated consumers can share a client ID, so the slowest connection counts.
 * Previous owners do not count. They have not fetched since the last rebalance, and a successor has.
 */
function findFetchOffset(
  { clientId, group: { state, stableSinceMs = Number.NEGATIVE_INFINITY } }: Reader,
  readers: readonly Reader[],
  fetches: readonly FetchPosition[],
): number {
  const ownerCount = readers.filter((reader) => reader.clientId === clientId).length;
  let candidates = fetches.filter((fetch) => fetch.clientId === clientId);
  if (candidates.length < ownerCount) return 0;
  if (ownerCount === 1 && state === 'Stable')
    candidates = candidates.filter(({ fetchedAtMs }, index) => index === 0 || fetchedAtMs > stableSinceMs);
  return Math.min(...candidates.map(({ offset }) => offset));
}
