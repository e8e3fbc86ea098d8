/** Deletes committed offsets on an OffsetDelete request (KIP-496) and when their topic is deleted. */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { type AnyGroup, findGroup } from './anyGroup.ts';
import { isWritten } from './coordinatorLog.ts';
import { offsetDeleteError, toCoordinatorError } from './errorResponses.ts';
import { applyOffset } from './loading.ts';
import type { OffsetDeleteRequest, OffsetDeleteResponse, Respond } from './messageTypes.ts';
import { offsetTombstone } from './records.ts';
import type { ShardState } from './shardState.ts';

interface OffsetKey {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
}

/**
 * Handles OffsetDelete. The request fails with INVALID_GROUP_ID, GROUP_ID_NOT_FOUND, or NON_EMPTY_GROUP if
 * the group has members that are not consumers. The result for each partition is NONE,
 * UNKNOWN_TOPIC_OR_PARTITION or GROUP_SUBSCRIBED_TO_TOPIC.
 */
export function deleteOffsets(
  shard: ShardState,
  request: OffsetDeleteRequest,
  respond: Respond<OffsetDeleteResponse>,
): void {
  const { groupId } = request;
  const group = findGroup(shard, groupId);
  const error = validateGroup(group, groupId);
  if (error !== errorCodes.NONE || group === undefined) {
    respond(offsetDeleteError(error));
    return;
  }
  const partitionError = (topic: string, partition: number): number => {
    if (!shard.topics.hasPartition(topic, partition)) return errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    return group.isSubscribedTo(topic) ? errorCodes.GROUP_SUBSCRIBED_TO_TOPIC : errorCodes.NONE;
  };
  const topics = request.topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex }) => ({
      partitionIndex,
      errorCode: partitionError(name, partitionIndex),
    })),
  }));
  const keys = topics.flatMap(({ name, partitions }) =>
    partitions
      .filter(({ errorCode }) => errorCode === errorCodes.NONE)
      .map(({ partitionIndex }) => ({ groupId, topic: name, partition: partitionIndex }))
      .filter(({ topic, partition }) => hasOffset(shard, groupId, topic, partition)),
  );
  removeOffsets(shard, keys, (appendError) =>
    respond(
      appendError === 0
        ? { errorCode: errorCodes.NONE, throttleTimeMs: 0, topics }
        : offsetDeleteError(toCoordinatorError(appendError)),
    ),
  );
}

/** Deletes the offsets of a deleted topic. Keeps the offsets of a newer topic with the same name. */
export function deleteOffsetsOfTopic(shard: ShardState, name: string, topicId: string): void {
  const keys: OffsetKey[] = [];
  for (const groupId of shard.offsets.groupIds()) {
    for (const [partition, committed] of shard.offsets.getGroupOffsets(groupId).get(name) ?? []) {
      if (committed.topicId !== zeroUuid && committed.topicId !== topicId) continue;
      keys.push({ groupId, topic: name, partition });
    }
  }
  removeOffsets(shard, keys, () => {});
}

function validateGroup(group: AnyGroup | undefined, groupId: string): number {
  if (groupId === '') return errorCodes.INVALID_GROUP_ID;
  if (group === undefined || group.kind === 'share') return errorCodes.GROUP_ID_NOT_FOUND;
  const areConsumers = group.kind !== 'classic' || group.usesConsumerProtocol;
  return group.state === 'Empty' || areConsumers ? errorCodes.NONE : errorCodes.NON_EMPTY_GROUP;
}

function hasOffset(shard: ShardState, groupId: string, topic: string, partition: number): boolean {
  return (
    shard.offsets.get(groupId, topic, partition) !== undefined ||
    shard.offsets.isPending(groupId, topic, partition) ||
    shard.transactionalOffsets.has(groupId, topic, partition)
  );
}

function removeOffsets(shard: ShardState, keys: readonly OffsetKey[], done: (error: number) => void): void {
  const records = keys.map(({ groupId, topic, partition }) => offsetTombstone(groupId, topic, partition));
  shard.log.append(records, (error) => {
    if (isWritten(error)) {
      for (const { groupId, topic, partition } of keys) applyOffset(shard, groupId, topic, partition, null);
    }
    done(error);
  });
}
