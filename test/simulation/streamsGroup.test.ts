/**
 * An application of Kafka Streams under loss, crashes and partitions: a task has one owner, and no record is
 * left out.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './keptPromises.ts';

describe('simulation of a streams group', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([1, 7, 10], 'streamsGroup');

  it('has moved tasks', () => {
    const lines = traces().flat();
    const epochs = new Set(
      lines.flatMap((line) => /of counting has \[\d.* in epoch (\d+)/.exec(line)?.[1] ?? []),
    );
    assert.ok(epochs.size > 5);
  });
});
