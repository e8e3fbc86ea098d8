/** Tests how long `ExpiringCache` caches a failure. */
import assert from 'node:assert/strict';
import { ExpiringCache } from '../../../../src/client/auth/expiringCache.ts';
import { useFakeClock } from '../../fakeClock.ts';

describe('ExpiringCache', () => {
  const clock = useFakeClock();

  function createFailingCache(failureTtlMs?: number): ExpiringCache<never> {
    let loadCount = 0;
    return new ExpiringCache(() => Promise.reject(new Error(`load ${++loadCount}`)), failureTtlMs);
  }

  it('loads again immediately after a failure by default', async () => {
    const cache = createFailingCache();
    await assert.rejects(cache.get(), /load 1/);
    await assert.rejects(cache.get(), /load 2/);
  });

  it('caches a failure for the given time', async () => {
    const cache = createFailingCache(1_000);
    await assert.rejects(cache.get(), /load 1/);
    await clock.advance(999);
    await assert.rejects(cache.get(), /load 1/);
    await clock.advance(1);
    await assert.rejects(cache.get(), /load 2/);
  });
});
