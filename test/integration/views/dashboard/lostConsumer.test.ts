/** Tests the changes to a group whose coordinator has failed while its consumer was running. */
// @slow
import assert from 'node:assert/strict';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import { changeEmptyGroup, type GroupWait } from '../../../../src/client/groups/changeEmptyGroup.ts';
import {
  deleteStoppedGroups,
  executeGroupDeletion,
  planGroupDeletion,
} from '../../../../src/client/groups/deleteGroup.ts';
import { executeOffsetDeletion, planOffsetDeletion } from '../../../../src/client/groups/deleteOffsets.ts';
import {
  allTopics,
  executeOffsetReset,
  planOffsetReset,
} from '../../../../src/client/groups/resetOffsets.ts';
import { handleClusterRequest } from '../../../../src/cluster/server/requests/clusterRequests.ts';
import { joinGroupApi } from '../../../../src/formats/protocol/messages/joinGroup.ts';
import { leaveGroupApi } from '../../../../src/formats/protocol/messages/leaveGroup.ts';
import { syncGroupApi } from '../../../../src/formats/protocol/messages/syncGroup.ts';
import { cleanUp, eventually } from '../../../conformance/support.ts';
import { useFolderFixture } from '../../cli/ui/folderFixture.ts';

const groupId = 'billing';
const topic = 'orders';

describe('a group whose coordinator was killed', () => {
  const fixture = useFolderFixture();
  const clean = cleanUp();

  /** The consumer sends no request after the kill, like KafkaJS during its retries. */
  async function start() {
    const topics = [{ name: topic, partitions: 1, replicationFactor: 3 }];
    const { server, client: service } = await fixture.startEddy({ ports: [0, 0, 0], topics });
    await service.produce([{ topic, value: Buffer.from('a') }]);
    await service.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 1 }]);
    const { coordinator } = await service.describeGroup(groupId);
    const { brokers } = await service.metadata();
    const getBroker = (nodeId: number) => brokers.find(({ id }) => id === nodeId) ?? assert.fail('no broker');
    const pool = new ConnectionPool(service.profile, { clientId: 'shop' });
    clean.defer(() => pool.close());
    const protocols = [{ name: 'none', metadata: Buffer.alloc(0) }];
    const terms = { groupId, sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000, protocolType: 'test' };
    const join = (memberId: string) =>
      pool.request(joinGroupApi, getBroker(coordinator), { ...terms, protocols, memberId });
    const { memberId, generationId } = await join((await join('')).memberId);
    const assignments = [{ memberId, assignment: Buffer.alloc(0) }];
    await pool.request(syncGroupApi, getBroker(coordinator), {
      groupId,
      memberId,
      generationId,
      assignments,
      protocolType: 'test',
      protocolName: 'none',
    });
    await server.killNode(coordinator);
    const describe = () => service.describeGroup(groupId).catch(() => undefined);
    const group = await eventually('the next coordinator', describe);
    const expireSession = async (): Promise<void> => {
      await handleClusterRequest(server, { type: 'advance', by: '2m' });
      await eventually('the empty group', async () => (await describe())?.members.length === 0 || undefined);
    };
    const leave = () =>
      pool.request(leaveGroupApi, getBroker(group.coordinator), { groupId, members: [{ memberId }] });
    return { service, expireSession, leave };
  }

  it('waits for the consumer before and after its session expires, until it leaves', async () => {
    const { service, expireSession, leave } = await start();
    const waits: GroupWait[] = [];
    const controller = new AbortController();
    clean.defer(async () => controller.abort());
    let isChanged = false;
    const outcome = changeEmptyGroup(
      service,
      groupId,
      { apply: async () => (isChanged = true) },
      {
        signal: controller.signal,
        pollIntervalMs: 20,
        timeoutMs: 100_000,
        onWaiting: (wait) => waits.push(wait),
      },
    );
    const awaitPolls = async (): Promise<void> => {
      waits.length = 0;
      await eventually('two polls', async () => isChanged || waits.length > 1 || undefined);
      assert.equal(isChanged, false);
      assert.equal(waits.at(-1)?.runningCount, 0);
      assert.ok(waits.at(-1)?.rejoinSeconds);
    };
    await awaitPolls();
    assert.equal((await service.describeGroup(groupId)).members.length, 1);
    await expireSession();
    await awaitPolls();
    await leave();
    assert.equal(await outcome, true);
  });

  it('rejects every change that does not wait, although the group is empty', async () => {
    const { service, expireSession } = await start();
    await expireSession();
    const group = await service.describeGroup(groupId);
    const reset = await planOffsetReset(service, group, { topic: allTopics, target: { kind: 'earliest' } });
    for (const change of [
      () => executeOffsetReset(service, reset),
      () => executeOffsetDeletion(service, planOffsetDeletion(service, group, topic)),
      () => executeGroupDeletion(service, planGroupDeletion(service, group)),
      () => deleteStoppedGroups(service, [group]),
    ])
      await assert.rejects(
        change,
        /billing may still be running. shop lost its connection, and has \d+ s left/,
      );
    assert.equal((await service.describeGroup(groupId)).partitions[0]?.committed, 1);
  });
});
