/** Tests how a plan treats a file with more replicas than the cluster has brokers. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { formatChange } from '../../../../src/services/project/clusterPlan.ts';
import { mergeServerOptions } from '../../../../src/services/project/mergeServerOptions.ts';
import { planTopics } from '../../../../src/services/project/planTopics.ts';

const orders = { partitions: 1, replicationFactor: 3 };

describe('planTopics', () => {
  let server: KafkaServer;
  let service: ClusterClient;

  async function plan(replicationFactor = 3): Promise<readonly string[]> {
    const topics = { orders: { ...orders, replicationFactor }, payments: { replicationFactor: 3 } };
    const plans = await planTopics({ topics }, service, undefined, englishLocalizer);
    return plans.flatMap(({ changes, notes }) => [...changes.map(formatChange), ...notes]);
  }

  beforeEach(async () => {
    const options = mergeServerOptions({ topics: { orders } }, { brokers: 2, port: 0 });
    server = await startCluster(options, {
      onFailure: assert.ifError,
      log: () => {},
      memoryChanged: () => {},
    });
    const bootstrapServers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    service = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers } });
  });

  afterEach(async () => {
    await service.close();
    await server.close();
  });

  it("caps the replicas at an Eddy cluster's number of brokers, as its start does", async () => {
    assert.deepEqual(await plan(), ['create topic payments (replication factor: 2)']);
  });

  it('counts a broker that the metadata omits', async () => {
    const cluster = await service.metadata();
    service.metadata = async () => ({ ...cluster, brokers: cluster.brokers.slice(1) });
    assert.deepEqual(await plan(), ['create topic payments (replication factor: 2)']);
  });

  it('notes a difference that is not caused by the number of brokers', async () => {
    assert.match(
      (await plan(1)).join('\n'),
      /^Topic orders has the replication factor 2, but the file has 1/,
    );
  });

  it('caps nothing on another Kafka', async () => {
    const cluster = await service.metadata();
    service.metadata = async () => ({ ...cluster, clusterId: 'MkU3OEVBNTcwNTJENDM2Qk' });
    assert.match(
      (await plan()).join('\n'),
      /but the file has 3.*\ncreate topic payments \(replication factor: 3\)/,
    );
  });
});
