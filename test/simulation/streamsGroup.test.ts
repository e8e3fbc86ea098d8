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
    const moves = traces().reduce((sum, trace) => sum + countMoves(trace), 0);
    assert.ok(moves >= 3, `${moves} moves`);
  });
});

/** Counts how often a task was assigned to another member than before. */
function countMoves(trace: readonly string[]): number {
  const owners = new Map<string, string>();
  let moves = 0;
  for (const line of trace) {
    const [, member = '', tasks] = /member (\d+) of counting has \[([\d,]+)\]/.exec(line) ?? [];
    for (const task of tasks?.split(',') ?? []) {
      if ((owners.get(task) ?? member) !== member) moves += 1;
      owners.set(task, member);
    }
  }
  return moves;
}
