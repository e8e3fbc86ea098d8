/** A read-only copy of a group's members and offsets, in the same shape for every group protocol. */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { type AnyGroup, allGroups } from './anyGroup.ts';
import type { ClassicGroup } from './classicGroup.ts';
import { readAssignment } from './consumer/consumerProtocol.ts';
import { groupByNamedTopic } from './consumer/partitions.ts';
import type { ShardState, TopicDirectory } from './shardState.ts';
import { configureTopology } from './streams/configuredTopology.ts';
import type { StreamsGroup } from './streams/streamsGroup.ts';
import { groupBySubtopology } from './streams/tasks.ts';
import { decodeTopics } from './subscribedTopics.ts';

export interface MemberSnapshot {
  readonly memberId: string;
  readonly clientId: string;
  /** The `group.instance.id` of a static member. */
  readonly instanceId?: string | undefined;
  /** True while a rebalance waits for the member to join again, or to revoke partitions. */
  readonly isAwaited?: boolean | undefined;
  /** The topics that the member subscribes to by name. A pattern is not included. */
  readonly subscription: readonly string[];
  readonly hasPattern?: boolean | undefined;
  readonly assignment: readonly TopicPartition[];
}

export interface GroupSnapshot {
  readonly groupId: string;
  readonly kind: AnyGroup['kind'];
  /** The protocol type of a classic group, such as `consumer` or `connect`, if it is known. */
  readonly protocolType?: string | undefined;
  readonly state: AnyGroup['state'];
  /** The time at which a stable group finished its last rebalance, if this coordinator has seen that. */
  readonly stableSinceMs?: number | undefined;
  readonly members: readonly MemberSnapshot[];
  readonly offsets: readonly (TopicPartition & { readonly offset: number; readonly committedAt: number })[];
}

/** The latest snapshot of each empty group, with the revision of its offsets. */
const emptySnapshots = new WeakMap<
  AnyGroup,
  { readonly snapshot: GroupSnapshot; readonly revision: number }
>();

/** Returns the same object for an empty group until the group changes. */
export function snapshotGroups(shard: ShardState): readonly GroupSnapshot[] {
  return allGroups(shard).map((group) => {
    if (group.members.size > 0) return snapshotGroup(shard, group);
    const revision = shard.offsets.getRevision(group.groupId);
    const cached = emptySnapshots.get(group);
    if (cached?.revision === revision && hasSameState(cached.snapshot, group)) return cached.snapshot;
    const snapshot = snapshotGroup(shard, group);
    emptySnapshots.set(group, { snapshot, revision });
    return snapshot;
  });
}

function hasSameState({ state, protocolType }: GroupSnapshot, group: AnyGroup): boolean {
  return state === group.state && protocolType === getProtocolType(group);
}

function getProtocolType(group: AnyGroup): string | undefined {
  return group.kind === 'classic' ? (group.protocolType ?? undefined) : undefined;
}

function snapshotGroup(shard: ShardState, group: AnyGroup): GroupSnapshot {
  return {
    groupId: group.groupId,
    kind: group.kind,
    protocolType: getProtocolType(group),
    state: group.state,
    stableSinceMs: group.kind === 'classic' ? group.stateTimestamp : shard.stableSinceMs.get(group.groupId),
    members: snapshotMembers(group, shard.topics),
    offsets: [...shard.offsets.getGroupOffsets(group.groupId)].flatMap(([topic, partitions]) =>
      Array.from(partitions, ([partition, { offset, commitTimestamp }]) => ({
        topic,
        partition,
        offset,
        committedAt: commitTimestamp,
      })),
    ),
  };
}

function snapshotMembers(group: AnyGroup, topics: TopicDirectory): readonly MemberSnapshot[] {
  switch (group.kind) {
    case 'classic':
      return snapshotClassicMembers(group, topics);
    case 'consumer':
      return Array.from(group.members.values(), ({ memberId, metadata, assigned, state }) => ({
        memberId,
        clientId: metadata.clientId,
        instanceId: metadata.instanceId ?? undefined,
        isAwaited: state === 'unrevoked',
        subscription: metadata.subscribedTopicNames,
        hasPattern: Boolean(metadata.subscribedTopicRegex),
        assignment: toTopicPartitions(assigned.keys(), topics),
      }));
    case 'share':
      return Array.from(group.members.values(), ({ memberId, metadata, partitions }) => ({
        memberId,
        clientId: metadata.clientId,
        subscription: metadata.subscribedTopicNames,
        assignment: toTopicPartitions(partitions, topics),
      }));
    case 'streams':
      return snapshotStreamsMembers(group, topics);
  }
}

/** Other protocols, such as that of Kafka Connect, have no subscriptions or partitions. */
function snapshotClassicMembers(group: ClassicGroup, topics: TopicDirectory): readonly MemberSnapshot[] {
  const isConsumer = group.protocolType === 'consumer';
  return Array.from(group.members.values(), ({ identity, terms, assignment, isAwaitingJoin }) => ({
    memberId: identity.memberId,
    clientId: identity.clientId,
    instanceId: identity.groupInstanceId ?? undefined,
    isAwaited: group.state === 'PreparingRebalance' && !isAwaitingJoin,
    subscription: isConsumer ? (decodeTopics(terms.protocols[0]?.metadata ?? Buffer.alloc(0)) ?? []) : [],
    assignment: isConsumer ? toTopicPartitions(readAssignment(assignment, topics) ?? [], topics) : [],
  }));
}

/** An active task reads the partition with its number from each source topic of its subtopology. */
function snapshotStreamsMembers(group: StreamsGroup, topics: TopicDirectory): readonly MemberSnapshot[] {
  const subtopologies = group.topology && configureTopology(group.topology, topics).subtopologies;
  const listSources = (subtopologyId: string): readonly string[] => {
    const { sourceTopics = [], repartitionSourceTopics = [] } = subtopologies?.get(subtopologyId) ?? {};
    return [...sourceTopics, ...repartitionSourceTopics.map(({ name }) => name)];
  };
  return Array.from(group.members.values(), ({ memberId, metadata, assigned, state }) => ({
    memberId,
    clientId: metadata.clientId,
    instanceId: metadata.instanceId ?? undefined,
    isAwaited: state === 'unrevoked',
    subscription: group.topology?.subtopologies.flatMap(({ sourceTopics }) => sourceTopics) ?? [],
    assignment: groupBySubtopology(assigned.active.keys())
      .flatMap(({ subtopologyId, partitions }) =>
        listSources(subtopologyId).flatMap((topic) => partitions.map((partition) => ({ topic, partition }))),
      )
      .filter(({ topic, partition }) => topics.hasPartition(topic, partition)),
  }));
}

function toTopicPartitions(keys: Iterable<string>, topics: TopicDirectory): readonly TopicPartition[] {
  return groupByNamedTopic(keys, topics).flatMap(({ topicName, partitions }) =>
    partitions.map((partition) => ({ topic: topicName, partition })),
  );
}
