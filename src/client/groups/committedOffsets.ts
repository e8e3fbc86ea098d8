/** Fetches the committed offsets of groups in one request, or in one request per group before Kafka 3.0. */
import { zeroUuid } from '../../formats/protocol/bytes.ts';
import { offsetFetchApi } from '../../formats/protocol/messages/offsetFetch.ts';
import type { Decoded } from '../../formats/protocol/schema.ts';
import type { BrokerAddress } from '../connection/brokerConnection.ts';
import type { ConnectionPool } from '../connection/connectionPool.ts';

/** The first OffsetFetch version that takes several groups (KIP-709). */
const minBatchedGroupsVersion = 8;

export type CommittedOffsets = Decoded<typeof offsetFetchApi.response>['groups'][number];

/**
 * @param broker the groups' coordinator
 * @returns one entry per group, each with its own error code
 */
export async function fetchCommittedOffsets(
  pool: ConnectionPool,
  broker: BrokerAddress,
  groupIds: readonly string[],
): Promise<readonly CommittedOffsets[]> {
  if (groupIds.length === 0) return [];
  if ((await pool.version(offsetFetchApi, broker)) >= minBatchedGroupsVersion) {
    const groups = groupIds.map((groupId) => ({ groupId, topics: null }));
    return (await pool.request(offsetFetchApi, broker, { groups })).groups;
  }
  return await Promise.all(
    groupIds.map(async (groupId) => {
      const { topics, errorCode } = await pool.request(offsetFetchApi, broker, { groupId, topics: null });
      return { groupId, errorCode, topics: topics.map((topic) => ({ ...topic, topicId: zeroUuid })) };
    }),
  );
}
