/**
 * The state that the modules of a group coordinator shard share. A broker has one shard for each partition of
 * `__consumer_offsets` that it leads.
 */

import type { AutoCreatedTopic } from '../autoTopicCreation.ts';
import type { ClientPermissions } from '../security/permissions.ts';
import type { ShareStateLifecycle } from '../share/shareStateClient.ts';
import type { ClassicGroup } from './classicGroup.ts';
import type { ConsumerGroup } from './consumer/consumerGroup.ts';
import type { CoordinatorLog } from './coordinatorLog.ts';
import type { GroupConfigs } from './groupConfigs.ts';
import type { GroupEvent, OffsetChange } from './groupEvents.ts';
import type { GroupTimers } from './groupTimers.ts';
import type { OffsetStore } from './offsetStore.ts';
import type { ShareGroup } from './share/shareGroup.ts';
import type { StreamsGroup } from './streams/streamsGroup.ts';
import type { TransactionalOffsets } from './transactionalOffsets.ts';

/** The topic metadata that the coordinator needs. Topic IDs are in Kafka's string form. */
export interface TopicDirectory {
  topicName(topicId: string): string | undefined;
  topicId(name: string): string | undefined;
  hasPartition(name: string, partition: number): boolean;
  names(): Iterable<string>;
  partitionCount(name: string): number;
  /** Returns the first offset after the partition's last reset (see `messageReset.ts`), or 0. */
  resetOffset(name: string, partition: number): number;
}

export type CreateTopics = (
  topics: readonly AutoCreatedTopic[],
  clientId: string,
  retryAfterMs: number,
) => ReadonlyMap<string, string>;

export interface ShardState {
  readonly configs: GroupConfigs;
  readonly groups: Map<string, ClassicGroup>;
  /** A group ID is in at most one of the four group maps. */
  readonly consumerGroups: Map<string, ConsumerGroup>;
  readonly streamsGroups: Map<string, StreamsGroup>;
  readonly shareGroups: Map<string, ShareGroup>;
  /** The callbacks that wait for a share group's new partitions to be initialized, by group ID. */
  readonly shareInitWaiters: Map<string, (() => void)[]>;
  /** The time at which a consumer, share or streams group last became stable, by group ID. */
  readonly stableSinceMs: Map<string, number>;
  readonly shareStates: ShareStateLifecycle;
  readonly offsets: OffsetStore;
  readonly transactionalOffsets: TransactionalOffsets;
  readonly log: CoordinatorLog;
  readonly timers: GroupTimers;
  readonly topics: TopicDirectory;
  /** Generates a unique member ID that starts with the prefix, which is a client ID or an instance ID. */
  readonly newMemberId: (prefix: string) => string;
  /**
   * Requests the creation of internal topics for Kafka Streams.
   * @returns the error messages of recent failed attempts by topic name
   */
  readonly createTopics: CreateTopics;
  readonly onEvent: (event: GroupEvent) => void;
  /** Undefined while the log is replayed. */
  onOffsetChanged?: ((change: OffsetChange) => void) | undefined;
  /** Handles an expired session. It is injected so that `session.ts` does not import `sessionExpiry.ts`. */
  readonly onSessionTimeout: (group: ClassicGroup, memberId: string) => void;
}

/** Information about the client that sent a request. */
export interface RequestContext {
  readonly apiVersion: number;
  readonly clientId: string;
  /** The host as DescribeGroups returns it. Kafka's format is `/127.0.0.1`. */
  readonly clientHost: string;
  /** Identifies the client's connection. */
  readonly connection?: object;
  /** The client's permissions, which limit the topics that a regular expression can match. */
  readonly permissions: ClientPermissions;
}

/** Returns false if the group object has been removed or replaced. */
export function isCurrentGroup(shard: ShardState, group: ClassicGroup): boolean {
  return shard.groups.get(group.groupId) === group;
}
