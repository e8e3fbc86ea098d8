/** Fetch helpers for the raw tests. They use version 12, the last one with topic names. */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import type { RawConnection } from './connection.ts';
import type { RawTopic } from './topics.ts';

export const fetchVersion = 12;

export interface FetchOptions {
  readonly offset?: number;
  readonly partition?: number;
  readonly maxWaitMs?: number;
  readonly minBytes?: number;
  readonly maxBytes?: number;
  readonly partitionMaxBytes?: number;
  readonly currentLeaderEpoch?: number;
  readonly sessionId?: number;
  readonly sessionEpoch?: number;
}

/** Builds a request for one partition. By default, it fetches from offset 0 without waiting. */
export function fetchRequest(topic: Pick<RawTopic, 'name' | 'id'>, options: FetchOptions = {}) {
  const { offset = 0, partition = 0, maxWaitMs = 0, minBytes = 0, maxBytes = 10_000_000 } = options;
  const { partitionMaxBytes = maxBytes, currentLeaderEpoch = -1, sessionId = 0, sessionEpoch = -1 } = options;
  const requested = { partition, fetchOffset: offset, partitionMaxBytes, currentLeaderEpoch };
  const partitions = [{ ...requested, replicaDirectoryId: zeroUuid }];
  const topics = [{ topic: topic.name, topicId: topic.id, partitions }];
  return { maxWaitMs, minBytes, maxBytes, sessionId, sessionEpoch, topics, forgottenTopicsData: [] };
}

/** Fetches one partition and returns its part of the response. */
export async function fetchOne(
  connection: RawConnection,
  topic: Pick<RawTopic, 'name' | 'id'>,
  options: FetchOptions = {},
) {
  const response = await connection.request(fetchApi, fetchVersion, fetchRequest(topic, options));
  assert.equal(response.errorCode, 0);
  const partition = response.responses[0]?.partitions[0];
  assert.ok(partition !== undefined, 'the response does not contain the partition');
  return partition;
}

/** Fetches the records of the first partition. */
export async function fetchAll(connection: RawConnection, topic: RawTopic): Promise<Buffer> {
  const partition = await fetchOne(connection, topic, { maxWaitMs: 2000, minBytes: 1 });
  return partition.records ?? Buffer.alloc(0);
}
