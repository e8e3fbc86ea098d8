/** Tests the cluster's worker thread, started and stopped in the same way as by the editor. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { ServerOptions } from '../../../../src/cluster/server/control.ts';
import { EmbeddedCluster } from '../../../../src/services/clusters/embedded/embeddedCluster.ts';
import { createClusterWorker } from '../../../../src/services/threads/controlChannel.ts';
import { RawClient } from '../../../storedData/rawClient.ts';
import { temporaryDirectory } from '../../../unit/cluster/server/storage/temporaryDirectory.ts';

const worker = join(import.meta.dirname, '../../../../src/cluster/server/worker.ts');

describe('the worker of a cluster', () => {
  const directory = temporaryDirectory();
  const cluster = new EmbeddedCluster(
    () => createClusterWorker(worker),
    () => {},
    () => {},
  );

  async function start(options: Partial<ServerOptions> = {}): Promise<void> {
    const result = await cluster.start({
      ports: [0],
      autoCreateTopics: true,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      memoryLimitMebibytes: 64,
      topics: [],
      ...options,
    });
    assert.ok(result.kind === 'running');
  }

  const createClient = (): RawClient => new RawClient(Number(cluster.bootstrapServers[0]?.split(':')[1]));

  it('reports the additional addresses of a broker as soon as it runs', async () => {
    await start({
      listeners: [{ brokers: [{ host: 'proxy', port: 7000, loopbackPort: 0 }], skipsSasl: false }],
    });
    const { state } = cluster;
    await cluster.stop();
    assert.ok(state.kind === 'running');
    assert.deepEqual(state.nodes[0]?.additionalAddresses, ['proxy:7000']);
  });

  it('passes the data to the next worker only through a data directory', async () => {
    const storage = { directory: directory(), flush: 'os' } as const;
    await start({ storage });
    await createClient().createTopic('orders', {});
    await cluster.stop();
    await start();
    assert.deepEqual(await createClient().topics(), []);
    await cluster.stop();
    await start({ storage });
    assert.deepEqual(await createClient().topics(), ['orders']);
    await cluster.stop();
  });

  it('reads the replicas while all brokers are down, and nothing after the cluster has stopped', async () => {
    await start({ topics: [{ name: 'orders', partitions: 1 }] });
    const control = cluster.control ?? assert.fail('the cluster is not running');
    await control.changeNode({ type: 'killNode', nodeId: 1 });
    const partitions = await control.readReplicas('orders', [0]);
    await cluster.stop();
    const replicas = [{ nodeId: 1, endOffset: 0, isLeading: false }];
    assert.deepEqual(partitions, [{ partition: 0, leader: 1, isr: [1], replicas }]);
    assert.equal(await control.readReplicas('orders', [0]), undefined);
  });

  it('reports the client that published each message', async () => {
    await start();
    const profile = { id: 'embedded', name: '', bootstrapServers: cluster.bootstrapServers };
    const clients = ['order-service', 'stock-service'].map(
      (clientId) => new ClusterClient({ profile, clientId }),
    );
    try {
      for (const client of clients) await client.produce([{ topic: 'orders', value: Buffer.from('a') }]);
      const positions = [0, 1, 2].map((offset) => ({ topic: 'orders', partition: 0, offset }));
      assert.deepEqual(await cluster.findPublishers(positions), [
        'order-service',
        'stock-service',
        undefined,
      ]);
    } finally {
      await Promise.all(clients.map((client) => client.close()));
      await cluster.stop();
    }
  });
});
