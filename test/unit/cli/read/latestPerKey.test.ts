/** Tests the results, limits and warnings of `read --latest-per-key`. */
import assert from 'node:assert/strict';
import { LatestPerKey } from '../../../../src/cli/read/latestPerKey.ts';
import { SplitKeys } from '../../../../src/cli/read/splitKeys.ts';
import { offsetsOf, record } from '../../views/dashboard/messages/recordFixtures.ts';

describe('LatestPerKey', () => {
  it('counts only the retained messages against its limit', () => {
    const latest = new LatestPerKey(5_000);
    latest.add(Array.from({ length: 100 }, (_, offset) => record(offset, { key: `k${offset % 2}` })));
    assert.deepEqual([offsetsOf(latest.records), latest.isOverLimit], [[98, 99], false]);
    latest.add(Array.from({ length: 10 }, (_, offset) => record(100 + offset)));
    assert.equal(latest.isOverLimit, true);
  });

  it('distinguishes binary keys, and skips messages without a key', () => {
    const latest = new LatestPerKey();
    latest.add(
      [Uint8Array.of(0xfe), Uint8Array.of(0xff), null].map((key, offset) => record(offset, { key })),
    );
    assert.deepEqual([offsetsOf(latest.records), latest.keylessCount], [[0, 1], 1]);
  });

  it('compacts each partition separately, and names the remaining keys that are in several', () => {
    const records = [
      record(0, { key: 'a' }),
      record(1, { key: 'a', partition: 1, value: null }),
      record(2, { key: 'b' }),
      record(3, { key: 'b', partition: 1 }),
      record(4, { key: 'c' }),
      record(5, { key: 'c', partition: 1, topic: 'fees' }),
      record(6, { key: 'd', value: null }),
      record(7, { key: 'd', partition: 1, value: null }),
    ];
    const [latest, splitKeys] = [new LatestPerKey(), new SplitKeys()];
    latest.add(records);
    splitKeys.add(records);
    assert.deepEqual(offsetsOf(latest.records), [0, 2, 3, 4, 5]);
    assert.match(splitKeys.listWarnings(latest.records).join(), /partitions: a \(orders\), b \(orders\)\. /);
  });

  it('reports that there were too many keys to compare', () => {
    const splitKeys = new SplitKeys(250);
    splitKeys.add([record(0), record(1), record(2)]);
    assert.deepEqual(splitKeys.listWarnings([]), ['only the first 2 keys were compared across partitions']);
  });
});
