/**
 * Tests partition leadership in a cluster after clean shutdowns, crashes, reassignments and preferred leader
 * elections.
 */
import assert from 'node:assert/strict';
import type { PartitionRegistration } from '../../../../src/cluster/broker/controller/metadataImage.ts';
import { alterPartitionReassignmentsApi } from '../../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { TestCluster } from './testCluster.ts';

function getPartition(test: TestCluster): PartitionRegistration | undefined {
  const newest = test.running.sort((a, b) => b.image.offset - a.image.offset)[0];
  return newest?.image.topicsByName.get('orders')?.partitions[0];
}

function waitForPartition(
  test: TestCluster,
  what: string,
  condition: (partition: PartitionRegistration) => boolean,
): void {
  test.until(what, () => {
    const partition = getPartition(test);
    return partition !== undefined && condition(partition);
  });
}

function startCluster(
  replicas: readonly number[],
  configs: Readonly<Record<string, string>> = {},
): TestCluster {
  const test = TestCluster.started({ configs });
  test.createTopic('orders', [replicas]);
  assert.equal(test.produce(replicas[0] ?? 0, 'orders', ['a', 'b'])?.errorCode, 0);
  return test;
}

function stop(test: TestCluster, nodeId: number): void {
  test.cluster.stopNode(nodeId);
  test.until(`${nodeId} has stopped`, () => test.cluster.nodeState(nodeId) === 'stopped');
}

function reassign(test: TestCluster, replicas: readonly number[]): void {
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, replicas }] }];
  const { responses } = test.request(test.controllerId, alterPartitionReassignmentsApi, { topics });
  assert.equal(responses[0]?.partitions[0]?.errorCode, 0);
}

describe('clean shutdown marker', () => {
  it('holds the broker epoch, and is removed once the restarted broker joins the cluster', () => {
    const test = startCluster([2]);
    const epoch = test.cluster.broker(2)?.brokerEpoch;
    assert.equal(test.cluster.disk(2).cleanShutdownEpoch, undefined);
    stop(test, 2);
    assert.equal(test.cluster.disk(2).cleanShutdownEpoch, epoch);
    test.cluster.startNode(2);
    test.until('2 has joined', () => test.cluster.isReady);
    assert.equal(test.cluster.disk(2).cleanShutdownEpoch, undefined);
  });

  it('survives a start that never reaches a controller', () => {
    for (const shutDown of [stop, (test: TestCluster, nodeId: number) => test.cluster.killNode(nodeId)]) {
      const test = startCluster([2]);
      stop(test, 2);
      const marker = test.cluster.disk(2).cleanShutdownEpoch;
      test.network.isCut = (from, to) => from === 2 || to === 2;
      test.cluster.startNode(2);
      test.advance(1_000);
      shutDown(test, 2);
      assert.equal(test.cluster.disk(2).cleanShutdownEpoch, marker);
    }
  });

  it('is not written by a crash', () => {
    const test = startCluster([2]);
    test.cluster.killNode(2);
    assert.equal(test.cluster.disk(2).cleanShutdownEpoch, undefined);
  });

  it('determines whether the last replica is elected cleanly', () => {
    for (const [shutDown, recoveryState] of [
      [stop, 0],
      [(test: TestCluster, nodeId: number) => test.cluster.killNode(nodeId), 1],
    ] as const) {
      const test = startCluster([2]);
      shutDown(test, 2);
      waitForPartition(test, 'there is no leader', ({ leader, elr }) => leader === -1 && elr.includes(2));
      test.cluster.startNode(2);
      waitForPartition(test, '2 leads', ({ leader }) => leader === 2);
      assert.equal(getPartition(test)?.leaderRecoveryState, recoveryState);
      assert.equal(test.replica(2, 'orders').log.logEndOffset, 2);
    }
  });
});

describe('partition reassignment', () => {
  it('copies the records and deletes the old replica', () => {
    const test = startCluster([1]);
    const id = test.topicId('orders');
    reassign(test, [2, 3]);
    waitForPartition(test, 'the reassignment is complete', ({ replicas }) => replicas.join() === '2,3');
    test.until('the log is deleted', () => test.cluster.disk(1).log(id, 0) === undefined);
    for (const nodeId of [2, 3]) assert.equal(test.cluster.disk(nodeId).log(id, 0)?.logEndOffset, 2);
    assert.equal(test.produce(2, 'orders', ['c'])?.baseOffset, 2);
  });

  it('deletes the old replica when an offline broker returns', () => {
    const test = startCluster([1, 2]);
    const id = test.topicId('orders');
    stop(test, 2);
    reassign(test, [1]);
    assert.ok(test.cluster.disk(2).log(id, 0) !== undefined);
    test.cluster.startNode(2);
    test.until('the log is deleted', () => test.cluster.disk(2).log(id, 0) === undefined);
  });
});

describe('preferred leaders', () => {
  for (const [enabled, leader] of [
    ['true', 1],
    ['false', 2],
  ] as const) {
    it(`leaves broker ${leader} as leader after broker 1 returns, with auto.leader.rebalance.enable=${enabled}`, () => {
      const test = startCluster([1, 2], {
        'auto.leader.rebalance.enable': enabled,
        'leader.imbalance.check.interval.seconds': '5',
      });
      stop(test, 1);
      waitForPartition(test, '2 leads', (partition) => partition.leader === 2);
      test.cluster.startNode(1);
      waitForPartition(test, '1 is in sync', ({ isr }) => isr.length === 2);
      test.advance(20_000);
      assert.equal(getPartition(test)?.leader, leader);
    });
  }

  it('restores more leaders than fit in one batch without waiting for the next check', () => {
    const test = TestCluster.started({ configs: { 'leader.imbalance.check.interval.seconds': '60' } });
    const count = 1_100;
    test.createTopic('orders', new Array<readonly number[]>(count).fill([1, 2]));
    const ledBy1 = (): number =>
      (test.cluster.broker(2)?.image.topicsByName.get('orders')?.partitions ?? []).filter(
        ({ leader }) => leader === 1,
      ).length;
    stop(test, 1);
    test.until('2 leads', () => ledBy1() === 0);
    test.cluster.startNode(1);
    test.until('the first imbalance check', () => ledBy1() > 0, 70_000);
    test.advance(1_000);
    assert.equal(ledBy1(), count);
  });
});

describe('changing min.insync.replicas', () => {
  it('clears the ELR, and the ISR can still expand', () => {
    const test = TestCluster.started();
    test.createTopic('orders', [[1, 2]], { 'min.insync.replicas': '2' });
    stop(test, 2);
    waitForPartition(test, '2 is eligible', ({ isr, elr }) => isr.join() === '1' && elr.join() === '2');
    const value = { resourceType: 2, resourceName: 'orders', name: 'min.insync.replicas', value: '1' };
    test.cluster.broker(test.controllerId)?.controller?.apply(
      () => ({ records: [{ type: 'Config', value }], response: undefined }),
      () => {},
    );
    waitForPartition(test, 'the ELR is empty', ({ elr }) => elr.length === 0);
    test.cluster.startNode(2);
    waitForPartition(test, '2 is in sync', ({ isr }) => isr.length === 2);
  });
});

describe('fencing a broker', () => {
  it('does not retry a delayed operation once per watched partition', () => {
    const partitions = 50;
    const test = TestCluster.started();
    test.createTopic('orders', Array(partitions).fill([1, 2]));
    const leader = test.cluster.broker(1);
    assert.ok(leader !== undefined);
    const keys = Array.from({ length: partitions }, (_, index) => `${test.topicId('orders')}:${index}`);
    let tries = 0;
    const operation = {
      tryComplete: () => {
        tries += 1;
        return false;
      },
      expire: () => {},
    };
    leader.purgatory.tryCompleteElseWatch(operation, keys, Number.POSITIVE_INFINITY);
    test.cluster.killNode(3);
    test.until('it is fenced', () => !leader.image.isActive(3));
    assert.ok(tries > 1 && tries < partitions, `${tries} tries`);
  });
});
