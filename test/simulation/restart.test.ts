/** Tests the restart of a persistent cluster in simulated time, with the configs of the embedded cluster. */
// @slow

import assert from 'node:assert/strict';
import type { PartitionRegistration } from '../../src/cluster/broker/controller/metadataImage.ts';
import { developmentConfigs } from '../../src/cluster/server/startCluster.ts';
import { assertError, startTime, TestCluster } from '../unit/cluster/broker/testCluster.ts';

/** Covers two periodic leader rebalances. */
const observationMs = 11_000;

const shutdowns: Readonly<Record<string, (test: TestCluster) => void>> = {
  'a clean shutdown': ({ cluster }) => cluster.close(),
  'a crash': ({ cluster }) => {
    for (const nodeId of cluster.nodeIds) cluster.killNode(nodeId);
  },
  'a shutdown while a broker was down': (test) => {
    test.cluster.killNode(1);
    test.until('broker 2 leads', () => test.replica(2, 'orders').role === 'leader');
    assertError(test.produce(2, 'orders', ['b'])?.errorCode, 'NONE');
    test.cluster.close();
  },
};

describe('full cluster restart', () => {
  for (const nodes of [1, 2, 3, 5]) {
    it(`starts and restarts ${nodes} nodes without waiting for a timer`, () => {
      const test = new TestCluster({ nodes });
      const { cluster } = test;
      cluster.start();
      assert.ok(cluster.isReady);
      cluster.close();
      assert.ok(restart(test));
      assert.equal(test.now, startTime);
    });
  }

  for (const [name, shutDown] of Object.entries(shutdowns)) {
    for (const seed of [1, 2, 3]) {
      it(`changes no partition once it has settled after ${name} (seed ${seed})`, () => {
        const test = startWithTopic(6, seed);
        shutDown(test);
        assert.ok(restart(test));
        const settled = getPartitions(test);
        assert.equal(settled.map(({ leader }) => leader).join(), '1,2,3,1,2,3');
        assert.equal(test.replica(1, 'orders').highWatermark, test.replica(2, 'orders').log.logEndOffset);
        test.advance(observationMs);
        assert.deepEqual(getPartitions(test), settled);
      });
    }
  }

  for (const nodes of [2, 3]) {
    it(`accepts records after a crash during the first start of ${nodes} nodes`, () => {
      for (let seed = 1; seed <= 20; seed++) {
        const test = new TestCluster({ nodes, seed, configs: developmentConfigs });
        const { cluster, network } = test;
        // Without a delay, the whole start takes no simulated time.
        for (const nodeId of cluster.nodeIds) network.injectFault(nodeId, { kind: 'slow', delayMs: 5 });
        cluster.start();
        test.advance(seed * 5);
        const crashedId = (seed % nodes) + 1;
        cluster.killNode(crashedId);
        for (const nodeId of cluster.nodeIds) network.clearFault(nodeId);
        cluster.startNode(crashedId);
        test.until(`the cluster is ready (seed ${seed})`, () => cluster.isReady);
        test.createTopic('orders', [cluster.nodeIds]);
        assertError(test.produce(1, 'orders', ['a'])?.errorCode, 'NONE');
      }
    });
  }

  it('settles more partitions than one round of elections covers', () => {
    const test = startWithTopic(1_600);
    test.cluster.close();
    assert.ok(restart(test));
    assert.ok(getPartitions(test).every(({ leader, replicas }) => leader === replicas[0]));
  });

  it('elects no preferred leaders if the leader rebalance is disabled', () => {
    const test = startWithTopic(6, 1, { 'auto.leader.rebalance.enable': 'false' });
    test.cluster.close();
    assert.ok(restart(test));
    assert.ok(getPartitions(test).every(({ isr }) => isr.length === 3));
    assert.ok(getPartitions(test).some(({ leader, replicas }) => leader !== replicas[0]));
  });

  it('finishes the start if a replica cannot catch up', () => {
    const test = startWithTopic(6);
    test.cluster.close();
    // Both nodes can still reach the controller, which is node 1.
    test.network.isCut = (from, to) => from === 2 && to === 3;
    assert.equal(restart(test), false);
    assert.ok(test.cluster.isReady);
  });
});

function startWithTopic(
  partitions: number,
  seed = 1,
  configs: Readonly<Record<string, string>> = {},
): TestCluster {
  const test = TestCluster.started({ seed, configs: { ...developmentConfigs, ...configs } });
  const assignments = Array.from({ length: partitions }, (_, index) =>
    [index, index + 1, index + 2].map((position) => (position % 3) + 1),
  );
  test.createTopic('orders', assignments);
  assertError(test.produce(1, 'orders', ['a'])?.errorCode, 'NONE');
  return test;
}

/** Returns true if the leaders have settled. The start must finish before the first periodic rebalance. */
function restart(test: TestCluster): boolean {
  const results: boolean[] = [];
  test.cluster.start();
  test.cluster.settle((isSettled) => results.push(isSettled));
  test.until('the start has finished', () => results.length > 0, 4_000);
  return results[0] === true;
}

function getPartitions(test: TestCluster): readonly PartitionRegistration[] {
  const topic = test.cluster.broker(test.controllerId)?.image.topicsByName.get('orders');
  assert.ok(topic !== undefined);
  return [...topic.partitions];
}
