/** Creates many consumer groups with raw requests, and keeps their members alive without fetching. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { encodeAssignment, encodeSubscription } from '../../src/client/groups/consumerProtocol.ts';
import { findCoordinatorApi } from '../../src/formats/protocol/messages/findCoordinator.ts';
import { heartbeatApi } from '../../src/formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../src/formats/protocol/messages/joinGroup.ts';
import { syncGroupApi } from '../../src/formats/protocol/messages/syncGroup.ts';
import { connectRaw, type RawConnection } from './rawConnection.ts';
import { topic } from './requests.ts';

/** The default of the Java client and librdkafka. */
const heartbeatIntervalMs = 3_000;
const heartbeatSlices = 100;

export function connectClient(servers: string): ClusterClient {
  return new ClusterClient({ profile: { id: 'bench', name: 'bench', bootstrapServers: servers.split(',') } });
}

/** Each group commits offset 0 of the topic. */
export async function createGroups(servers: string, count: number): Promise<readonly string[]> {
  const client = connectClient(servers);
  const groupIds = Array.from({ length: count }, (_, index) => `group-${index}`);
  for (const groupId of groupIds)
    await client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 0 }]);
  await client.close();
  return groupIds;
}

/**
 * Gives each group one member, whose heartbeats are spread over the interval, until the signal is aborted.
 */
export async function joinGroups(
  servers: string,
  groupIds: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const brokers = servers.split(',').map((address) => connectRaw(address));
  const heartbeats: (() => Promise<unknown>)[] = [];
  for (const groupId of groupIds) {
    const { broker, member } = await joinGroup(brokers, groupId);
    heartbeats.push(() => broker.request(heartbeatApi, 2, member));
  }
  const sendHeartbeats = async (): Promise<void> => {
    for (let slice = 0; !signal.aborted; slice = (slice + 1) % heartbeatSlices) {
      const pause = sleep(heartbeatIntervalMs / heartbeatSlices);
      for (let index = slice; index < heartbeats.length; index += heartbeatSlices)
        await heartbeats[index]?.();
      await pause;
    }
    for (const broker of brokers) broker.close();
  };
  void sendHeartbeats();
}

/** Returns the connection to the coordinator, and the fields that identify the member in a request. */
export async function joinGroup(
  brokers: readonly RawConnection[],
  groupId: string,
  assigned = { topic, partitions: [0] },
) {
  const found = await brokers[0]?.request(findCoordinatorApi, 2, { key: groupId, keyType: 0 });
  const broker = brokers[(found?.nodeId ?? 0) - 1];
  assert.ok(broker !== undefined, `${groupId} has no coordinator`);
  const protocols = [{ name: 'range', metadata: encodeSubscription([assigned.topic]) }];
  const request = { groupId, memberId: '', sessionTimeoutMs: 120_000, protocolType: 'consumer', protocols };
  const joined = await broker.request(joinGroupApi, 3, { ...request, rebalanceTimeoutMs: 60_000 });
  assert.ok(joined?.errorCode === 0, `${groupId} could not be joined`);
  const member = { groupId, generationId: joined.generationId, memberId: joined.memberId };
  const assignments = [{ memberId: joined.memberId, assignment: encodeAssignment([assigned]) }];
  assert.equal((await broker.request(syncGroupApi, 2, { ...member, assignments }))?.errorCode, 0);
  return { broker, member };
}
