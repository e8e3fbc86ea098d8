import assert from 'node:assert/strict';
import type { ClusterState } from '../../../../src/cluster/diagnosis/clusterState.ts';
import { MessageSampler } from '../../../../src/cluster/diagnosis/messageSampler.ts';
import { mixedFormats } from '../../../../src/cluster/diagnosis/rules/mixedFormats.ts';
import { FakeCluster } from './fakeCluster.ts';

const orders = { topic: 'orders', partition: 0 };

describe('the message sampler', () => {
  it('limits its reads, reaches every partition, and returns each message once', () => {
    const cluster = new FakeCluster(mixedFormats);
    const sampler = new MessageSampler();
    cluster.createTopic('orders', 20);
    for (let partition = 0; partition < 20; partition++)
      cluster.append({ ...orders, partition }, ...Array.from({ length: 300 }, () => ({})));
    assert.deepEqual(
      [1, 2, 3, 4, 5].map(() => sampler.read(cluster, cluster.topics).length),
      [500, 500, 500, 500, 0],
    );
  });

  it('repeats the same read until a remote cluster has the result', () => {
    const cluster = new FakeCluster(mixedFormats);
    const sampler = new MessageSampler();
    const offsets: number[] = [];
    cluster.createTopic('orders');
    const readMessages = (_: unknown, offset: number) => void offsets.push(offset);
    for (const end of [500, 900]) {
      const getRange = () => ({ start: 0, end, lastStable: end });
      sampler.read({ ...cluster, getRange, readMessages }, cluster.topics);
    }
    assert.deepEqual(offsets, [400, 400]);
  });

  it('repeats pending reads first, but not forever', () => {
    const cluster = new FakeCluster(mixedFormats);
    const sampler = new MessageSampler();
    const partitions: number[] = [];
    cluster.createTopic('orders', 32);
    const getRange = () => ({ start: 0, end: 1, lastStable: 1 });
    const readMessages = ({ partition }: typeof orders) => void partitions.push(partition);
    for (let turn = 0; turn < 4; turn++) sampler.read({ ...cluster, getRange, readMessages }, cluster.topics);
    assert.deepEqual(
      partitions.filter((_, index) => index % 16 === 0),
      [0, 0, 0, 16],
    );
  });

  function setUp(partitionCount = 1) {
    const cluster = new FakeCluster(mixedFormats);
    const sampler = new MessageSampler();
    cluster.createTopic('orders', partitionCount);
    const publish = (length: number) => cluster.append(orders, ...Array.from({ length }, () => ({})));
    const read = (change: Partial<ClusterState> = {}) => {
      const getRange = cluster.getRange.bind(cluster);
      const readMessages = cluster.readMessages.bind(cluster);
      return sampler.read({ ...cluster, getRange, readMessages, ...change }, cluster.topics);
    };
    return { cluster, publish, read };
  }
  const noRead = { readMessages: () => assert.fail('The sampler must not read.') };

  it('reads a quiet partition immediately, and only the end of a busy one every 5 s', () => {
    const { cluster, publish, read } = setUp();
    publish(2);
    read({ readMessages: () => undefined });
    assert.equal(read().length, 2);
    publish(148);
    assert.equal(read()[0]?.offset, 50);
    publish(1);
    cluster.now += 4_999;
    assert.deepEqual(read(noRead), []);
    cluster.now += 1;
    assert.deepEqual(
      read().map(({ offset }) => offset),
      [150],
    );
  });

  it('waits 5 s after large messages have filled a read', () => {
    const { cluster, publish, read } = setUp();
    publish(5);
    read({ readMessages: () => cluster.readMessages(orders, 0, 2) });
    assert.deepEqual(read(noRead), []);
    cluster.now += 5_000;
    assert.equal(read()[0]?.offset, 2);
  });

  it('does not read offsets without a message twice', () => {
    const { publish, read } = setUp();
    publish(3);
    read({ readMessages: () => [] });
    assert.deepEqual(read(noRead), []);
    publish(1);
    assert.equal(read()[0]?.offset, 3);
  });

  it('starts at the first retained message, and again in a topic that was created again', () => {
    const { cluster, publish, read } = setUp();
    publish(3);
    assert.equal(read({ getRange: () => ({ start: 2, end: 3, lastStable: 3 }) }).length, 1);
    cluster.topics = [{ name: 'orders', id: 'new', partitionCount: 1 }];
    assert.equal(read().length, 3);
  });

  it('skips a topic that it may not sample, a partition without a leader, and dead letters', () => {
    const { cluster, read } = setUp();
    cluster.append(orders, { headers: [{ key: 'kafka_dlt-original-topic', value: null }] }, {});
    assert.deepEqual(read({ ...noRead, maySample: () => false }), []);
    assert.deepEqual(read({ ...noRead, getRange: () => undefined }), []);
    assert.deepEqual(
      read().map(({ offset }) => offset),
      [1],
    );
  });

  it('sorts by the time of publishing, and replaces a timestamp that cannot be that time', () => {
    const { cluster, read } = setUp();
    const readAges = (...agesMs: number[]) => {
      cluster.append(orders, ...agesMs.map((ageMs) => ({ timestamp: cluster.now - ageMs })));
      return read().map(({ at }) => cluster.now - at);
    };
    assert.deepEqual(readAges(-5_000, 60_000), [60_000, 0]);
    assert.deepEqual(readAges(60_000, 9_000), [9_000, 0]);
  });

  it('samples only the first 10,000 partitions that have messages', () => {
    const { cluster, publish, read } = setUp();
    publish(1);
    cluster.topics.unshift({ name: 'wide', id: 'wide', partitionCount: 10_001 });
    assert.equal(read().length, 1);
    const getRange = ({ topic }: typeof orders) => {
      assert.equal(topic, 'wide');
      return { start: 0, end: 1, lastStable: 1 };
    };
    assert.deepEqual(read({ getRange }), []);
  });
});
