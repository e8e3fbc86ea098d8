import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { withSlowWarning } from '../../../../src/clusters/live/withSlowWarning.ts';
import { useFakeClock } from '../../fakeClock.ts';

describe('withSlowWarning', () => {
  const clock = useFakeClock();

  it('warns once about a slow response and still returns it', async () => {
    const warnings: string[] = [];
    const response = withSlowWarning(pause(60, 'late'), ({ name }) => warnings.push(name), 10);
    await clock.advance(60);
    assert.deepEqual([await response, warnings], ['late', ['NETWORK']]);
  });

  it('does not warn about a response that arrives in time', async () => {
    const warnings: string[] = [];
    await Promise.all([withSlowWarning(pause(1), ({ name }) => warnings.push(name), 20), clock.advance(40)]);
    assert.deepEqual(warnings, []);
  });
});
