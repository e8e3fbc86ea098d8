/** Distributes the partitions of a topic over connections to their leaders. */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { listOffsetsApi } from '../../src/formats/protocol/messages/listOffsets.ts';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { requestOnce } from './rawConnection.ts';

/** The partitions of one connection. */
export interface LeaderRoute {
  readonly address: string;
  readonly partitions: readonly number[];
}

/** A single broker gets as many connections as three brokers, so that their rates are comparable. */
const minConnections = 3;
const latestTimestamp = -1;

/** Throws if a partition has no leader. */
export async function findLeaderRoutes(address: string, name: string): Promise<readonly LeaderRoute[]> {
  const metadata = await requestOnce(address, metadataApi, 9, {
    topics: [{ name, topicId: zeroUuid }],
    allowAutoTopicCreation: false,
  });
  assert.ok(metadata?.topics[0]?.errorCode === 0, `${name} has no metadata`);
  const { partitions } = metadata.topics[0];
  const leaderIds = new Set(partitions.map(({ leaderId }) => leaderId));
  return [...leaderIds].flatMap((id) => {
    const leader = metadata.brokers.find(({ nodeId }) => nodeId === id);
    assert.ok(leader !== undefined, `a partition of ${name} has no leader`);
    const led = partitions
      .filter(({ leaderId }) => leaderId === id)
      .map(({ partitionIndex }) => partitionIndex);
    const connections = Math.min(led.length, Math.ceil(minConnections / leaderIds.size));
    return Array.from({ length: connections }, (_, connection) => ({
      address: `${leader.host}:${leader.port}`,
      partitions: led.filter((_, position) => position % connections === connection),
    }));
  });
}

/** Returns the high watermarks by partition. Throws if the leader is not ready. */
export async function listEndOffsets(route: LeaderRoute, name: string): Promise<ReadonlyMap<number, number>> {
  const partitions = route.partitions.map((partitionIndex) => ({
    partitionIndex,
    timestamp: latestTimestamp,
  }));
  const request = { replicaId: -1, isolationLevel: 0, topics: [{ name, partitions }] };
  const results = (await requestOnce(route.address, listOffsetsApi, 5, request))?.topics[0]?.partitions;
  assert.ok(results !== undefined, 'ListOffsets received no response');
  for (const { errorCode } of results) assert.equal(errorCode, 0);
  return new Map(results.map(({ partitionIndex, offset }) => [partitionIndex, offset]));
}
