/**
 * Finds the messages that running groups still need, so that a limit does not delete them. A group needs a
 * partition from its committed offset, or from its fetch offset if it has no commit in the topic. It needs no
 * message beyond the topic's retention.
 */
import { addTo } from '../../base/multimap.ts';
import type { Broker } from './broker.ts';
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
}

/** The position of the slowest running group, by the partition's leader. */
export type GroupPositions = ReadonlyMap<Partition, GroupPosition>;

/** A running group that reads a partition. */
interface Reader {
  readonly group: GroupSnapshot;
  /** Undefined if the group has no commit in the topic, and 0 if it has none in this partition. */
  committedOffset?: number;
  /** The client ID of the member that owns the partition. */
  clientId?: string;
}

export function findGroupPositions(
  brokers: readonly Broker[],
  topics: readonly MeasuredTopic[],
  now: number,
): GroupPositions {
  const positions = findSlowestGroups(brokers, topics);
  for (const [leader, { groupId, offset }] of positions)
    positions.set(leader, { groupId, offset: Math.max(offset, findRetainedOffset(leader, now)) });
  return positions;
}

/** Retention runs only every five minutes, and a producer can fill the cluster in less time. */
function findRetainedOffset({ log, highWatermark }: Partition, now: number): number {
  const expiredCount = countExpiredSegments(log.segments, log.configs, now, highWatermark);
  return log.segments[expiredCount - 1]?.nextOffset ?? 0;
}

function findSlowestGroups(
  brokers: readonly Broker[],
  topics: readonly MeasuredTopic[],
): Map<Partition, GroupPosition> {
  const positions = new Map<Partition, GroupPosition>();
  const groups = listRunningGroups(brokers, topics);
  if (groups === undefined) {
    for (const leader of topics.flatMap(({ leaders }) => leaders))
      positions.set(leader, { groupId: undefined, offset: 0 });
    return positions;
  }
  if (groups.length === 0) return positions;
  const fetches = indexFetches(brokers);
  for (const [leader, readers] of findReaders(groups, topics)) {
    const broker = brokers.find(({ nodeId }) => nodeId === leader.leader);
    for (const reader of readers) {
      const { groupId, kind } = reader.group;
      const offset =
        kind === 'share'
          ? (broker?.shareGroups.partitions.find(groupId, leader.topic.id, leader.index)?.startOffset ?? 0)
          : (reader.committedOffset ?? findFetchOffset(reader, readers, fetches.get(leader) ?? []));
      if (offset < (positions.get(leader)?.offset ?? leader.highWatermark))
        positions.set(leader, { groupId, offset });
    }
  }
  return positions;
}

/** Returns undefined while a coordinator that may have groups is down or loading. */
function listRunningGroups(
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
    for (const group of shard.snapshotGroups()) if (group.members.length > 0) groups.push(group);
  }
  return groups;
}

function findReaders(
  groups: readonly GroupSnapshot[],
  topics: readonly MeasuredTopic[],
): ReadonlyMap<Partition, readonly Reader[]> {
  const leadersByTopic = new Map(
    topics.map(({ name, leaders }) => [name, new Map(leaders.map((leader) => [leader.index, leader]))]),
  );
  const readersByLeader = new Map<Partition, Reader[]>();
  for (const group of groups) {
    const commitsByTopic = new Map<string, GroupSnapshot['offsets'][number][]>();
    for (const commit of group.offsets) addTo(commitsByTopic, commit.topic, commit);
    const readers = new Map<Partition | undefined, Reader>();
    for (const topic of listTopics(group)) {
      const leaders = leadersByTopic.get(topic) ?? new Map<number, Partition>();
      const commits = indexUsableCommits(commitsByTopic.get(topic) ?? [], leaders);
      for (const leader of leaders.values()) {
        const reader: Reader = { group };
        if (commits.size > 0) reader.committedOffset = commits.get(leader.index) ?? 0;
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

function listTopics({ members, offsets, state }: GroupSnapshot): ReadonlySet<string> {
  const names = new Set(members.flatMap(({ subscription }) => subscription));
  for (const { topic } of members.flatMap(({ assignment }) => assignment)) names.add(topic);
  // The topics of a pattern are only in the assignments, which are incomplete during a rebalance.
  if (state !== 'Stable') for (const { topic } of offsets) names.add(topic);
  return names;
}

/** Returns the positions of the consumers by replica, starting with the most recent fetch. */
function indexFetches(brokers: readonly Broker[]): ReadonlyMap<Partition, readonly FetchPosition[]> {
  const fetches = new Map<Partition, FetchPosition[]>();
  for (const { consumerFetches, image, replicas } of brokers) {
    const positions = [...consumerFetches.listPositions(image)];
    for (const position of positions.sort((left, right) => right.fetchedAtMs - left.fetchedAtMs)) {
      const replica = replicas.find(position.topicId, position.partition);
      if (replica !== undefined) addTo(fetches, replica, position);
    }
  }
  return fetches;
}

/**
 * A fetch names no group, and several groups can use one client ID. If n owners share the ID, the n most
 * recent connections are theirs, and the slowest one counts. Older ones belong to previous owners.
 */
function findFetchOffset(
  { clientId }: Reader,
  readers: readonly Reader[],
  fetches: readonly FetchPosition[],
): number {
  const ownerCount = readers.filter((reader) => reader.clientId === clientId).length;
  const recent = fetches.filter((fetch) => fetch.clientId === clientId).slice(0, ownerCount);
  return recent.length < ownerCount ? 0 : Math.min(...recent.map(({ offset }) => offset));
}
