/** Checks the limit, the order of results, and the handling of a failure. */
import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { mapConcurrently } from '../../../../src/base/async/mapConcurrently.ts';

async function waitTurns(count: number): Promise<void> {
  for (let turn = 0; turn < count; turn++) await setImmediate();
}

describe('mapConcurrently', () => {
  it('returns the results in the order of the items, and stays within the limit', async () => {
    let runningCount = 0;
    let peak = 0;
    const results = await mapConcurrently([5, 1, 3, 1, 2], 2, async (turns) => {
      peak = Math.max(peak, ++runningCount);
      await waitTurns(turns);
      runningCount--;
      return turns * 10;
    });
    assert.deepEqual([results, peak], [[50, 10, 30, 10, 20], 2]);
  });

  it('waits for the running calls after a failure, and starts no other call', async () => {
    const ended: number[] = [];
    const run = mapConcurrently([5, 1, 2], 2, async (turns) => {
      await waitTurns(turns);
      ended.push(turns);
      if (turns === 1) throw new Error('first');
    });
    await assert.rejects(run, /first/);
    assert.deepEqual(ended, [1, 5]);
  });
});
