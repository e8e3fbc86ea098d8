/** Retries and waits: their limits and their cancellation. */
import assert from 'node:assert/strict';
import { pause, pollUntil, retry } from '../../../../src/base/async/retry.ts';

const { signal } = new AbortController();
const hourMs = 3_600_000;
const isRetriable = () => true;
const fail = (attempt: number) => Promise.reject(new Error(`attempt ${attempt}`));

describe('retry', () => {
  it('returns the first successful result', async () => {
    const work = async (attempt: number) => (attempt < 3 ? await fail(attempt) : attempt);
    assert.equal(await retry(work, { signal, delayMs: 0, maxAttempts: 3, isRetriable }), 3);
  });

  it('throws the last error at the limit, without another delay', async () => {
    await assert.rejects(retry(fail, { signal, delayMs: 0, maxAttempts: 4, isRetriable }), /attempt 4/);
    await assert.rejects(retry(fail, { signal, delayMs: hourMs, timeoutMs: 0, isRetriable }), /attempt 1/);
  });

  it('retries until the timeout has passed', async () => {
    const start = performance.now();
    await assert.rejects(retry(fail, { signal, delayMs: 1, timeoutMs: 20, isRetriable }), /attempt/);
    assert.ok(performance.now() - start >= 20);
  });

  it('does not retry an error that is not retriable', async () => {
    const options = { signal, delayMs: hourMs, maxAttempts: 4, isRetriable: () => false };
    await assert.rejects(retry(fail, options), /attempt 1/);
  });

  it('throws the reason of the signal when it is cancelled during a delay', async () => {
    const controller = new AbortController();
    const result = retry(fail, { signal: controller.signal, delayMs: hourMs, maxAttempts: 4, isRetriable });
    setImmediate(() => controller.abort(new Error('closed')));
    await assert.rejects(result, /closed/);
  });
});

describe('pollUntil', () => {
  it('reports whether the condition became true within the limit', async () => {
    const options = { signal, delayMs: 0, maxAttempts: 3 };
    assert.equal(await pollUntil((attempt) => attempt === 3, options), true);
    assert.equal(await pollUntil((attempt) => attempt === 4, options), false);
    assert.equal(await pollUntil(() => false, { signal, delayMs: hourMs, timeoutMs: 0 }), false);
  });

  it('makes no further attempt after cancellation', async () => {
    const options = { signal: AbortSignal.abort(), delayMs: hourMs, maxAttempts: 3 };
    assert.equal(await pollUntil((attempt) => attempt === 2, options), false);
  });

  it('does not hide errors', async () => {
    await assert.rejects(pollUntil(fail, { signal, delayMs: 0, maxAttempts: 3 }), /attempt 1/);
  });
});

describe('pause', () => {
  it('resolves early when the signal is aborted', async () => {
    const controller = new AbortController();
    const paused = pause(hourMs, controller.signal);
    controller.abort();
    await paused;
  });
});
