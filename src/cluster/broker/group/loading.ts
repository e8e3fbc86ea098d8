/**
 * Rebuilds a shard's state by replaying its partition. Members are restored with their generation, assignment
 * and offsets. Pending requests are not restored.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { findGroup } from './anyGroup.ts';
import { ClassicGroup, newClassicGroup } from './classicGroup.ts';
import { ClassicMember } from './classicMember.ts';
import { ConsumerGroup } from './consumer/consumerGroup.ts';
import { decodeConsumerGroupRecord } from './consumer/records.ts';
import { startConsumerGroups } from './consumer/timeouts.ts';
import { joinGroupError, syncGroupError } from './errorResponses.ts';
import { replayGroupRecord } from './modernGroup.ts';
import { skipResetMessages } from './offsetReset.ts';
import type { CommittedOffset } from './offsetStore.ts';
import { prepareRebalance } from './rebalance.ts';
import { decodeClassicGroupRecord, type GroupMetadata } from './records.ts';
import { rescheduleHeartbeat } from './session.ts';
import type { ShardState } from './shardState.ts';
import { decodeShareGroupRecord } from './share/records.ts';
import { ShareGroup } from './share/shareGroup.ts';
import { startShareGroups } from './share/timeouts.ts';
import { decodeStreamsGroupRecord } from './streams/records.ts';
import { StreamsGroup } from './streams/streamsGroup.ts';
import { startStreamsGroups } from './streams/timeouts.ts';
import type { TransactionalOffset } from './transactionalOffsets.ts';

export function replayRecord(shard: ShardState, key: Buffer, value: Buffer | null, producerId: number): void {
  const record = decodeClassicGroupRecord(key, value);
  switch (record.type) {
    case 'offset':
      if (producerId >= 0) addTransactionalOffset(shard, producerId, record);
      else applyOffset(shard, record.groupId, record.topic, record.partition, record.offset);
      break;
    case 'group':
      if (record.group === null) shard.groups.delete(record.groupId);
      else shard.groups.set(record.groupId, toClassicGroup(record.groupId, record.group));
      break;
    case 'other':
      replayModernGroupRecord(shard, key, value);
      break;
  }
}

/** Replays a record of a consumer, share or streams group. Each group type has its own record keys. */
function replayModernGroupRecord(shard: ShardState, key: Buffer, value: Buffer | null): void {
  const { consumerGroups, shareGroups, streamsGroups } = shard;
  const isTombstone = value === null;
  const consumer = decodeConsumerGroupRecord(key, value);
  replayGroupRecord(shard, consumerGroups, consumer, isTombstone, (groupId) => new ConsumerGroup(groupId));
  const share = decodeShareGroupRecord(key, value);
  replayGroupRecord(shard, shareGroups, share, isTombstone, (groupId) => new ShareGroup(groupId));
  const streams = decodeStreamsGroupRecord(key, value);
  replayGroupRecord(shard, streamsGroups, streams, isTombstone, (groupId) => new StreamsGroup(groupId));
}

/** Applies a record outside a transaction. It deletes the offset if `offset` is null. */
export function applyOffset(
  shard: ShardState,
  groupId: string,
  topic: string,
  partition: number,
  offset: CommittedOffset | null,
): void {
  const record = { groupId, topic, partition, offset };
  shard.transactionalOffsets.supersede(record);
  storeOffset(shard, record);
}

/** Applies a record of an open transaction. Its group exists from now on, even if the transaction aborts. */
export function addTransactionalOffset(
  shard: ShardState,
  producerId: number,
  record: TransactionalOffset,
): void {
  if (record.offset !== null) ensureGroup(shard, record.groupId);
  shard.transactionalOffsets.add(producerId, record);
}

/** A commit for an unknown group creates a group without members, which Kafka calls a simple group. */
function ensureGroup(shard: ShardState, groupId: string): void {
  if (findGroup(shard, groupId) === undefined)
    shard.groups.set(groupId, newClassicGroup(groupId, shard.timers.now));
}

function storeOffset(shard: ShardState, { groupId, topic, partition, offset }: TransactionalOffset): void {
  const stored = offset && skipResetMessages(shard, topic, partition, offset);
  const committed = stored === null || stored.offset < 0 ? undefined : stored.offset;
  shard.onOffsetChanged?.({ at: shard.timers.now, groupId, topic, partition, offset: committed });
  if (stored === null) {
    shard.offsets.delete(groupId, topic, partition);
    return;
  }
  ensureGroup(shard, groupId);
  shard.offsets.set(groupId, topic, partition, stored);
}

/** Applies the offsets of a committed transaction, or discards those of an aborted one. */
export function completeTransaction(shard: ShardState, producerId: number, isCommit: boolean): void {
  for (const record of shard.transactionalOffsets.complete(producerId, isCommit)) storeOffset(shard, record);
}

/** Starts the member timeouts after the log is loaded. */
export function startLoadedGroups(shard: ShardState): void {
  for (const group of [...shard.groups.values()]) {
    for (const member of group.members.values()) rescheduleHeartbeat(shard, group, member);
    const { size } = group.members;
    if (size > shard.configs.maxSize) prepareRebalance(shard, group, { type: 'overCapacity', size });
  }
  startConsumerGroups(shard);
  startStreamsGroups(shard);
  startShareGroups(shard);
}

/** Drops all groups after leadership is lost. Pending requests fail with NOT_COORDINATOR. */
export function unloadGroups(shard: ShardState): void {
  const groups = [...shard.groups.values()];
  shard.timers.cancelAll();
  shard.groups.clear();
  shard.consumerGroups.clear();
  shard.streamsGroups.clear();
  shard.shareGroups.clear();
  for (const { members } of groups) {
    for (const member of members.values()) {
      member.completeJoin(joinGroupError(errorCodes.NOT_COORDINATOR, member.id));
      member.completeSync(syncGroupError(errorCodes.NOT_COORDINATOR));
    }
  }
}

/**
 * Creates a group from its stored metadata. The log stores only the protocol that the group selected. If a
 * member rejoins with additional protocols, this looks like a change and triggers a rebalance.
 */
function toClassicGroup(groupId: string, metadata: GroupMetadata): ClassicGroup {
  const { protocol, protocolType, members } = metadata;
  const group = new ClassicGroup(groupId, {
    state: members.length === 0 ? 'Empty' : 'Stable',
    generation: metadata.generation,
    protocolType: protocolType === '' ? null : protocolType,
    protocolName: protocol,
    leaderId: metadata.leader,
    stateTimestamp: metadata.currentStateTimestamp,
  });
  for (const member of members) {
    const { memberId, groupInstanceId, clientId, clientHost, sessionTimeout, rebalanceTimeout } = member;
    group.add(
      new ClassicMember(
        { memberId, groupInstanceId, clientId, clientHost, protocolType },
        {
          sessionTimeoutMs: sessionTimeout,
          rebalanceTimeoutMs: rebalanceTimeout === -1 ? sessionTimeout : rebalanceTimeout,
          protocols: [{ name: protocol ?? '', metadata: Buffer.from(member.subscription) }],
        },
        Buffer.from(member.assignment),
      ),
    );
  }
  group.refreshSubscribedTopics();
  return group;
}
