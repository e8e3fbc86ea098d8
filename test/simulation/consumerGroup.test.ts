/**
 * Simulates a KIP-848 consumer group under message loss, crashes and network partitions. Each partition must
 * have one owner, and every record must be processed.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './invariantTests.ts';

describe('consumer group simulation', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([2, 4, 13, 16], 'consumerGroup');

  it('moves partitions between members', () => {
    const lines = traces().flat();
    const epochs = new Set(
      lines.flatMap((line) => /of shipping has \[\d.* in epoch (\d+)/.exec(line)?.[1] ?? []),
    );
    assert.ok(epochs.size > 5);
  });
});
