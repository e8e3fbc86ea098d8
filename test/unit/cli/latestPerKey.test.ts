/** Tests the memory limit and the skipped messages of `read --latest-per-key`. */
import assert from 'node:assert/strict';
import { LatestPerKey } from '../../../src/cli/latestPerKey.ts';
import { offsetsOf, record } from '../dashboard/messages/recordFixtures.ts';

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
});
