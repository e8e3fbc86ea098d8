import assert from 'node:assert/strict';
import type { ConsumerRow } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import { buildLinks, getRowHeight, splitConsumers } from '../../../../webview/groups/links.ts';

function consumer(name: string, partitions: readonly number[], otherTopicPartitions = 0): ConsumerRow {
  return {
    name,
    practice: true,
    host: '',
    partitions,
    revoking: [],
    pattern: null,
    isClassic: false,
    tasks: null,
    endpoint: null,
    perSecond: 0,
    otherTopicPartitions,
    messagesPerSecond: 1,
    killed: false,
  };
}

describe('links between partitions and consumers', () => {
  it('connects the middle of a partition row to the middle of a consumer row', () => {
    const links = buildLinks([0, 1, 2], [consumer('a', [0]), consumer('b', [2]), consumer('c', [1])], 44);
    assert.deepEqual(links, [
      { partition: 0, path: 'M0 22C50 22 50 22 100 22' },
      { partition: 2, path: 'M0 110C50 110 50 66 100 66' },
      { partition: 1, path: 'M0 66C50 66 50 110 100 110' },
    ]);
  });

  it('ends all links at one card if one consumer has all partitions', () => {
    const ends = buildLinks([0, 1, 2], [consumer('a', [0, 1, 2])], 44).map((link) =>
      link.path.split(' ').at(-1),
    );
    assert.deepEqual(ends, ['22', '22', '22']);
  });

  it('omits partitions that are not shown', () => {
    assert.deepEqual(buildLinks([0], [consumer('a', [7])], 44), []);
  });

  it('uses shorter rows when there are many', () => {
    assert.ok(getRowHeight(12) < getRowHeight(3));
  });
});

describe('splitConsumers', () => {
  it('separates idle consumers, and treats a consumer of another topic as active', () => {
    const { active, idle } = splitConsumers([consumer('a', [0]), consumer('b', []), consumer('c', [], 2)]);
    assert.deepEqual(
      active.map((row) => row.name),
      ['a', 'c'],
    );
    assert.deepEqual(
      idle.map((row) => row.name),
      ['b'],
    );
  });
});
