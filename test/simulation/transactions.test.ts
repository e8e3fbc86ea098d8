/**
 * Simulates transactional producers under message loss, crashes and network partitions. Each transaction must
 * be atomic, including its offsets. A read-process-write pipeline must produce exactly one result per
 * message.
 */
import assert from 'node:assert/strict';
import { itSatisfiesInvariants } from './invariantTests.ts';

describe('transaction simulation', function () {
  this.timeout(300_000);
  const traces = itSatisfiesInvariants([1, 3, 5, 9], 'transactions');

  it('commits transactions', () => {
    const lines = traces().flat();
    const committed = lines.map((line) => Number(/ (\d+) transactions of /.exec(line)?.[1] ?? 0));
    assert.ok(committed.reduce((sum, count) => sum + count, 0) > 10);
  });

  it('processes messages during faults, and fences replaced processors', () => {
    const allTraces = traces();
    const duringFaults = allTraces.flatMap((trace) =>
      trace.slice(
        0,
        trace.findIndex((line) => line.endsWith('the faults end')),
      ),
    );
    assert.ok(duringFaults.filter((line) => / processor\d+ commits /.test(line)).length > 10);
    assert.ok(allTraces.flat().some((line) => / processor\d+ is rejected/.test(line)));
  });

  it('rejects commits from members that have lost their partitions', () => {
    const rejected = traces()
      .flat()
      .filter((line) => / member \d+\S* cannot commit .*: (ILLEGAL_GENERATION|UNKNOWN_MEMBER_ID)/.test(line));
    assert.ok(rejected.length > 0);
  });
});
