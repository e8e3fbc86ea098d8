/**
 * A share group under loss, crashes and partitions: no record is lost, had by two at once, or had again once
 * it was accepted.
 */
import assert from 'node:assert/strict';
import { itKeepsEveryPromise } from './keptPromises.ts';

describe('simulation of a share group', function () {
  this.timeout(300_000);
  const traces = itKeepsEveryPromise([1, 5, 9], 'shareGroup');

  it('has had members that came and went', () => {
    const told = traces().flat();
    assert.ok(told.some((line) => /a member of packing (leaves|dies)/.test(line)));
  });
});
