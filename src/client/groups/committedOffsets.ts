/** Fetches the committed offsets of groups in one request, or in one request per group before Kafka 3.0. */
import { zeroUuid } from '../../formats/protocol/bytes.ts';
import { offsetFetchApi } from '../../formats/protocol/messages/offsetFetch.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';
import type { RequestedTopics } from '../connection/groupTopicMemory.ts';
import { isInBackground } from '../connection/inBackground.ts';

/** The first OffsetFetch version that takes several groups (KIP-709). */
const minBatchedGroupsVersion = 8;

export type CommittedOffsets = Decoded<typeof offsetFetchApi.response>['groups'][number];

/**
 * In the background, it may request only the known topics of a group. See `GroupTopicMemory`.
 * @param broker the groups' coordinator
 * @returns one entry per group, each with its own error code
 */
export async function fetchCommittedOffsets(
  pool: ConnectionPool,
  broker: BrokerAddress,
  groupIds: readonly string[],
): Promise<readonly CommittedOffsets[]> {
  if (groupIds.length === 0) return [];
  const { groupTopics, hasDenials, isDisabled } = pool.denialMemory;
  const mayBePartial = isInBackground() && !isDisabled;
  const groups = groupIds.map((groupId) => ({
    groupId,
    topics: mayBePartial ? groupTopics.selectPartitions(groupId, hasDenials) : null,
  }));
  const results = await requestOffsets(pool, broker, groups);
  if (isDisabled) return results;
  const partialIds = new Set(groups.filter(({ topics }) => topics !== null).map(({ groupId }) => groupId));
  for (const result of results) groupTopics.recordOffsets(result, partialIds.has(result.groupId));
  return results;
}

async function requestOffsets(
  pool: ConnectionPool,
  broker: BrokerAddress,
  groups: readonly { readonly groupId: string; readonly topics: RequestedTopics }[],
): Promise<readonly CommittedOffsets[]> {
  if ((await pool.version(offsetFetchApi, broker)) >= minBatchedGroupsVersion) {
    return (await pool.request(offsetFetchApi, broker, { groups })).groups;
  }
  return await Promise.all(
    groups.map(async (group) => {
      const { groupId } = group;
      const { topics, errorCode } = await pool.request(offsetFetchApi, broker, group);
      return { groupId, errorCode, topics: topics.map((topic) => ({ ...topic, topicId: zeroUuid })) };
    }),
  );
}
