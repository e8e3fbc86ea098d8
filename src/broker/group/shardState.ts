/**
 * What the parts of one coordinator shard share: its groups and offsets, its log, its timers, its settings.
 * One shard exists for each partition of `__consumer_offsets` that the broker leads.
 */

import type { AutoCreatedTopic } from '../autoTopicCreation.ts';
import type { Rights } from '../security/rights.ts';
import type { ShareStateStarts } from '../share/shareStateClient.ts';
import type { ConsumerGroup } from './consumer/group.ts';
import type { CoordinatorLog } from './coordinatorLog.ts';
import type { ClassicGroup } from './group.ts';
import type { GroupConfigs } from './groupConfigs.ts';
import type { GroupEvent } from './groupEvents.ts';
import type { GroupTimers } from './groupTimers.ts';
import type { OffsetStore } from './offsetStore.ts';
import type { ShareGroup } from './share/group.ts';
import type { StreamsGroup } from './streams/group.ts';
import type { TransactionalOffsets } from './transactionalOffsets.ts';

/** What the coordinator must know of topics; ids are in Kafka's printed form. */
export interface TopicDirectory {
  topicName(topicId: string): string | undefined;
  topicId(name: string): string | undefined;
  hasPartition(name: string, partition: number): boolean;
  names(): Iterable<string>;
  partitionCount(name: string): number;
}

export type CreateTopics = (
  topics: readonly AutoCreatedTopic[],
  clientId: string,
  retryAfterMs: number,
) => ReadonlyMap<string, string>;

export interface ShardState {
  readonly configs: GroupConfigs;
  readonly groups: Map<string, ClassicGroup>;
  /** Those of the new protocol, and those of Kafka Streams; no group is in two of these. */
  readonly consumerGroups: Map<string, ConsumerGroup>;
  readonly streamsGroups: Map<string, StreamsGroup>;
  readonly shareGroups: Map<string, ShareGroup>;
  /** Who waits until it is known how far a share group is in new partitions, by group. */
  readonly shareInitWaiters: Map<string, (() => void)[]>;
  readonly shareStates: ShareStateStarts;
  readonly offsets: OffsetStore;
  readonly transactionalOffsets: TransactionalOffsets;
  readonly log: CoordinatorLog;
  readonly timers: GroupTimers;
  readonly topics: TopicDirectory;
  /** A new, unique member id that starts with the prefix (a client id or an instance id). */
  readonly newMemberId: (prefix: string) => string;
  /**
   * Has topics created that applications of Kafka Streams need.
   * @returns why some were refused lately, by their names
   */
  readonly createTopics: CreateTopics;
  readonly onEvent: (event: GroupEvent) => void;
  /**
   * What to do about a member that was not heard of in time: `sessionExpiry.ts`, which the timers do not
   * know.
   */
  readonly onSessionTimeout: (group: ClassicGroup, memberId: string) => void;
}

/** What the coordinator must know of who sent a request. */
export interface RequestContext {
  readonly apiVersion: number;
  readonly clientId: string;
  /** As DescribeGroups shall show it; Kafka writes `/127.0.0.1`. */
  readonly clientHost: string;
  /** Which topics a regular expression may stand for hangs on it. */
  readonly rights: Rights;
}

/** Whether this very group object is still the group of its id. */
export function isCurrentGroup(shard: ShardState, group: ClassicGroup): boolean {
  return shard.groups.get(group.groupId) === group;
}
