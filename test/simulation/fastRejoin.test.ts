/**
 * Simulates groups with fast rejoin under message loss, crashes and network partitions. Killed members must
 * be removed, and running members must not.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './invariantTests.ts';

describe('fast rejoin simulation', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([7, 12], 'consumerGroup', { fastRejoin: true });

  it('removes killed members', () => {
    assert.ok(
      traces()
        .flat()
        .some((line) => line.includes('fast rejoin removes')),
    );
  });
});
