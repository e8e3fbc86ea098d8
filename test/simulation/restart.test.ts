/**
 * What a person sees who starts a cluster again that was kept on disk, in simulated time and with the
 * embedded cluster's configs.
 */
import assert from 'node:assert/strict';
import { developmentConfigs } from '../../src/server/startCluster.ts';
import { TestCluster } from '../unit/broker/testCluster.ts';

const rebalanceTimeoutMs = 10_000;

describe('a restart of the whole cluster', () => {
  for (const seed of [1, 2, 3, 4, 5]) {
    it(`leaves the leaders spread over the brokers within seconds (seed ${seed})`, () => {
      const test = TestCluster.started({ seed, configs: developmentConfigs });
      const assignments = [1, 2, 3, 1, 2, 3].map((first) => [first, (first % 3) + 1, ((first + 1) % 3) + 1]);
      test.createTopic('orders', assignments);
      test.cluster.close();
      for (const nodeId of test.cluster.nodeIds) test.cluster.startNode(nodeId);
      test.until('the cluster is ready', () => test.cluster.isReady);
      test.until(
        'the leaders are balanced',
        () => getLeaders(test).join() === '1,2,3,1,2,3',
        rebalanceTimeoutMs,
      );
    });
  }
});

function getLeaders(test: TestCluster): readonly number[] {
  const image = test.cluster.broker(test.controllerId)?.image;
  assert.ok(image !== undefined);
  return image.topicsByName.get('orders')?.partitions.map(({ leader }) => leader) ?? [];
}
