import assert from 'node:assert/strict';
import { Connection } from '../../../../../src/cluster/diagnosis/connections/connection.ts';
import { Reader } from '../../../../../src/cluster/diagnosis/history/reader.ts';
import { fakeClient } from '../fakeCluster.ts';

/** Returns the offsets that a reader reports after it has received offsets 2 to 4, and then one more. */
function listReceived(nextOffset: number): readonly number[] {
  const client = fakeClient('app');
  const orders = { topic: 'orders', partition: 0 };
  const reader = new Reader(client, new Connection(client, 0), 2, 0);
  reader.deliver({ ...orders, until: 5 }, 1);
  reader.fetch(nextOffset, 2);
  reader.deliver({ ...orders, until: nextOffset + 1 }, 3);
  return [0, 1, 2, 3, 4, 5, 6, 7].filter((offset) => reader.hasReceived(offset));
}

describe('Reader', () => {
  it('retains the received offsets when it continues or retries', () => {
    assert.deepEqual(listReceived(5), [2, 3, 4, 5]);
    assert.deepEqual(listReceived(2), [2, 3, 4]);
  });

  it('does not report an offset that it has skipped in either direction', () => {
    assert.deepEqual(listReceived(6), [6]);
    assert.deepEqual(listReceived(0), [0]);
  });
});
