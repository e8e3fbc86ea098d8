/**
 * Simulates a Kafka Streams application under message loss, crashes and network partitions. Each task must
 * have one owner, and every record must be processed.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './invariantTests.ts';

describe('streams group simulation', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([1, 7, 10], 'streamsGroup');

  it('moves tasks between threads', () => {
    const lines = traces().flat();
    const epochs = new Set(
      lines.flatMap((line) => /of counting has \[\d.* in epoch (\d+)/.exec(line)?.[1] ?? []),
    );
    assert.ok(epochs.size > 5);
  });
});
