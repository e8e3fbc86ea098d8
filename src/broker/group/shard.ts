/**
 * The group coordinator of one partition of `__consumer_offsets`: whoever leads the partition holds one of
 * these, feeds it the partition's log, and lets it answer for the groups that live there. Pure: records go
 * out through `append`, time comes in through the broker's timers, answers are callbacks.
 *
 * As in Kafka, what a member does changes the group at once, and is answered when the records it led to are
 * committed. Committed offsets are different: they change only once their record is committed, so that nobody
 * reads an offset that could still be lost. Shard and log say the same at any time: a new shard that replays
 * the log goes on from there.
 */
import { errorCodes } from '../../protocol/errors.ts';
import { gather } from '../gather.ts';
import type { ShareStateStarts } from '../share/shareStateClient.ts';
import type { Timer, Timers } from '../timers.ts';
import { leaveConsumerGroup } from './consumer/classicMembers.ts';
import { describeConsumerGroup } from './consumer/describe.ts';
import {
  type ConsumerHeartbeatRequest,
  type ConsumerHeartbeatResponse,
  consumerHeartbeat,
} from './consumer/heartbeat.ts';
import { type AppendRecords, CoordinatorLog, type TransactionalWriter } from './coordinatorLog.ts';
import {
  type DescribeGroupsOptions,
  describeGroups,
  type ListGroupsFilter,
  listGroups,
} from './describeGroups.ts';
import { deletedGroup, heartbeatResponse } from './errorResponses.ts';
import type { GroupConfigs } from './groupConfigs.ts';
import type { GroupEvent } from './groupEvents.ts';
import { deleteGroups, removeExpiredOffsetsAndGroups } from './groupRemoval.ts';
import { GroupTimers } from './groupTimers.ts';
import { heartbeat } from './heartbeat.ts';
import { joinGroup } from './joinGroup.ts';
import { leaveGroup } from './leaveGroup.ts';
import { completeTransaction, replayRecord, startLoadedGroups, unloadGroups } from './loading.ts';
import type * as messages from './messageTypes.ts';
import { commitOffsets } from './offsetCommit.ts';
import { deleteOffsets, deleteOffsetsOfTopic } from './offsetDelete.ts';
import { fetchOffsets, type OffsetFetchOptions } from './offsetFetch.ts';
import { OffsetStore } from './offsetStore.ts';
import { expireSession } from './sessionExpiry.ts';
import type { CreateTopics, RequestContext, ShardState, TopicDirectory } from './shardState.ts';
import { describeShareGroup } from './share/describe.ts';
import {
  type ShareHeartbeatRequest,
  type ShareHeartbeatResponse,
  shareHeartbeat,
} from './share/heartbeat.ts';
import { removeTopicFromShareGroups } from './share/keptStates.ts';
import {
  type AlterShareOffsets,
  type AlterShareOffsetsResponse,
  alterShareOffsets,
  type DeleteShareOffsets,
  type DeleteShareOffsetsResponse,
  deleteShareOffsets,
  forgetShareGroup,
} from './share/offsets.ts';
import {
  type DescribedStreamsGroup,
  type DescribeStreamsOptions,
  describeStreamsGroup,
} from './streams/describe.ts';
import {
  type StreamsHeartbeat,
  type StreamsHeartbeatResponse,
  streamsHeartbeat,
} from './streams/heartbeat.ts';
import { syncGroup } from './syncGroup.ts';
import { TransactionalOffsets } from './transactionalOffsets.ts';

interface GroupCoordinatorShardOptions {
  readonly configs: GroupConfigs;
  readonly timers: Timers;
  readonly append: AppendRecords;
  /** Keeps how far share groups are. */
  readonly shareStates: ShareStateStarts;
  readonly topics: TopicDirectory;
  /** A new member id: the prefix, a dash, and something never used before (Kafka: a random uuid). */
  readonly newMemberId: (prefix: string) => string;
  /** Nothing is created without it. */
  readonly createTopics?: CreateTopics;
  /** Is told what happens to groups; not while the log is replayed. */
  readonly onEvent?: (event: GroupEvent) => void;
}

export class GroupCoordinatorShard {
  readonly #state: ShardState;
  readonly #timers: Timers;
  #expirationTimer: Timer | undefined;

  constructor(options: GroupCoordinatorShardOptions) {
    const { configs, timers, append, shareStates, topics, newMemberId, createTopics, onEvent } = options;
    this.#timers = timers;
    const state: ShardState = {
      configs,
      topics,
      newMemberId,
      groups: new Map(),
      consumerGroups: new Map(),
      streamsGroups: new Map(),
      shareGroups: new Map(),
      shareInitWaiters: new Map(),
      shareStates,
      offsets: new OffsetStore(),
      transactionalOffsets: new TransactionalOffsets(),
      log: new CoordinatorLog(append),
      timers: new GroupTimers(timers),
      createTopics: createTopics ?? (() => new Map()),
      onEvent: onEvent ?? (() => {}),
      onSessionTimeout: (group, memberId) => expireSession(state, group, memberId),
    };
    this.#state = state;
  }

  /**
   * Applies a record of the log, from the first to the high watermark, before `onLoaded`; never the shard's
   * own.
   */
  replay(key: Buffer, value: Buffer | null, producerId = -1): void {
    replayRecord(this.#state, key, value, producerId);
  }

  /** A transaction has ended in the partition's log: the offsets written in it count, or are forgotten. */
  replayMarker(producerId: number, isCommit: boolean): void {
    completeTransaction(this.#state, producerId, isCommit);
  }

  /** The log is read to its end: sessions and the expiration of offsets begin to run. */
  onLoaded(): void {
    startLoadedGroups(this.#state);
    this.#scheduleExpiration();
  }

  /**
   * The partition's leadership is lost or moved: answers everybody who waits with NOT_COORDINATOR and stops
   * all timers. The owner fails the appends under way, and uses the shard no more.
   */
  onUnloaded(): void {
    this.#expirationTimer?.cancel();
    unloadGroups(this.#state);
  }

  joinGroup(
    request: messages.JoinGroupRequest,
    context: RequestContext,
    respond: messages.Respond<messages.JoinGroupResponse>,
  ): void {
    joinGroup(this.#state, request, context, respond);
  }

  syncGroup(
    request: messages.SyncGroupRequest,
    context: RequestContext,
    respond: messages.Respond<messages.SyncGroupResponse>,
  ): void {
    syncGroup(this.#state, request, context, respond);
  }

  heartbeat(request: messages.HeartbeatRequest, respond: messages.Respond<messages.HeartbeatResponse>): void {
    respond(heartbeatResponse(heartbeat(this.#state, request)));
  }

  consumerHeartbeat(
    request: ConsumerHeartbeatRequest,
    context: RequestContext,
    respond: messages.Respond<ConsumerHeartbeatResponse>,
  ): void {
    consumerHeartbeat(this.#state, request, context, respond);
  }

  describeConsumerGroup(
    groupId: string,
    includeAuthorizedOperations: boolean,
  ): messages.DescribedConsumerGroup {
    return describeConsumerGroup(this.#state, groupId, includeAuthorizedOperations);
  }

  streamsHeartbeat(
    request: StreamsHeartbeat,
    context: RequestContext,
    respond: messages.Respond<StreamsHeartbeatResponse>,
  ): void {
    streamsHeartbeat(this.#state, request, context, respond);
  }

  describeStreamsGroup(groupId: string, options: DescribeStreamsOptions): DescribedStreamsGroup {
    return describeStreamsGroup(this.#state, groupId, options);
  }

  shareHeartbeat(
    request: ShareHeartbeatRequest,
    context: RequestContext,
    respond: messages.Respond<ShareHeartbeatResponse>,
  ): void {
    shareHeartbeat(this.#state, request, context, respond);
  }

  describeShareGroup(groupId: string, includeAuthorizedOperations: boolean): messages.DescribedShareGroup {
    return describeShareGroup(this.#state, groupId, includeAuthorizedOperations);
  }

  /** Where a share group has begun to read. */
  shareTopics(
    groupId: string,
  ): readonly { readonly topicName: string; readonly partitions: readonly number[] }[] {
    const initialized = this.#state.shareGroups.get(groupId)?.states.initialized ?? [];
    return Array.from(initialized.values(), ({ name: topicName, partitions }) => ({ topicName, partitions }));
  }

  alterShareOffsets(request: AlterShareOffsets, respond: messages.Respond<AlterShareOffsetsResponse>): void {
    alterShareOffsets(this.#state, request, respond);
  }

  deleteShareOffsets(
    request: DeleteShareOffsets,
    respond: messages.Respond<DeleteShareOffsetsResponse>,
  ): void {
    deleteShareOffsets(this.#state, request, respond);
  }

  leaveGroup(
    request: messages.LeaveGroupRequest,
    context: RequestContext,
    respond: messages.Respond<messages.LeaveGroupResponse>,
  ): void {
    const consumerGroup = this.#state.consumerGroups.get(request.groupId);
    if (consumerGroup === undefined) respond(leaveGroup(this.#state, request, context));
    else leaveConsumerGroup(this.#state, consumerGroup, request, context, respond);
  }

  /** @param writer set when the offsets are to count with its transaction */
  commitOffsets(
    request: messages.OffsetCommitRequest,
    context: RequestContext,
    respond: messages.Respond<messages.OffsetCommitResponse>,
    writer?: TransactionalWriter,
  ): void {
    commitOffsets(this.#state, request, context, respond, writer);
  }

  /** One group of an OffsetFetch: see `offsetFetchGroups` and `offsetFetchResponse` for the whole. */
  fetchOffsets(
    group: messages.OffsetFetchGroup,
    options: OffsetFetchOptions,
    respond: messages.Respond<messages.OffsetFetchedGroup>,
  ): void {
    fetchOffsets(this.#state, group, options, respond);
  }

  deleteOffsets(
    request: messages.OffsetDeleteRequest,
    respond: messages.Respond<messages.OffsetDeleteResponse>,
  ): void {
    deleteOffsets(this.#state, request, respond);
  }

  /** @param groupIds those of the request that live in this shard */
  describeGroups(groupIds: readonly string[], options: DescribeGroupsOptions): messages.DescribedGroup[] {
    return describeGroups(this.#state, groupIds, options);
  }

  listGroups(filter: ListGroupsFilter): messages.ListedGroup[] {
    return listGroups(this.#state, filter);
  }

  /** @param groupIds those of the request that live in this shard */
  deleteGroups(
    groupIds: readonly string[],
    respond: messages.Respond<readonly messages.DeletedGroup[]>,
  ): void {
    gather<string, readonly messages.DeletedGroup[]>(
      groupIds,
      (groupId, done) =>
        forgetShareGroup(this.#state, groupId, (errorCode) => {
          if (errorCode === errorCodes.NONE) deleteGroups(this.#state, [groupId], done);
          else done([deletedGroup(groupId, errorCode)]);
        }),
      (results) => respond(results.flat()),
    );
  }

  /** A topic is deleted: its offsets are of no use to anybody. */
  onTopicDeleted(name: string, topicId: string): void {
    deleteOffsetsOfTopic(this.#state, name, topicId);
    removeTopicFromShareGroups(this.#state, topicId);
  }

  #scheduleExpiration(): void {
    const { offsetsRetentionCheckIntervalMs } = this.#state.configs;
    this.#expirationTimer = this.#timers.scheduleExpiry(
      this.#timers.now + offsetsRetentionCheckIntervalMs,
      () => {
        removeExpiredOffsetsAndGroups(this.#state);
        this.#scheduleExpiration();
      },
    );
  }
}
