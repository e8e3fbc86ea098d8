/** Tests which errors a group member reports while it joins. */
import assert from 'node:assert/strict';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import { Membership } from '../../../../src/client/groups/membership.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { findCoordinatorApi } from '../../../../src/formats/protocol/messages/findCoordinator.ts';
import { heartbeatApi } from '../../../../src/formats/protocol/messages/heartbeat.ts';
import { joinGroupApi } from '../../../../src/formats/protocol/messages/joinGroup.ts';
import { eventually } from '../../../conformance/support.ts';
import { FakeBroker, handleApi } from '../fakeBroker.ts';

describe('Membership', () => {
  it('reports a missing coordinator only from the second attempt on', async () => {
    let lookups = 0;
    const broker = await FakeBroker.start(
      handleApi(findCoordinatorApi, 2, () => {
        lookups++;
        return { errorCode: errorCodes.COORDINATOR_NOT_AVAILABLE, nodeId: -1, host: '', port: -1 };
      }),
      handleApi(joinGroupApi, 5, () => undefined),
      handleApi(heartbeatApi, 3, () => undefined),
    );
    const profile = { id: 'x', name: 'x', bootstrapServers: [broker.address] };
    const timeouts = { sessionTimeoutMs: 10_000, rebalanceTimeoutMs: 10_000, heartbeatIntervalMs: 1_000 };
    const errors: (readonly [name: string, lookups: number])[] = [];
    const membership = new Membership(
      'classic',
      (requestTimeoutMs) => new ConnectionPool(profile, { clientId: 'test', requestTimeoutMs }),
      { groupId: 'g', topics: ['t'], instanceId: undefined, ...timeouts },
      {
        onAssigned: async () => {},
        onRevoked: async () => {},
        onError: ({ name }) => void errors.push([name, lookups]),
      },
    );
    membership.start();
    const reported = await eventually('an error is reported', () => errors[0]);
    await membership.abandon();
    broker.close();
    assert.deepEqual(reported, ['COORDINATOR_NOT_AVAILABLE', 2]);
  });
});
