/**
 * A share group under loss, crashes and partitions: no record is lost, had by two at once, or had again once
 * it was accepted.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './keptPromises.ts';

describe('simulation of a share group', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([1, 5, 9], 'shareGroup');

  it('has had members that came and went', () => {
    const lines = traces().flat();
    assert.ok(lines.some((line) => /a member of packing (leaves|dies)/.test(line)));
  });
});
