/**
 * Handles OffsetFetch, versions 1 to 10. From v8, a request can contain several groups. Each group is handled
 * by the coordinator shard that owns it. From v10, topics are identified by ID.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { noCommittedOffset, offsetFetchError } from './errorResponses.ts';
import type {
  OffsetFetchedGroup,
  OffsetFetchedTopic,
  OffsetFetchGroup,
  OffsetFetchRequest,
  OffsetFetchResponse,
  Respond,
} from './messageTypes.ts';
import { validateOffsetFetch } from './offsetChecks.ts';
import type { CommittedOffset } from './offsetStore.ts';
import type { ShardState } from './shardState.ts';

export interface OffsetFetchOptions {
  readonly apiVersion: number;
  /** If true, the fetch waits for pending commits instead of returning older offsets (KIP-447). */
  readonly requireStable: boolean;
}

/**
 * Returns the requested groups in the format of v8 and later. An older request is converted to a list with
 * one group.
 */
export function offsetFetchGroups(
  request: OffsetFetchRequest,
  apiVersion: number,
): readonly OffsetFetchGroup[] {
  if (apiVersion >= 8) return request.groups;
  const topics = request.topics?.map((topic) => ({ ...topic, topicId: zeroUuid })) ?? null;
  return [{ groupId: request.groupId, memberId: null, memberEpoch: -1, topics }];
}

/** Builds the response from the results per group. Versions before 8 have exactly one group. */
export function offsetFetchResponse(
  groups: readonly OffsetFetchedGroup[],
  apiVersion: number,
): OffsetFetchResponse {
  if (apiVersion >= 8) return { throttleTimeMs: 0, topics: [], errorCode: errorCodes.NONE, groups };
  const [group] = groups;
  return {
    throttleTimeMs: 0,
    topics: group?.topics.map(({ name, partitions }) => ({ name, partitions })) ?? [],
    errorCode: group?.errorCode ?? errorCodes.NONE,
    groups: [],
  };
}

/** Fetches a group's offsets. The offset is -1 if the partition has no commit or the group does not exist. */
export function fetchOffsets(
  shard: ShardState,
  group: OffsetFetchGroup,
  { apiVersion, requireStable }: OffsetFetchOptions,
  respond: Respond<OffsetFetchedGroup>,
): void {
  const { groupId, topics } = group;
  const modernGroup = shard.consumerGroups.get(groupId) ?? shard.streamsGroups.get(groupId);
  const error = modernGroup === undefined ? errorCodes.NONE : validateOffsetFetch(modernGroup, group);
  if (error !== errorCodes.NONE) {
    respond(offsetFetchError(error, group, apiVersion));
    return;
  }
  const read = (): void =>
    respond({
      groupId,
      errorCode: errorCodes.NONE,
      topics:
        topics === null
          ? fetchAllOffsets(shard, groupId, { apiVersion, requireStable })
          : topics.map((topic) => fetchTopicOffsets(shard, groupId, topic, { apiVersion, requireStable })),
    });
  if (requireStable) shard.log.whenSettled(read);
  else read();
}

type RequestedTopic = NonNullable<OffsetFetchGroup['topics']>[number];

function fetchTopicOffsets(
  shard: ShardState,
  groupId: string,
  { name, topicId, partitionIndexes }: RequestedTopic,
  { apiVersion, requireStable }: OffsetFetchOptions,
): OffsetFetchedTopic {
  const topicName = apiVersion >= 10 ? shard.topics.topicName(topicId) : name;
  const partitions = partitionIndexes.map((partition) => {
    if (topicName === undefined) return noCommittedOffset(partition, errorCodes.UNKNOWN_TOPIC_ID);
    if (requireStable && shard.transactionalOffsets.has(groupId, topicName, partition)) {
      return noCommittedOffset(partition, errorCodes.UNSTABLE_OFFSET_COMMIT);
    }
    const committed = shard.offsets.get(groupId, topicName, partition);
    return committed === undefined || hasDifferentTopicId(committed, topicId)
      ? noCommittedOffset(partition)
      : committedPartition(partition, committed);
  });
  return { name: topicName ?? name, topicId, partitions };
}

/**
 * Returns true if the offset was committed for a deleted topic with the same name. A recreated topic does not
 * inherit such offsets.
 */
function hasDifferentTopicId(committed: CommittedOffset, topicId: string): boolean {
  return topicId !== zeroUuid && committed.topicId !== zeroUuid && committed.topicId !== topicId;
}

/** Returns all offsets of a group. From v10, deleted topics are omitted because they have no ID. */
function fetchAllOffsets(
  shard: ShardState,
  groupId: string,
  { apiVersion, requireStable }: OffsetFetchOptions,
): OffsetFetchedTopic[] {
  const topics: OffsetFetchedTopic[] = [];
  for (const [name, offsets] of shard.offsets.getGroupOffsets(groupId)) {
    const topicId = apiVersion >= 10 ? shard.topics.topicId(name) : zeroUuid;
    if (topicId === undefined) continue;
    const partitions = [...offsets].map(([partition, committed]) =>
      requireStable && shard.transactionalOffsets.has(groupId, name, partition)
        ? noCommittedOffset(partition, errorCodes.UNSTABLE_OFFSET_COMMIT)
        : committedPartition(partition, committed),
    );
    topics.push({ name, topicId, partitions });
  }
  return topics;
}

function committedPartition(
  partitionIndex: number,
  { offset, leaderEpoch, metadata }: CommittedOffset,
): OffsetFetchedTopic['partitions'][number] {
  return {
    partitionIndex,
    committedOffset: offset,
    committedLeaderEpoch: leaderEpoch,
    metadata,
    errorCode: errorCodes.NONE,
  };
}
