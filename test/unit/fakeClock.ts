/**
 * A fake clock for unit tests: `Date`, `performance.now`, timeouts and intervals move only when the test
 * advances them.
 */
import { syncBuiltinESMExports } from 'node:module';
import { mock } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';

export interface FakeClock {
  /**
   * Advances the time by one millisecond per turn of the event loop, so that promises settle between timers.
   */
  advance(durationMs: number): Promise<void>;
  /**
   * Advances the time until the condition holds. The limit is real time, because the condition may need real
   * I/O.
   */
  advanceUntil(condition: () => boolean): Promise<void>;
}

const maxWaitSeconds = 30;

/** Installs the clock for each test of the enclosing `describe`. Call it before hooks that start timers. */
export function useFakeClock(): FakeClock {
  let restorePerformance: () => void;

  beforeEach(() => {
    const [dateStart, performanceStart] = [Date.now(), Math.ceil(performance.now())];
    mock.timers.enable({ apis: ['Date', 'setTimeout', 'setInterval'], now: dateStart });
    const { now } = performance;
    performance.now = () => performanceStart + Date.now() - dateStart;
    restorePerformance = () => {
      performance.now = now;
    };
    // Without this, named imports from node:timers/promises keep the real functions.
    syncBuiltinESMExports();
  });

  // Added late, so that it runs after the suite's own hooks: timers that they start must not reach the next
  // test.
  before(function () {
    this.test?.parent?.afterEach(() => {
      mock.timers.reset();
      restorePerformance();
      syncBuiltinESMExports();
    });
  });

  return { advance, advanceUntil };
}

async function advance(durationMs: number): Promise<void> {
  await nextTurn();
  for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs++) {
    mock.timers.tick(1);
    await nextTurn();
  }
}

async function advanceUntil(condition: () => boolean): Promise<void> {
  const deadline = process.uptime() + maxWaitSeconds;
  while (!condition()) {
    if (process.uptime() > deadline) throw new Error(`Still false after ${maxWaitSeconds} s: ${condition}`);
    await advance(1);
  }
}
