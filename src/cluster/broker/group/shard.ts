/**
 * A shard is the group coordinator for one partition of `__consumer_offsets`. The broker that leads the
 * partition creates the shard, replays the log into it, and passes it the requests for the groups in that
 * partition. The shard does no I/O: it writes through `append`, uses the broker's timers, and responds
 * through callbacks.
 *
 * As in Kafka, a member's request changes the group immediately, and the response is sent when the records of
 * the change are committed. Offsets change only after their record is committed, so no client reads an offset
 * that a failover could still lose. The state always matches the log, so a new shard can replay the log and
 * continue.
 */

import { errorCodes } from '../../../formats/protocol/errors.ts';
import { gather } from '../gather.ts';
import type { ClientHold } from '../hold/clientHold.ts';
import type { ShareStateLifecycle } from '../share/shareStateClient.ts';
import type { Timer, Timers } from '../timers.ts';
import { findGroup } from './anyGroup.ts';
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
import { FastRejoin } from './fastRejoin.ts';
import type { GroupConfigs } from './groupConfigs.ts';
import type { GroupEvent, OffsetChange } from './groupEvents.ts';
import { deleteGroups, removeExpiredOffsetsAndGroups } from './groupRemoval.ts';
import { type GroupSnapshot, snapshotGroups } from './groupSnapshot.ts';
import { GroupTimers } from './groupTimers.ts';
import { heartbeat } from './heartbeat.ts';
import { joinGroup } from './joinGroup.ts';
import { leaveGroup } from './leaveGroup.ts';
import { completeTransaction, replayRecord, startLoadedGroups, unloadGroups } from './loading.ts';
import type * as messages from './messageTypes.ts';
import { commitOffsets } from './offsetCommit.ts';
import { deleteOffsets, deleteOffsetsOfTopic } from './offsetDelete.ts';
import { fetchOffsets, type OffsetFetchOptions } from './offsetFetch.ts';
import { advanceCommittedOffsets } from './offsetReset.ts';
import { OffsetStore } from './offsetStore.ts';
import { expireAbandonedSession, expireSession } from './sessionExpiry.ts';
import type { CreateTopics, RequestContext, ShardState, TopicDirectory } from './shardState.ts';
import { describeShareGroup } from './share/describe.ts';
import {
  type ShareHeartbeatRequest,
  type ShareHeartbeatResponse,
  shareHeartbeat,
} from './share/heartbeat.ts';
import {
  type AlterShareOffsetsRequest,
  type AlterShareOffsetsResponse,
  alterShareOffsets,
  type DeleteShareOffsetsRequest,
  type DeleteShareOffsetsResponse,
  deleteAllShareStates,
  deleteShareOffsets,
} from './share/offsets.ts';
import { removeTopicFromShareGroups } from './share/shareStates.ts';
import {
  type DescribedStreamsGroup,
  type DescribeStreamsOptions,
  describeStreamsGroup,
} from './streams/describe.ts';
import {
  type StreamsHeartbeatRequest,
  type StreamsHeartbeatResponse,
  streamsHeartbeat,
} from './streams/heartbeat.ts';
import { syncGroup } from './syncGroup.ts';
import { TransactionalOffsets } from './transactionalOffsets.ts';

interface GroupCoordinatorShardOptions {
  readonly configs: GroupConfigs;
  readonly timers: Timers;
  readonly hold?: ClientHold;
  readonly append: AppendRecords;
  /** The client for the share coordinator, which stores the offsets of share groups. */
  readonly shareStates: ShareStateLifecycle;
  readonly topics: TopicDirectory;
  /** Generates a member ID from the prefix, a dash and a unique suffix. Kafka uses a random UUID. */
  readonly newMemberId: (prefix: string) => string;
  /** Creates the internal topics of streams groups. If omitted, no topics are created. */
  readonly createTopics?: CreateTopics;
  /** `eddy.fast.rejoin`. */
  readonly usesFastRejoin?: boolean;
  /** Receives group events. It is not called during replay. */
  readonly onEvent?: (event: GroupEvent) => void;
  readonly onGroupLoaded?: (group: GroupSnapshot) => void;
  /** It is not called during replay. */
  readonly onOffsetChanged?: (change: OffsetChange) => void;
}

export class GroupCoordinatorShard {
  /** Undefined if fast rejoin is off. The handlers of members' requests call it. */
  readonly fastRejoin: FastRejoin | undefined;
  readonly #state: ShardState;
  readonly #timers: Timers;
  readonly #hold: ClientHold | undefined;
  readonly #onOffsetChanged: ShardState['onOffsetChanged'];
  readonly #onGroupLoaded: GroupCoordinatorShardOptions['onGroupLoaded'];
  #expirationTimer: Timer | undefined;

  constructor(options: GroupCoordinatorShardOptions) {
    const { configs, timers, append, shareStates, topics, newMemberId, createTopics, onEvent } = options;
    this.#timers = timers;
    this.#hold = options.hold;
    this.#onOffsetChanged = options.onOffsetChanged;
    this.#onGroupLoaded = options.onGroupLoaded;
    const state: ShardState = {
      configs,
      topics,
      newMemberId,
      groups: new Map(),
      consumerGroups: new Map(),
      streamsGroups: new Map(),
      shareGroups: new Map(),
      shareInitWaiters: new Map(),
      stableSinceMs: new Map(),
      shareStates,
      offsets: new OffsetStore(),
      transactionalOffsets: new TransactionalOffsets(),
      log: new CoordinatorLog((records, done, writer) => {
        const onDone = (error: number): void => {
          if (error !== errorCodes.NONE) this.fastRejoin?.onWriteFailed();
          done(error);
        };
        append(records, onDone, writer);
      }),
      timers: new GroupTimers(timers, options.hold),
      createTopics: createTopics ?? (() => new Map()),
      onEvent: onEvent ?? (() => {}),
      onSessionTimeout: (group, memberId) => expireSession(state, group, memberId),
    };
    this.#state = state;
    this.fastRejoin = options.usesFastRejoin ? new FastRejoin(state, options.hold) : undefined;
  }

  /**
   * Replays a record from the log. Before calling `onLoaded`, call this method for each record up to the high
   * watermark. Never call it for records that this shard wrote itself.
   */
  replay(key: Buffer, value: Buffer | null, producerId = -1): void {
    replayRecord(this.#state, key, value, producerId);
  }

  /** Applies a transaction marker, which commits or discards the transaction's offsets. */
  replayMarker(producerId: number, isCommit: boolean): void {
    completeTransaction(this.#state, producerId, isCommit);
  }

  /** Starts the session timeouts and offset expiration after the log is replayed. */
  onLoaded(): void {
    this.#state.onOffsetChanged = this.#onOffsetChanged;
    for (const group of this.snapshotGroups()) if (group.members.length > 0) this.#onGroupLoaded?.(group);
    startLoadedGroups(this.#state);
    this.#scheduleExpiration();
  }

  /**
   * Fails pending requests with NOT_COORDINATOR and cancels all timers after leadership is lost. The caller
   * must fail the pending appends and discard the shard.
   */
  onUnloaded(): void {
    this.#expirationTimer?.cancel();
    this.fastRejoin?.dispose();
    unloadGroups(this.#state);
  }

  joinGroup(
    request: messages.JoinGroupRequest,
    context: RequestContext,
    respond: messages.Respond<messages.JoinGroupResponse>,
  ): void {
    if (request.memberId === '' && this.#hold !== undefined && context.connection !== undefined)
      expireAbandonedSession(this.#state, this.#hold, request.groupId, context.connection);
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
    request: StreamsHeartbeatRequest,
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

  /** Returns the partitions for which a share group has initialized state. */
  shareTopics(
    groupId: string,
  ): readonly { readonly topicName: string; readonly partitions: readonly number[] }[] {
    const initialized = this.#state.shareGroups.get(groupId)?.states.initialized ?? [];
    return Array.from(initialized.values(), ({ name: topicName, partitions }) => ({ topicName, partitions }));
  }

  alterShareOffsets(
    request: AlterShareOffsetsRequest,
    respond: messages.Respond<AlterShareOffsetsResponse>,
  ): void {
    alterShareOffsets(this.#state, request, respond);
  }

  deleteShareOffsets(
    request: DeleteShareOffsetsRequest,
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

  /** @param writer the producer, if the offsets are part of a transaction */
  commitOffsets(
    request: messages.OffsetCommitRequest,
    context: RequestContext,
    respond: messages.Respond<messages.OffsetCommitResponse>,
    writer?: TransactionalWriter,
  ): void {
    commitOffsets(this.#state, request, context, respond, writer);
  }

  /**
   * Fetches the offsets of one group. `offsetFetchGroups` and `offsetFetchResponse` handle the whole request.
   */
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

  /** @param groupIds the requested groups that belong to this shard */
  describeGroups(groupIds: readonly string[], options: DescribeGroupsOptions): messages.DescribedGroup[] {
    return describeGroups(this.#state, groupIds, options);
  }

  listGroups(filter: ListGroupsFilter): messages.ListedGroup[] {
    return listGroups(this.#state, filter);
  }

  snapshotGroups(): readonly GroupSnapshot[] {
    return snapshotGroups(this.#state);
  }

  hasMember(groupId: string, memberId: string): boolean {
    return findGroup(this.#state, groupId)?.members.has(memberId) === true;
  }

  /**
   * Deletes empty groups with their offsets and share state.
   * @param groupIds the requested groups that belong to this shard
   */
  deleteGroups(
    groupIds: readonly string[],
    respond: messages.Respond<readonly messages.DeletedGroup[]>,
  ): void {
    gather<string, readonly messages.DeletedGroup[]>(
      groupIds,
      (groupId, done) =>
        deleteAllShareStates(this.#state, groupId, (errorCode) => {
          if (errorCode === errorCodes.NONE) deleteGroups(this.#state, [groupId], done);
          else done([deletedGroup(groupId, errorCode)]);
        }),
      (results) => respond(results.flat()),
    );
  }

  /** Deletes the offsets and share group state of a deleted topic. */
  onTopicDeleted(name: string, topicId: string): void {
    deleteOffsetsOfTopic(this.#state, name, topicId);
    removeTopicFromShareGroups(this.#state, topicId);
  }

  onMessagesReset(): void {
    advanceCommittedOffsets(this.#state);
  }

  #scheduleExpiration(): void {
    const { offsetsRetentionCheckIntervalMs } = this.#state.configs;
    this.#expirationTimer = this.#timers.scheduleExpiry(
      this.#timers.now + offsetsRetentionCheckIntervalMs,
      () => {
        removeExpiredOffsetsAndGroups(this.#state);
        this.fastRejoin?.pruneAll();
        this.#scheduleExpiration();
      },
    );
  }
}
