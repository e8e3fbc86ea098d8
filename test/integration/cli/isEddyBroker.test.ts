/** Tests the check that precedes the use of a port after the first one. */
import assert from 'node:assert/strict';
import { isEddyBroker } from '../../../src/cli/common/isEddyBroker.ts';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';

describe('isEddyBroker', () => {
  let server: Awaited<ReturnType<typeof startCluster>>;
  const getAddress = (index: number): string => `127.0.0.1:${server.nodes[index]?.port}`;

  before(async () => {
    const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
    server = await startCluster(
      { ...defaults, ports: [0, 0], memoryLimitMebibytes: 64, topics: [] },
      { onFailure: assert.ifError, log() {}, memoryChanged() {} },
    );
  });
  after(() => server.close());

  it('accepts a port only with the ID of its broker', async () => {
    assert.equal(await isEddyBroker(getAddress(1), 2), true);
    assert.equal(await isEddyBroker(getAddress(0), 2), false);
  });

  it('accepts a broker whose Metadata requests fail, so that the fault can be healed', async () => {
    const profile = { id: 'test', name: '', bootstrapServers: [getAddress(0)] };
    const client = new ClusterClient({ profile });
    try {
      const fault = { api: 'Metadata', effect: { kind: 'disconnect' } } as const;
      await (await client.eddy())?.request({ type: 'injectFaultIntoAll', fault }, 'done');
    } finally {
      await client.close();
    }
    assert.equal(await isEddyBroker(getAddress(1), 2), true);
  });
});
