/**
 * Share groups in the explorer. They have start offsets instead of committed offsets, which an administrator
 * can alter and delete.
 */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { ConnectionPool } from '../../../src/client/connection/connectionPool.ts';
import { Coordinator } from '../../../src/client/groups/coordinator.ts';
import { shareGroupHeartbeatApi } from '../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { isKafkaAtLeast } from '../cluster.ts';
import { cleanUp, eventually, expectFailure, unique } from '../support.ts';
import { createTestTopic, openClient, profile } from './clients.ts';

describe('the start offsets of a share group', () => {
  const clean = cleanUp();

  it('can be altered and deleted only while the group is empty', async function () {
    if (!isKafkaAtLeast(4.4)) this.skip();
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    const groupId = unique('share');
    const pool = new ConnectionPool(profile(), { clientId: 'worker' });
    clean.defer(() => pool.close());
    const coordinator = new Coordinator(pool, groupId);
    const memberId = randomUUID();
    const heartbeat = async (memberEpoch: number): Promise<void> => {
      const body = { groupId, memberId, memberEpoch, subscribedTopicNames: [topic] };
      coordinator.check((await coordinator.request(shareGroupHeartbeatApi, body)).errorCode);
    };
    await eventually('a member', async () => {
      await heartbeat(0);
      return true;
    });
    const offsets = [0, 1].map((partition) => ({ topic, partition, offset: 0 }));
    const error = await expectFailure(client.admin.alterShareOffsets(groupId, offsets));
    assert.equal(error.name, 'NON_EMPTY_GROUP');
    await heartbeat(-1);
    assert.deepEqual((await client.admin.alterShareOffsets(groupId, offsets)).failures, []);
    const { type, partitions } = await client.describeGroup(groupId);
    assert.equal(type, 'share');
    assert.deepEqual(
      partitions.map(({ startOffset, committed }) => [startOffset, committed]),
      [
        [0, undefined],
        [0, undefined],
      ],
    );
    await client.admin.deleteShareOffsets(groupId, [topic]);
    assert.deepEqual((await client.describeGroup(groupId)).partitions, []);
  });
});
