import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { getNetworkUsage } from '../../../../../src/client/connection/networkUsage.ts';
import { withSlowWarning } from '../../../../../src/services/clusters/live/withSlowWarning.ts';
import { useFakeClock } from '../../../fakeClock.ts';

describe('withSlowWarning', () => {
  const clock = useFakeClock();
  const profile = { id: 'x', name: 'x', bootstrapServers: [] };

  it('warns only after the cluster has stopped sending', async () => {
    const warnings: string[] = [];
    void withSlowWarning(pause(100), ({ name }) => warnings.push(name), profile, 10);
    for (let count = 0; count < 5; count++) {
      await clock.advance(9);
      getNetworkUsage(profile).lastReceivedAtMs = performance.now();
    }
    assert.equal(warnings.length, 0);
    await clock.advance(10);
    assert.deepEqual(warnings, ['NETWORK']);
  });

  it('warns once about a slow response and still returns it', async () => {
    const warnings: string[] = [];
    const response = withSlowWarning(pause(60, 'late'), ({ name }) => warnings.push(name), profile, 10);
    await clock.advance(60);
    assert.deepEqual([await response, warnings], ['late', ['NETWORK']]);
  });

  it('does not warn about a response that arrives in time', async () => {
    const warnings: string[] = [];
    await Promise.all([
      withSlowWarning(pause(1), ({ name }) => warnings.push(name), profile, 20),
      clock.advance(40),
    ]);
    assert.deepEqual(warnings, []);
  });
});
