/** The state of a cluster as rules read it. An embedded and a remote cluster provide the same interface. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { RecordHeader } from '../../formats/messages/message.ts';
import type { ClientFamily } from './clientFamily.ts';
import type { ConnectState } from './connect/connectState.ts';
import type { Removal } from './describeRemoval.ts';

export interface GroupState {
  readonly groupId: string;
  readonly kind: 'classic' | 'consumer' | 'share' | 'streams';
  /** The protocol type of a classic group, such as `consumer` or `connect`, if it is known. */
  readonly protocolType?: string | undefined;
  /** Kafka's name, such as `Stable`. */
  readonly state: string;
  readonly members: readonly MemberState[];
  /** For a share group, the start offsets and the lag that the brokers report. */
  readonly offsets: readonly (TopicPartition & {
    readonly offset: number;
    readonly lag?: number | undefined;
  })[];
}

export interface MemberState {
  readonly memberId: string;
  readonly clientId: string;
  readonly family: ClientFamily;
  /** The `group.instance.id` of a static member. Known only on an embedded cluster. */
  readonly instanceId?: string | undefined;
  /** True while a rebalance waits for the member. Known only on an embedded cluster. */
  readonly isAwaited?: boolean | undefined;
  /** The topics that the member subscribes to by name. */
  readonly subscription: readonly string[];
  /** True if the broker matches a pattern for the member. A classic member matches its pattern itself. */
  readonly hasPattern?: boolean | undefined;
  readonly assignment: readonly TopicPartition[];
}

export interface TopicState {
  readonly name: string;
  /** Changes when the topic is created again. */
  readonly id: string;
  readonly partitionCount: number;
}

export interface PartitionRange {
  readonly start: number;
  /** The high watermark. */
  readonly end: number;
  /** Consumers with `read_committed` stop here. Below `end` only while a transaction is open. */
  readonly lastStable: number;
}

export interface SampledMessage {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
  /** Known only on an embedded cluster. */
  readonly publisher?: { readonly clientId: string; readonly family: ClientFamily } | undefined;
}

export interface TransactionState {
  readonly transactionalId: string;
  readonly startedAt: number;
  readonly partitions: readonly TopicPartition[];
}

/** A number of messages, without transaction markers, aborted messages and compacted offsets. */
export interface MessageCount {
  readonly count: number;
  /** True if `count` includes offsets that were not read. */
  readonly isApproximate: boolean;
  /** The first message, if it is known. Its timestamp can be that of a later message in its batch. */
  readonly first?: { readonly offset: number; readonly timestamp: number } | undefined;
}

export interface PartitionMessageCount extends TopicPartition, Omit<MessageCount, 'first'> {
  /** An Eddy cluster sets it if all messages of the partition were removed. */
  readonly removal?: Removal;
}

/** The state of a cluster as the progress model reads it. */
export interface ProgressSource extends Pick<ClusterState, 'now' | 'openTransactions' | 'getRange'> {
  /** True if the model observes the activity of clients. */
  readonly reportsFetches: boolean;
  /** Set for a polled cluster, so that a verdict can wait until a group's commit interval is known. */
  readonly firstPolledAt?: number | undefined;
  /** Undefined for a polled cluster, whose request budget has no room for it. */
  readonly readMessages?: ClusterState['readMessages'];
  /**
   * Returns a value that changes with the topic's ranges and counts, or undefined during a long count.
   * Without it, the model caches nothing.
   */
  readonly getTopicVersion?: (topic: string) => string | undefined;
  /** Returns 0 for an unknown topic. */
  countPartitions(topic: string): number;
  /** Counts from `offset` to the last stable offset. */
  countMessages(partition: TopicPartition, offset: number): MessageCount;
  /** Counts the messages from `offset` that wait behind an open transaction. Only an Eddy cluster can. */
  countBlocked?(partition: TopicPartition, offset: number): MessageCount | undefined;
}

export interface ClusterState {
  /** In milliseconds since the epoch. */
  readonly now: number;
  /** Without the groups whose members are all Eddy's own clients. */
  readonly groups: readonly GroupState[];
  /** Without Kafka's internal topics. */
  readonly topics: readonly TopicState[];
  readonly openTransactions: readonly TransactionState[];
  /** Undefined if no topic of Kafka Connect is known. */
  readonly connect?: ConnectState | undefined;
  /** Returns false if the embedded registry has issued schema IDs, but not this one. */
  readonly hasSchema?: ((id: number) => boolean | undefined) | undefined;
  /** Returns false if the topic's messages may now be read only for a stall. Default: true. */
  readonly maySample?: (topic: string) => boolean;
  /** Returns undefined if the partition does not exist or has no leader. */
  getRange(partition: TopicPartition): PartitionRange | undefined;
  /**
   * Returns the first `maxCount` messages from `offset` that a `read_committed` consumer would receive, or
   * fewer if they are large. Reading is expensive, so a rule retains what it has learned from the result.
   * @returns undefined if the messages are not available in this evaluation. A later one may return them.
   */
  readMessages(
    partition: TopicPartition,
    offset: number,
    maxCount: number,
  ): readonly SampledMessage[] | undefined;
}

/** Returns false if all members are Eddy's own clients, which report their errors themselves. */
export function isApplicationGroup({ members }: GroupState): boolean {
  return members.length === 0 || members.some(({ family }) => family !== 'eddy');
}

export function listSubscribedTopics({ members }: Pick<GroupState, 'members'>): readonly string[] {
  const topics = new Set<string>();
  for (const { subscription } of members) for (const topic of subscription) topics.add(topic);
  return [...topics];
}

/** Returns a name that identifies the member. Only a classic member ID starts with the client ID. */
export function formatMember({ memberId, clientId }: Pick<MemberState, 'memberId' | 'clientId'>): string {
  return memberId.startsWith(clientId) ? memberId : `${clientId} (${memberId})`;
}

export function formatPartition({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

export function isSamePartition(a: TopicPartition, b: TopicPartition): boolean {
  return a.topic === b.topic && a.partition === b.partition;
}
