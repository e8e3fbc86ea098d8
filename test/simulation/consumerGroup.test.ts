/**
 * A group of the new protocol under loss, crashes and partitions: a partition has one owner, and no record is
 * left out.
 */
import assert from 'node:assert/strict';
import { itKeepsEveryPromise } from './keptPromises.ts';

describe('simulation of a group of the new protocol', function () {
  this.timeout(300_000);
  const traces = itKeepsEveryPromise([2, 4, 13, 16], 'consumerGroup');

  it('has moved partitions', () => {
    const told = traces().flat();
    const epochs = new Set(
      told.flatMap((line) => /of shipping has \[\d.* in epoch (\d+)/.exec(line)?.[1] ?? []),
    );
    assert.ok(epochs.size > 5);
  });
});
