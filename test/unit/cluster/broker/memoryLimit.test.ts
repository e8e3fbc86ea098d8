/** Tests which segments the memory limit evicts, and when it rejects producers. */
// @slow

import assert from 'node:assert/strict';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { findCoordinatorApi } from '../../../../src/formats/protocol/messages/findCoordinator.ts';
import { offsetCommitApi } from '../../../../src/formats/protocol/messages/offsetCommit.ts';
import { produceApi } from '../../../../src/formats/protocol/messages/produce.ts';
import { assertError, createBatch, produceBody, TestCluster } from './testCluster.ts';

const mebibyte = 1024 * 1024;
const limitBytes = 8 * mebibyte;
const largeValue = 'x'.repeat(200_000);

function startCluster(topics: Readonly<Record<string, Readonly<Record<string, string>>>>): TestCluster {
  const test = TestCluster.started({
    memoryLimitBytes: limitBytes,
    configs: { 'log.segment.bytes': String(mebibyte) },
  });
  for (const [name, configs] of Object.entries(topics)) test.createTopic(name, [[1, 2, 3]], configs);
  return test;
}

/** Produces large records with the given timestamp to the leader, node 1. */
function fill(test: TestCluster, topic: string, records: number, time = test.now, acks = -1) {
  let last: ReturnType<TestCluster['produce']>;
  for (let count = 0; count < records; count++) {
    const body = produceBody(topic, createBatch([largeValue], time), acks);
    last = test.request(1, produceApi, body, 12).responses[0]?.partitionResponses[0];
  }
  return last;
}

function logStartOffsets(test: TestCluster, topic: string): readonly number[] {
  return [1, 2, 3].map((node) => test.replica(node, topic).log.logStartOffset);
}

describe('memory limit', () => {
  it('counts replicas once and drops nothing below the limit', () => {
    const test = startCluster({ orders: {} });
    fill(test, 'orders', 30);
    const { heldBytes, droppedBytes, refusing } = test.cluster.memoryLimit.usage;
    assert.ok(heldBytes > 6_000_000 && heldBytes < 7_000_000, `${heldBytes} bytes`);
    assert.deepEqual([droppedBytes, refusing], [0, false]);
    assert.deepEqual(logStartOffsets(test, 'orders'), [0, 0, 0]);
  });

  it('follows segment.bytes while the cluster is far below its limit', () => {
    const test = TestCluster.started({ memoryLimitBytes: 8 * limitBytes });
    const assignments = Array.from({ length: 24 }, () => [1]);
    test.createTopic('orders', assignments, { 'segment.bytes': String(limitBytes) });
    fill(test, 'orders', 30);
    assert.equal(test.replica(1, 'orders').log.segments.length, 1);
  });

  it('follows segment.bytes again after a trimmed topic was emptied', () => {
    const test = startCluster({ orders: {} });
    fill(test, 'orders', 50);
    test.advance(1_000);
    for (const node of [1, 2, 3]) test.replica(node, 'orders').dropBefore(50);
    fill(test, 'orders', 4);
    assert.equal(test.replica(1, 'orders').log.segments.length, 1);
  });

  it('evicts the oldest segments on every replica and keeps accepting records', () => {
    const test = startCluster({ orders: {} });
    assert.equal(fill(test, 'orders', 100)?.errorCode, 0);
    const usage = test.cluster.memoryLimit.usage;
    assert.ok(usage.heldBytes <= limitBytes, `${usage.heldBytes} bytes`);
    assert.ok(usage.droppedBytes > 10_000_000 && !usage.refusing);
    const [first = 0, ...others] = logStartOffsets(test, 'orders');
    assert.ok(first > 50);
    assert.deepEqual(others, [first, first]);
  });

  it('evicts from the largest topic, although others are older, and names it', () => {
    const test = startCluster({ old: {}, load: {} });
    fill(test, 'old', 5, test.now - 60_000);
    fill(test, 'load', 60);
    assert.deepEqual(logStartOffsets(test, 'old'), [0, 0, 0]);
    assert.equal(test.cluster.memoryLimit.usage.trimmedTopic, 'load');
  });

  it('evicts only the older part of a large segment, and nothing from a smaller topic', () => {
    const test = startCluster({ recent: {} });
    test.createTopic('large', [[2, 1, 3]], { 'segment.bytes': String(limitBytes) });
    for (let count = 0; count < 25; count++) test.produce(2, 'large', [largeValue]);
    assert.equal(test.replica(1, 'large').highWatermark, 24);
    fill(test, 'recent', 20);
    assert.deepEqual(logStartOffsets(test, 'large'), [8, 8, 8]);
    assert.deepEqual(logStartOffsets(test, 'recent'), [0, 0, 0]);
    assert.equal(test.produce(2, 'large', ['next'])?.baseOffset, 25);
  });

  it('keeps a tiny topic when a compacted one fills the cluster', () => {
    const test = startCluster({ table: { 'cleanup.policy': 'compact' }, typed: {} });
    test.produce(1, 'typed', ['a', 'b', 'c']);
    fillTable(test);
    assert.deepEqual(logStartOffsets(test, 'typed'), [0, 0, 0]);
  });

  it('never evicts compacted topics, and rejects producers if nothing can be evicted', () => {
    const test = startCluster({ table: { 'cleanup.policy': 'compact' }, orders: {} });
    const produceKeyed = (key: number) =>
      test.request(1, produceApi, produceBody('table', keyedBatch(`${key}`, test.now)), 12).responses[0]
        ?.partitionResponses[0];
    let result = produceKeyed(0);
    for (let key = 1; key < 60 && result?.errorCode === 0; key++) result = produceKeyed(key);
    assertError(result?.errorCode, 'POLICY_VIOLATION');
    assert.match(result?.errorMessage ?? '', /memory limit of 8 MiB/);
    assert.deepEqual(logStartOffsets(test, 'table'), [0, 0, 0]);
    assert.equal(test.cluster.memoryLimit.usage.refusing, true);
    assertError(fill(test, 'orders', 1)?.errorCode, 'POLICY_VIOLATION');
  });

  it('accepts records again when memory is freed', () => {
    const test = startCluster({ table: { 'cleanup.policy': 'compact' } });
    fillTable(test);
    assert.equal(test.cluster.memoryLimit.usage.refusing, true);
    for (const node of [1, 2, 3]) test.replica(node, 'table').log.truncateFullyAndStartAt(0);
    assert.equal(test.cluster.memoryLimit.usage.refusing, false);
  });

  it('accepts offset commits while producers are rejected', () => {
    const test = startCluster({ table: { 'cleanup.policy': 'compact' } });
    const { coordinator, commit } = setUpGroup(test);
    assert.equal(commit(), 0);
    fillTable(test);
    assert.equal(test.cluster.memoryLimit.usage.refusing, true);
    assert.equal(commit(), 0);
    assert.ok(coordinator > 0);
  });

  it('also evicts from the log of a dead broker, which shares the same memory', () => {
    const test = startCluster({ orders: {} });
    fill(test, 'orders', 20);
    test.cluster.killNode(3);
    test.until('it is out of the ISR', () => test.replica(1, 'orders').isr.length === 2);
    assert.equal(fill(test, 'orders', 60)?.errorCode, 0);
    assert.ok(test.cluster.memoryLimit.usage.heldBytes <= limitBytes);
    test.cluster.startNode(3);
    test.until('it is in sync again', () => test.replica(1, 'orders').isr.length === 3);
    const [first, , third] = logStartOffsets(test, 'orders');
    assert.equal(third, first);
  });

  it('never evicts uncommitted records', () => {
    const test = startCluster({ orders: {} });
    test.network.isCut = (_from, to) => to === 1;
    let result = fill(test, 'orders', 1, test.now, 1);
    for (let count = 0; count < 60 && result?.errorCode === errorCodes.NONE; count++) {
      result = fill(test, 'orders', 1, test.now, 1);
    }
    assertError(result?.errorCode, 'POLICY_VIOLATION');
    assert.equal(test.replica(1, 'orders').log.logStartOffset, 0);
  });

  it('evicts nothing for a batch that is too large for the topic or the limit', () => {
    const test = startCluster({ orders: {}, huge: { 'max.message.bytes': '100000000' } });
    fill(test, 'orders', 30);
    const tooLarge = createBatch(['y'.repeat(10_000_000)], test.now);
    const produceTooLarge = (topic: string) =>
      test.request(1, produceApi, produceBody(topic, tooLarge), 12).responses[0]?.partitionResponses[0]
        ?.errorCode;
    assertError(produceTooLarge('orders'), 'MESSAGE_TOO_LARGE');
    assertError(produceTooLarge('huge'), 'POLICY_VIOLATION');
    assert.deepEqual(logStartOffsets(test, 'orders'), [0, 0, 0]);
  });

  it('evicts and rejects nothing without a limit', () => {
    const test = TestCluster.started();
    test.createTopic('orders', [[1, 2, 3]]);
    assert.equal(fill(test, 'orders', 60)?.errorCode, 0);
    assert.deepEqual(logStartOffsets(test, 'orders'), [0, 0, 0]);
  });
});

describe('disk limit', () => {
  function startOnDisk(diskLimitBytes: number): TestCluster {
    const test = TestCluster.started({
      memoryLimitBytes: limitBytes,
      diskBudget: { limitBytes: diskLimitBytes, readFreeBytes: () => undefined },
      configs: { 'log.segment.bytes': String(mebibyte) },
    });
    test.createTopic('orders', [[1, 2, 3]]);
    test.createTopic('table', [[1, 2, 3]], { 'cleanup.policy': 'compact' });
    return test;
  }

  it('replaces the memory limit', () => {
    const test = startOnDisk(2 * limitBytes);
    assert.equal(fill(test, 'orders', 100)?.errorCode, 0);
    const { sizeBytes } = test.replica(1, 'orders').log;
    const ratio = sizeBytes / (2 * limitBytes);
    assert.ok(ratio > 0.7 && ratio < 1, `${ratio}`);
    assert.equal(test.cluster.memoryLimit.usage.heldBytes, sizeBytes);
  });

  for (const isDefaultLimit of [true, false])
    it(`${isDefaultLimit ? 'spares' : 'trims'} a store that starts above ${isDefaultLimit ? 'the default' : 'a chosen'} limit`, () => {
      const earlier = startOnDisk(4 * limitBytes);
      fill(earlier, 'orders', 80);
      const test = new TestCluster({
        openDisk: (nodeId) => earlier.cluster.disk(nodeId),
        diskBudget: { limitBytes, isDefaultLimit, readFreeBytes: () => undefined },
      });
      test.cluster.start();
      test.advance(20_000);
      const { leader } = test.replica(1, 'orders');
      const write = () => test.produce(leader, 'orders', [largeValue]);
      const { errorCode, errorMessage } = write() ?? {};
      assertError(errorCode, isDefaultLimit ? 'POLICY_VIOLATION' : 'NONE');
      assert.equal(test.replica(leader, 'orders').log.logStartOffset === 0, isDefaultLimit);
      if (!isDefaultLimit) return;
      assert.match(errorMessage ?? '', /exceed the default disk limit of 8 MiB.*--disk-limit/);
      assert.equal(setUpGroup(test).commit(), 0);
      test.replica(leader, 'orders').dropBefore(70);
      test.advance(1_000);
      for (let count = 0; count < 60; count++) assertError(write()?.errorCode, 'NONE');
    });

  it('evicts nothing if a deletion has made room since the last measurement', () => {
    const test = startOnDisk(limitBytes);
    fill(test, 'orders', 35);
    for (const node of [1, 2, 3]) test.replica(node, 'orders').dropBefore(30);
    fill(test, 'orders', 20);
    assert.equal(test.cluster.memoryLimit.usage.droppedBytes, 0);
  });

  it('evicts a smaller topic only when unreplicated records have used up the reserve', () => {
    const test = startOnDisk(limitBytes);
    test.createTopic('small', [[1, 2, 3]]);
    fill(test, 'small', 8);
    test.network.isCut = (_from, to) => to === 1;
    fill(test, 'orders', 33, test.now, 1);
    assert.equal(test.replica(1, 'small').log.logStartOffset, 0);
    assert.equal(fill(test, 'orders', 1, test.now, 1)?.errorCode, 0);
    assert.match(fill(test, 'orders', 10, test.now, 1)?.errorMessage ?? '', /orders, has unreplicated/);
    assert.equal(test.replica(1, 'small').log.logStartOffset, 5);
  });

  it('names the disk limit in a rejection', () => {
    const test = startOnDisk(4 * mebibyte);
    fillTable(test);
    assert.match(fill(test, 'orders', 1)?.errorMessage ?? '', /disk limit of 4 MiB/);
  });
});

function keyedBatch(key: string, timestamp: number): Buffer {
  return createBatch([largeValue], timestamp, {}, key);
}

function fillTable(test: TestCluster): void {
  for (let key = 0; key < 60; key++) {
    test.request(1, produceApi, produceBody('table', keyedBatch(`${key}`, test.now)), 12);
  }
}

/** Waits until a group coordinator accepts commits, and returns its ID and a commit function. */
function setUpGroup(test: TestCluster) {
  const commit = (node: number): number | undefined => {
    const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: null }];
    const body = { groupId: 'billing', memberId: '', topics: [{ name: 'table', topicId: '', partitions }] };
    return test.request(node, offsetCommitApi, body, 9).topics[0]?.partitions[0]?.errorCode;
  };
  test.request(1, findCoordinatorApi, { coordinatorKeys: ['billing'] }, 4);
  let coordinator = 0;
  test.until('a coordinator', () => {
    coordinator = [1, 2, 3].find((node) => commit(node) === 0) ?? 0;
    if (coordinator === 0) test.advance(100);
    return coordinator !== 0;
  });
  return { coordinator, commit: () => commit(coordinator) };
}
