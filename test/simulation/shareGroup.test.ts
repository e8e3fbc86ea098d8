/**
 * Simulates a share group under message loss, crashes and network partitions. No record may be lost, held by
 * two members at once, or redelivered after it was accepted.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './invariantTests.ts';

describe('share group simulation', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([1, 5, 9], 'shareGroup');

  it('includes members that leave or crash', () => {
    const lines = traces().flat();
    assert.ok(lines.some((line) => /a member of packing (leaves|dies)/.test(line)));
  });
});
