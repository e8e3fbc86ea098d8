/**
 * Lists and describes groups: members, assignments and committed offsets. Each group is described by its
 * coordinator, which is the broker that listed it. The caller provides the end offsets.
 */

import { partitionKey, type TopicPartition } from '../../base/kafka/topicPartition.ts';
import { listGroupsApi } from '../../formats/protocol/messages/listGroups.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import type { GroupDescription } from '../connection/groupTopicMemory.ts';
import { groupByBroker } from '../connection/metadata.ts';
import { type KafkaError, toKafkaError } from '../errors.ts';
import {
  type BrokerInfo,
  type GroupDetail,
  type GroupPartition,
  type GroupSummary,
  type PartitionOffset,
  type PartitionOffsets,
  testGroupMark,
} from '../model.ts';
import { fetchCommittedOffsets } from './committedOffsets.ts';
import {
  type GroupErrorCheck,
  type GroupKind,
  groupDescribers,
  groupKinds,
  parseGroupKind,
} from './groupKinds.ts';
import { describeShareOffsets, type ShareProgress } from './shareOffsets.ts';

/** A described group, before the end offsets are added. */
export type GroupState = Omit<GroupDetail, 'partitions'> & {
  readonly committed: readonly (PartitionOffset & Pick<GroupPartition, 'hasTestMark'>)[];
  /** The progress of a share group. */
  readonly shared?: readonly ShareProgress[];
};

export interface ListedGroup extends GroupSummary {
  readonly coordinator: BrokerInfo;
  readonly type: GroupKind;
  /** An earlier description to reuse. Only the group's offsets are then requested. */
  readonly description?: GroupState | undefined;
}

/** The first ListGroups version that filters by state (KIP-518). */
const minStatesFilterVersion = 4;

/** @throws {KafkaError} only if no broker responds */
export async function listGroups(
  pool: ConnectionPool,
  brokers: readonly BrokerInfo[],
  states: readonly string[] = [],
): Promise<{ readonly groups: readonly ListedGroup[]; readonly isPartial: boolean }> {
  const settled = await Promise.allSettled(brokers.map((broker) => listGroupsOnBroker(pool, broker, states)));
  const lists = settled.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failure = settled.find((result) => result.status === 'rejected');
  if (lists.length === 0 && failure !== undefined) {
    throw failure.reason;
  }
  // A former coordinator lists its groups until it has received the new metadata.
  const groupsById = new Map(lists.flat().map((group) => [group.groupId, group]));
  const groups = [...groupsById.values()].sort((a, b) => (a.groupId < b.groupId ? -1 : 1));
  return { groups, isPartial: failure !== undefined };
}

/**
 * If a group cannot be described, its result has only the fields from ListGroups and a `failure`. Deleted
 * groups are omitted.
 */
export async function describeListedGroups(
  pool: ConnectionPool,
  listed: readonly ListedGroup[],
): Promise<readonly GroupState[]> {
  const byCoordinator = groupByBroker(listed, ({ coordinator }) => coordinator);
  const described = byCoordinator.map(async ({ broker, items: groups }) => {
    const { id } = broker;
    const failures = new Map<string, KafkaError>();
    const onError = (error: KafkaError, groupId: string) => void failures.set(groupId, error);
    const states = await describeAtCoordinator(pool, broker, id, groups, onError).catch((error: unknown) => {
      for (const { groupId } of groups) onError(toKafkaError(error), groupId);
      return [];
    });
    for (const { groupId } of states) failures.delete(groupId);
    return [...states, ...groups.flatMap((group) => toFailedGroup(group, failures.get(group.groupId)))];
  });
  return (await Promise.all(described)).flat();
}

function toFailedGroup(
  { groupId, state, protocolType, type, coordinator }: ListedGroup,
  error: KafkaError | undefined,
): readonly GroupState[] {
  if (error === undefined) return [];
  const { name, message, retriable } = error;
  const listedFields = { groupId, state, protocolType, type, coordinator: coordinator.id, protocol: '' };
  return [{ ...listedFields, members: [], committed: [], failure: { name, message, retriable } }];
}

/**
 * Describes groups on their coordinator. Groups with an error are omitted and passed to `onError`. Deleted
 * groups are omitted without an error.
 */
export async function describeAtCoordinator(
  pool: ConnectionPool,
  broker: BrokerAddress,
  coordinator: number,
  groups: readonly Pick<ListedGroup, 'groupId' | 'type' | 'description'>[],
  onError: (error: KafkaError, groupId: string) => void,
): Promise<readonly GroupState[]> {
  const isDescribed: GroupErrorCheck = ({ errorCode, groupId: group }) => {
    const error = pool.error(errorCode, undefined, { operation: 'Describe', group });
    if (error !== undefined && error.name !== 'GROUP_ID_NOT_FOUND') onError(error, group);
    return error === undefined;
  };
  const groupIdsOfKind = (...kinds: readonly GroupKind[]): readonly string[] =>
    groups.filter(({ type }) => kinds.includes(type)).map(({ groupId }) => groupId);
  // An error in the offsets of a share group is ignored, so only its description reveals a failure.
  const reused = groups.flatMap(({ type, description }) => (type === 'share' ? [] : (description ?? [])));
  const reusedIds = new Set(reused.map(({ groupId }) => groupId));
  const described = groupKinds.map(async (kind) => {
    const groupIds = groupIdsOfKind(kind).filter((groupId) => !reusedIds.has(groupId));
    if (groupIds.length === 0) return [];
    // A broker may list groups of a type that it cannot describe. The error is caught, so that groups of
    // other types are still described.
    return await groupDescribers[kind]({ pool, broker, coordinator, groupIds, isDescribed }).catch(
      (error: unknown) => {
        for (const groupId of groupIds) onError(toKafkaError(error), groupId);
        return [];
      },
    );
  });
  const [descriptions, committed, shared] = await Promise.all([
    Promise.all(described),
    fetchCommitted(pool, broker, groupIdsOfKind('classic', 'consumer', 'streams'), isDescribed),
    // Early broker versions support share groups, but cannot describe the offsets of these groups.
    describeShareOffsets(pool, broker, groupIdsOfKind('share'), isDescribed).catch(
      () => new Map<string, never>(),
    ),
  ]);
  const states = [...descriptions.flat(), ...reused.filter(({ groupId }) => committed.has(groupId))];
  const refetched = await followAssignments(pool, broker, states, isDescribed);
  return states.map((group) => ({
    ...group,
    committed: refetched.get(group.groupId) ?? committed.get(group.groupId) ?? [],
    ...(group.type === 'share' ? { shared: shared.get(group.groupId) ?? [] } : {}),
  }));
}

/** Returns the partitions that are assigned in a group or have a committed offset. */
export function listGroupPartitions(group: GroupState): readonly TopicPartition[] {
  const byKey = new Map<string, TopicPartition>();
  for (const { topic, partition } of [...group.committed, ...(group.shared ?? [])]) {
    byKey.set(partitionKey(topic, partition), { topic, partition });
  }
  for (const { topic, partitions } of group.members.flatMap((member) => member.assignment)) {
    for (const partition of partitions) {
      byKey.set(partitionKey(topic, partition), { topic, partition });
    }
  }
  return [...byKey.values()].toSorted((a, b) =>
    a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1,
  );
}

/**
 * Combines the coordinator's data with the leaders' offsets to compute the lag.
 * @param ranges must be fetched after the committed offsets
 */
export function withLag(group: GroupState, ranges: readonly PartitionOffsets[]): GroupDetail {
  const { committed, shared = [], ...rest } = group;
  const rangeByKey = new Map(ranges.map((range) => [partitionKey(range.topic, range.partition), range]));
  const committedByKey = new Map(committed.map((item) => [partitionKey(item.topic, item.partition), item]));
  const shareProgressByKey = new Map(shared.map((item) => [partitionKey(item.topic, item.partition), item]));
  const ownerByKey = new Map<string, string>();
  for (const { memberId, assignment } of group.members) {
    for (const { topic, partitions } of assignment) {
      for (const partition of partitions) ownerByKey.set(partitionKey(topic, partition), memberId);
    }
  }
  const partitions = listGroupPartitions(group).map(({ topic, partition }): GroupPartition => {
    const key = partitionKey(topic, partition);
    const range = rangeByKey.get(key);
    const { offset, hasTestMark } = committedByKey.get(key) ?? {};
    const offsets = { start: range?.low, end: range?.high, committed: offset };
    const { lag, removed } = subtractOffsets(offsets);
    return {
      topic,
      partition,
      ...offsets,
      ...(hasTestMark && { hasTestMark }),
      ...(group.type === 'share' ? { startOffset: shareProgressByKey.get(key)?.offset } : {}),
      lag: shareProgressByKey.get(key)?.lag ?? lag,
      removed,
      memberId: ownerByKey.get(key),
    };
  });
  return { ...rest, partitions };
}

/** Kafka's arithmetic. Offsets that were deleted before the group read them are `removed`, and not lag. */
function subtractOffsets({ start = 0, end, committed }: Pick<GroupPartition, 'start' | 'end' | 'committed'>) {
  if (committed === undefined) return { lag: undefined, removed: 0 };
  const next = Math.max(committed, start);
  const isKnown = end !== undefined && committed <= end;
  return { lag: isKnown ? Math.max(0, end - next) : undefined, removed: Math.max(0, start - committed) };
}

async function listGroupsOnBroker(
  pool: ConnectionPool,
  broker: BrokerInfo,
  states: readonly string[],
): Promise<readonly ListedGroup[]> {
  const canFilter =
    states.length > 0 && (await pool.version(listGroupsApi, broker)) >= minStatesFilterVersion;
  const response = await pool.request(listGroupsApi, broker, { statesFilter: canFilter ? states : [] });
  pool.check(response.errorCode);
  return response.groups.map((group) => ({
    groupId: group.groupId,
    state: group.groupState,
    protocolType: group.protocolType,
    coordinator: broker,
    type: parseGroupKind(group.groupType),
  }));
}

/** Adds the assignments to later polls. Returns all offsets of each group whose poll may have missed one. */
async function followAssignments(
  pool: ConnectionPool,
  broker: BrokerAddress,
  groups: readonly GroupDescription[],
  isDescribed: GroupErrorCheck,
): Promise<ReadonlyMap<string, GroupState['committed']>> {
  const { groupTopics } = pool.denialMemory;
  const missedIds = groups.filter((group) => groupTopics.hasMissed(group)).map(({ groupId }) => groupId);
  for (const groupId of missedIds) groupTopics.expire(groupId);
  const committed = await fetchCommitted(pool, broker, missedIds, isDescribed);
  for (const group of groups) groupTopics.recordDescription(group);
  return committed;
}

async function fetchCommitted(
  pool: ConnectionPool,
  broker: BrokerAddress,
  groupIds: readonly string[],
  isDescribed: GroupErrorCheck,
): Promise<ReadonlyMap<string, GroupState['committed']>> {
  const groups = await fetchCommittedOffsets(pool, broker, groupIds);
  return new Map(
    groups.filter(isDescribed).map((group) => [
      group.groupId,
      group.topics.flatMap((topic) =>
        topic.partitions
          .filter((partition) => partition.errorCode === 0 && partition.committedOffset >= 0)
          .map((partition) => ({
            topic: topic.name,
            partition: partition.partitionIndex,
            offset: partition.committedOffset,
            ...(partition.metadata === testGroupMark && { hasTestMark: true as const }),
          })),
      ),
    ]),
  );
}
