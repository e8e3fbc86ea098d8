/**
 * A group of the new protocol under loss, crashes and partitions: a partition has one owner, and no record is
 * left out.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './keptPromises.ts';

describe('simulation of a group of the new protocol', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([2, 4, 13, 16], 'consumerGroup');

  it('has moved partitions', () => {
    const lines = traces().flat();
    const epochs = new Set(
      lines.flatMap((line) => /of shipping has \[\d.* in epoch (\d+)/.exec(line)?.[1] ?? []),
    );
    assert.ok(epochs.size > 5);
  });
});
