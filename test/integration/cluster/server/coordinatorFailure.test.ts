/** Tests that a closed connection counts as an outage of the coordinator only if that broker is down. */
import assert from 'node:assert/strict';
import { isToolClientId } from '../../../../src/base/kafka/eddyIds.ts';
import { eventually } from '../../../conformance/support.ts';
import { useFolderFixture } from '../../cli/ui/folderFixture.ts';

describe('An outage of the coordinator', () => {
  const { startEddy, defer } = useFolderFixture();

  async function start() {
    const { server, client } = await startEddy();
    await client.produce([{ topic: 'orders', value: Buffer.from('a') }]);
    await new Promise((onRecord, reject) => {
      client
        .consume({ groupId: 'billing', topics: ['orders'], from: 'earliest' }, { onRecord, onError() {} })
        .catch(reject);
    });
    const { members } = await client.describeGroup('billing');
    assert.ok(isToolClientId(members[0]?.clientId ?? ''));
    const { outages } = server.monitor.groups.readHistorySource().deliveries;
    return { server, findBroker: () => outages.find(['billing'], '', Date.now())?.brokerId };
  }

  it('starts when the broker is killed', async () => {
    const { server, findBroker } = await start();
    server.killNode(1);
    defer(() => server.startNode(1));
    assert.equal(findBroker(), 1);
  });

  it('does not start when a running broker closes a connection', async () => {
    const { server, findBroker } = await start();
    server.injectFault(1, { api: 'Heartbeat', effect: { kind: 'disconnect' }, times: 1 });
    await eventually('the disconnect', () => (server.nodes[0]?.faults?.length ? undefined : true));
    assert.equal(findBroker(), undefined);
  });
});
