/** Tests the restart of a persistent cluster in simulated time, with the configs of the embedded cluster. */
import assert from 'node:assert/strict';
import { developmentConfigs } from '../../src/server/startCluster.ts';
import { TestCluster } from '../unit/broker/testCluster.ts';

const rebalanceTimeoutMs = 10_000;

describe('full cluster restart', () => {
  for (const nodes of [1, 2, 3, 5]) {
    it(`starts and restarts ${nodes} nodes without waiting for a timer`, () => {
      const { cluster } = new TestCluster({ nodes });
      cluster.start();
      assert.ok(cluster.isReady);
      cluster.close();
      cluster.start();
      assert.ok(cluster.isReady);
    });
  }

  for (const seed of [1, 2, 3, 4, 5]) {
    it(`balances the leaders across the brokers within seconds (seed ${seed})`, () => {
      const test = TestCluster.started({ seed, configs: developmentConfigs });
      const assignments = [1, 2, 3, 1, 2, 3].map((first) => [first, (first % 3) + 1, ((first + 1) % 3) + 1]);
      test.createTopic('orders', assignments);
      test.cluster.close();
      test.cluster.start();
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
