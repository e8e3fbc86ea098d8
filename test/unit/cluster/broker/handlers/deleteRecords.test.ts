/** Tests DeleteRecords in a cluster: waiting for replicas, propagation to followers, and restarts. */
import assert from 'node:assert/strict';
import { deleteRecordsApi } from '../../../../../src/formats/protocol/messages/deleteRecords.ts';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import { assertError, fetchBody, TestCluster } from '../testCluster.ts';

function startCluster(): TestCluster {
  const test = TestCluster.started();
  test.createTopic('orders', [[1, 2, 3]]);
  test.produce(1, 'orders', ['a', 'b', 'c']);
  test.produce(1, 'orders', ['d']);
  return test;
}

function startDelete(test: TestCluster, offset: number, timeoutMs = 5_000) {
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, offset }] }];
  return test.client(1).sendRequest(deleteRecordsApi, { topics, timeoutMs });
}

function getPartitionResult({ response }: ReturnType<typeof startDelete>) {
  const [partition] = response?.topics[0]?.partitions ?? [];
  return partition;
}

describe('DeleteRecords', () => {
  it('responds as soon as all replicas have the new start offset, without waiting for a long poll', () => {
    const test = startCluster();
    const before = test.now;
    const pending = startDelete(test, 2);
    test.until('a response', () => pending.response !== undefined, 100);
    assert.ok(test.now - before < 100);
    assert.deepEqual(getPartitionResult(pending), { partitionIndex: 0, lowWatermark: 2, errorCode: 0 });
    for (const node of [1, 2, 3]) assert.equal(test.replica(node, 'orders').log.logStartOffset, 2);
  });

  it('times out with the low watermark if a live replica does not follow', () => {
    const test = startCluster();
    test.network.isCut = (from, to) => from === 3 && to === 1;
    const pending = startDelete(test, 3, 300);
    test.until('a response', () => pending.response !== undefined, 400);
    assertError(getPartitionResult(pending)?.errorCode, 'REQUEST_TIMED_OUT');
    assert.equal(getPartitionResult(pending)?.lowWatermark, 0);
    assert.equal(
      test.replica(1, 'orders').log.logStartOffset,
      3,
      'the leader has deleted the records anyway',
    );
  });

  it('does not wait for a dead broker, which catches up when it returns', () => {
    const test = startCluster();
    test.cluster.killNode(3);
    test.until('the broker is fenced', () => test.cluster.broker(1)?.image.isActive(3) === false);
    const pending = startDelete(test, 3);
    test.until('a response', () => pending.response !== undefined, 1_000);
    assert.deepEqual(getPartitionResult(pending), { partitionIndex: 0, lowWatermark: 3, errorCode: 0 });
    test.cluster.startNode(3);
    test.until('it is in sync', () => test.replica(1, 'orders').isr.length === 3);
    assert.equal(test.replica(3, 'orders').log.logStartOffset, 3);
  });

  it('completes when the lagging broker dies', () => {
    const test = startCluster();
    test.network.isCut = (from, to) => from === 3 && to === 1;
    const pending = startDelete(test, 3, 20_000);
    test.advance(100);
    assert.equal(pending.response, undefined);
    test.cluster.killNode(3);
    test.until('a response', () => pending.response !== undefined, 10_000);
    assert.deepEqual(getPartitionResult(pending), { partitionIndex: 0, lowWatermark: 3, errorCode: 0 });
  });

  it('keeps the start offset after all nodes restart', () => {
    const test = startCluster();
    const pending = startDelete(test, 2);
    test.until('a response', () => pending.response !== undefined);
    for (const node of [1, 2, 3]) test.cluster.killNode(node);
    for (const node of [1, 2, 3]) test.cluster.startNode(node);
    const findLeader = () =>
      [1, 2, 3].find((node) => {
        const id = test.topicId('orders');
        return test.cluster.broker(node)?.replicas.find(id, 0)?.role === 'leader';
      });
    test.until('a leader', () => test.cluster.isReady && findLeader() !== undefined);
    const leader = findLeader() as number;
    assert.equal(test.replica(leader, 'orders').log.logStartOffset, 2);
    const read = (offset: number) =>
      test.request(leader, fetchApi, fetchBody('orders', offset), 12).responses[0]?.partitions[0];
    assertError(read(1)?.errorCode, 'OFFSET_OUT_OF_RANGE');
    test.until('the high watermark', () => (read(2)?.records?.length ?? 0) > 0);
  });

  it('fails with NOT_LEADER_OR_FOLLOWER if leadership moves while it waits', () => {
    const test = startCluster();
    test.network.isCut = (from, to) => from === 3 && to === 1;
    const pending = startDelete(test, 3, 20_000);
    test.cluster.stopNode(1);
    test.until('a response', () => pending.response !== undefined, 10_000);
    assertError(getPartitionResult(pending)?.errorCode, 'NOT_LEADER_OR_FOLLOWER');
    assert.equal(getPartitionResult(pending)?.lowWatermark, -1);
  });
});
