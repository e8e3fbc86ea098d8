/**
 * Simulates groups with fast rejoin under message loss, crashes and network partitions. Killed members must
 * be removed, and running members must not.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './invariantTests.ts';

describe('fast rejoin simulation', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([2, 4], 'consumerGroup', { fastRejoin: true });

  it('removes killed members', () => {
    assert.match(traces().flat().join('\n'), /fast rejoin removes/);
  });
});
