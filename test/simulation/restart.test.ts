/** Tests the restart of a persistent cluster in simulated time, with the configs of the embedded cluster. */
import assert from 'node:assert/strict';
import { developmentConfigs } from '../../src/server/startCluster.ts';
import { TestCluster } from '../unit/broker/testCluster.ts';

const rebalanceTimeoutMs = 10_000;

describe('full cluster restart', () => {
  for (const seed of [1, 2, 3, 4, 5]) {
    it(`balances the leaders across the brokers within seconds (seed ${seed})`, () => {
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
