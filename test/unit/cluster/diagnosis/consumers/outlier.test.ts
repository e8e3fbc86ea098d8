import assert from 'node:assert/strict';
import type { ClusterState, SampledMessage } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import { findOutliers, readNeighbourhood } from '../../../../../src/cluster/diagnosis/consumers/outlier.ts';
import { stuckConsumer } from '../../../../../src/cluster/diagnosis/rules/stuckConsumer.ts';
import { FakeCluster } from '../fakeCluster.ts';

const formats: Readonly<Record<string, Partial<SampledMessage>>> = {
  json: {},
  text: { value: Buffer.from('ping') },
  long: { value: Buffer.alloc(8) },
  tombstone: { value: null },
  longKey: { key: Buffer.alloc(8) },
  textKey: { key: Buffer.from('42') },
  typed: {
    headers: [
      { key: 'trace', value: null },
      { key: '__TypeId__', value: null },
    ],
  },
};

describe('findOutliers', () => {
  for (const [title, names, expected] of [
    ['finds text among JSON values', 'json text json', ['1: payload, 2 others, 0 repetitions']],
    ['finds a first message', 'textKey longKey longKey', ['0: payload, 2 others, 0 repetitions']],
    ['finds a repeated message once', 'json json text json text', ['2: payload, 3 others, 1 repetitions']],
    [
      'finds a missing type header',
      'typed tombstone typed json',
      ['3: missingTypeHeader, 2 others, 0 repetitions'],
    ],
    [
      'does not compare missing keys',
      'json longKey longKey textKey',
      ['3: payload, 2 others, 0 repetitions'],
    ],
    ['accepts JSON among text values', 'text text json', []],
    ['accepts a missing key', 'longKey longKey json', []],
    ['accepts a topic with several formats', 'json long json text', []],
    ['accepts an earlier format of the topic', 'text text json json json', []],
    ['accepts an optional type header', 'json typed json typed', []],
    ['needs two other values', 'json text', []],
    ['needs two other type headers', 'typed json', []],
    ['compares only the first three formats', 'json typed longKey text', []],
  ] as const) {
    it(title, () => {
      const usual = { timestamp: 0, key: null, value: Buffer.from('{}'), headers: [] };
      const sample = names.split(' ').map((name, offset) => ({ ...usual, offset, ...formats[name] }));
      const outliers = findOutliers(sample, sample).map(
        ({ offset, difference, repetitions }) =>
          `${offset}: ${difference.type}, ${difference.otherCount} others, ${repetitions} repetitions`,
      );
      assert.deepEqual(outliers, expected);
    });
  }
});

describe('readNeighbourhood', () => {
  const orders = { topic: 'orders', partition: 0 };

  function fill(...messageCounts: number[]) {
    const cluster = new FakeCluster(stuckConsumer);
    cluster.createTopic('refunds');
    cluster.createTopic('orders', messageCounts.length);
    for (const [partition, length] of messageCounts.entries())
      cluster.append({ ...orders, partition }, ...Array.from({ length }, () => ({})));
    return cluster;
  }

  it('reads 50 messages around the offset, but not before the start of the log', () => {
    const cluster = fill(100, 5);
    const { all = [] } = readNeighbourhood(cluster, orders, 40) ?? {};
    assert.deepEqual([all[0]?.offset, all.length], [15, 50]);
    cluster.ranges.set('orders-0', { start: 30, end: 100, lastStable: 100 });
    assert.equal(readNeighbourhood(cluster, orders, 40)?.own[0]?.offset, 30);
  });

  it('adds the last messages of the first four partitions if there are too few', () => {
    const sample = readNeighbourhood(fill(2, 60, 0, 1, 9), orders, 0);
    assert.deepEqual([sample?.own.length, sample?.all.length], [2, 2 + 25 + 1]);
  });

  it('waits for each pending read, but not for an empty or offline partition', () => {
    const sizes = [0, 1, 2, 3].map((pending) => {
      const cluster = fill(1, 1, 0, 1);
      const state: ClusterState = {
        ...cluster,
        getRange: (source) => (source.partition === 3 ? undefined : cluster.getRange(source)),
        readMessages: (source, ...range) =>
          source.partition === pending ? undefined : cluster.readMessages(source, ...range),
      };
      return readNeighbourhood(state, orders, 0)?.all.length;
    });
    assert.deepEqual(sizes, [undefined, undefined, 2, 2]);
  });
});
