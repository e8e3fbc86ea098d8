/**
 * Producers with transactions under loss, crashes and partitions: each transaction is whole or absent, and
 * its offsets count with it. A chain that reads, processes and writes gives every message exactly one result.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './keptPromises.ts';

describe('simulation of transactions', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([1, 3, 5, 9], 'transactions');

  it('has committed some', () => {
    const lines = traces().flat();
    const committed = lines.map((line) => Number(/ (\d+) transactions of /.exec(line)?.[1] ?? 0));
    assert.ok(committed.reduce((sum, count) => sum + count, 0) > 10);
  });

  it('has processed messages between the faults, and refused who was replaced', () => {
    const lines = traces();
    const duringFaults = lines.flatMap((trace) =>
      trace.slice(
        0,
        trace.findIndex((line) => line.endsWith('the faults end')),
      ),
    );
    assert.ok(duringFaults.filter((line) => / processor\d+ commits /.test(line)).length > 10);
    assert.ok(lines.flat().some((line) => / processor\d+ is rejected/.test(line)));
  });

  it('has refused members that had lost their partitions', () => {
    const rejected = traces()
      .flat()
      .filter((line) => / member \d+\S* cannot commit .*: (ILLEGAL_GENERATION|UNKNOWN_MEMBER_ID)/.test(line));
    assert.ok(rejected.length > 0);
  });
});
