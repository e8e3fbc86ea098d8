import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { withSlowWarning } from '../../../../src/clusters/live/withSlowWarning.ts';
import { useFakeClock } from '../../fakeClock.ts';

describe('patience with a cluster', () => {
  const clock = useFakeClock();

  it('ends before the answer does, is told once, and the answer still counts', async () => {
    const warnings: string[] = [];
    const response = withSlowWarning(pause(60, 'late'), ({ name }) => warnings.push(name), 10);
    await clock.advance(60);
    assert.deepEqual([await response, warnings], ['late', ['NETWORK']]);
  });

  it('says nothing of an answer that comes in time', async () => {
    const warnings: string[] = [];
    await Promise.all([withSlowWarning(pause(1), ({ name }) => warnings.push(name), 20), clock.advance(40)]);
    assert.deepEqual(warnings, []);
  });
});
