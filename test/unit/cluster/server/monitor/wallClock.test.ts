/** Tests the conversion of times across jumps of the cluster's clock. */
import assert from 'node:assert/strict';
import { WallClock } from '../../../../../src/cluster/server/monitor/wallClock.ts';

describe('WallClock', () => {
  it('subtracts only the jumps before a time', () => {
    const [start, dayMs] = [Date.now(), 86_400_000];
    let aheadMs = 0;
    const clock = new WallClock(() => Date.now() + aheadMs);
    clock.addJump(7 * dayMs);
    aheadMs = 7 * dayMs;
    const days = [-1, 3, 8].map((day) => Math.round((clock.convert(start + day * dayMs) - start) / dayMs));
    assert.deepEqual(days, [-1, 0, 1]);
  });
});
