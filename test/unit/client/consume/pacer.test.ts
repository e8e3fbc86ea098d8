/** Tests the rate limiter, including rate changes while callers wait. */
import assert from 'node:assert/strict';
import { Pacer, type PacerClock } from '../../../../src/client/consume/pacer.ts';

class TestClock implements PacerClock {
  time = 0;
  #timer: { readonly at: number; readonly callback: () => void } | undefined;

  now(): number {
    return this.time;
  }

  after(milliseconds: number, callback: () => void): () => void {
    this.#timer = { at: this.time + milliseconds, callback };
    return () => {
      this.#timer = undefined;
    };
  }

  advance(milliseconds: number): void {
    const end = this.time + milliseconds;
    for (let timer = this.#timer; timer !== undefined && timer.at <= end; timer = this.#timer) {
      this.#timer = undefined;
      this.time = timer.at;
      timer.callback();
    }
    this.time = end;
  }
}

/** Starts a worker that acquires permits as fast as it can and counts them. */
function startWorker(pacer: Pacer): { done: number } {
  const work = { done: 0 };
  const run = (): void => {
    for (;;) {
      const permit = pacer.acquire();
      if (permit !== undefined) {
        void permit.then(() => {
          work.done++;
          run();
        });
        return;
      }
      work.done++;
    }
  };
  run();
  return work;
}

async function advance(clock: TestClock, milliseconds: number): Promise<void> {
  for (let step = 0; step < milliseconds; step += 5) {
    clock.advance(5);
    await Promise.resolve();
    await Promise.resolve();
  }
}

describe('Pacer', () => {
  it('grants permits at the configured rate', async () => {
    const clock = new TestClock();
    const work = startWorker(new Pacer(20, clock));
    await advance(clock, 10_000);
    assert.ok(Math.abs(work.done - 200) <= 3, `${work.done} in ten seconds`);
  });

  it('shares the rate evenly among waiting callers', async () => {
    const clock = new TestClock();
    const pacer = new Pacer(20, clock);
    const [first, second] = [startWorker(pacer), startWorker(pacer)];
    await advance(clock, 10_000);
    assert.ok(Math.abs(first.done + second.done - 200) <= 4, `${first.done} and ${second.done}`);
    assert.ok(Math.abs(first.done - second.done) <= 2, `${first.done} and ${second.done}`);
  });

  it('grants no permits at rate 0 until the rate is raised', async () => {
    const clock = new TestClock();
    const pacer = new Pacer(0, clock);
    const work = startWorker(pacer);
    await advance(clock, 5_000);
    assert.equal(work.done, 0);
    pacer.setRate(10);
    await advance(clock, 1_000);
    assert.ok(Math.abs(work.done - 10) <= 2, `${work.done}`);
  });

  it('limits the burst after a long pause', async () => {
    const clock = new TestClock();
    const pacer = new Pacer(100, clock);
    pacer.acquire();
    clock.time += 60_000;
    let burst = 0;
    while (pacer.acquire() === undefined) {
      burst++;
    }
    assert.ok(burst <= 12, `${burst} at once`);
  });

  it('releases all waiting callers when it is stopped', async () => {
    const pacer = new Pacer(0, new TestClock());
    const waiting = Promise.all([pacer.acquire(), pacer.acquire()]);
    pacer.stop();
    await waiting;
    assert.equal(pacer.acquire(), undefined);
  });
});
