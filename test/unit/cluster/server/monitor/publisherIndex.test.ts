/** Tests the map from offsets to the clients that published them. */
import assert from 'node:assert/strict';
import type { AppendedBatch } from '../../../../../src/cluster/broker/clusterObserver.ts';
import { PublisherIndex } from '../../../../../src/cluster/server/monitor/publisherIndex.ts';

describe('PublisherIndex', () => {
  let index: PublisherIndex;

  beforeEach(() => {
    index = new PublisherIndex(10);
  });

  function add(clientId: string, firstOffset: number, change: Partial<AppendedBatch> = {}): void {
    const partition = { topic: 'orders', topicId: 'first', partition: 0, leaderEpoch: 0 };
    index.add({ ...partition, clientId, firstOffset, lastOffset: firstOffset, ...change });
  }

  const find = (offsets: readonly number[], topic = 'orders'): readonly (string | undefined)[] =>
    offsets.map((offset) => index.find({ topic, partition: 0, offset }));

  it('finds the client of each offset, and none outside the observed offsets', () => {
    add('a', 5, { lastOffset: 6 });
    add('b', 7);
    add('', 8);
    add('a', 9);
    assert.deepEqual(find([4, 5, 6, 7, 8, 9, 10]), [undefined, 'a', 'a', 'b', undefined, 'a', undefined]);
  });

  it('distinguishes the connections of one client ID, also after an eviction', () => {
    const batch = { topic: 'orders', topicId: 'first', partition: 0, leaderEpoch: 0, clientId: 'sarama' };
    for (let offset = 0; offset <= 10; offset++)
      index.add({ ...batch, firstOffset: offset, lastOffset: offset }, 100 + offset);
    const connectionIds = [5, 6, 10, 11].map((offset) => index.findConnectionId({ ...batch, offset }));
    assert.deepEqual(connectionIds, [undefined, 106, 110, undefined]);
  });

  it('follows the new leader, and ignores a former one', () => {
    add('a', 0, { lastOffset: 1 });
    add('lost', 2);
    add('b', 1, { leaderEpoch: 1 });
    add('isolated', 3);
    add('b', 2, { leaderEpoch: 1, lastOffset: 3 });
    assert.deepEqual(find([0, 1, 2, 3]), ['a', 'b', 'b', 'b']);
  });

  it('forgets a deleted topic when its name is used again', () => {
    add('a', 0, { leaderEpoch: 4, lastOffset: 9 });
    add('b', 0, { topicId: 'second' });
    assert.deepEqual(find([0, 1]), ['b', undefined]);
  });

  it('evicts the oldest entries of a busy partition, and retains those of a quiet one', () => {
    for (let offset = 0; offset < 100; offset++) add('only', offset, { topic: 'quiet' });
    for (let offset = 0; offset < 100; offset++) add(offset % 2 === 0 ? 'even' : 'odd', offset);
    assert.deepEqual(find([0, 89, 98, 99]), [undefined, undefined, 'even', 'odd']);
    assert.deepEqual(find([0, 99], 'quiet'), ['only', 'only']);
  });
});
