/** Helpers for retrying, polling and sleeping. Each one has a limit and can be cancelled. */
import { setTimeout as sleep } from 'node:timers/promises';

/**
 * The limit is either a number of attempts or a timeout. A running attempt is never interrupted, and the
 * first attempt always runs.
 */
export type RetryOptions = {
  /** Cancels the delay and all further attempts. */
  readonly signal: AbortSignal;
  /** The delay between two attempts. */
  readonly delayMs: number;
} & ({ readonly maxAttempts: number } | { readonly timeoutMs: number });

/**
 * Calls `work` until it succeeds. The first attempt has the number 1.
 * @throws the last error if it is not retriable or the limit is reached; the signal's reason after
 * cancellation
 */
export async function retry<T>(
  work: (attempt: number) => Promise<T>,
  options: RetryOptions & { readonly isRetriable: (error: unknown) => boolean },
): Promise<T> {
  const isLast = startLimit(options);
  for (let attempt = 1; ; attempt++) {
    try {
      return await work(attempt);
    } catch (error) {
      if (!options.isRetriable(error) || isLast(attempt)) throw error;
    }
    await pause(options.delayMs, options.signal);
    options.signal.throwIfAborted();
  }
}

/**
 * Calls `isDone` until it returns true. Returns false at the limit or after cancellation. Errors propagate.
 */
export async function pollUntil(
  isDone: (attempt: number) => boolean | PromiseLike<boolean>,
  options: RetryOptions,
): Promise<boolean> {
  const isLast = startLimit(options);
  for (let attempt = 1; !(await isDone(attempt)); attempt++) {
    if (isLast(attempt)) return false;
    await pause(options.delayMs, options.signal);
    if (options.signal.aborted) return false;
  }
  return true;
}

/** Resolves after the delay, or as soon as the signal is aborted. Never rejects. */
export async function pause(delayMs: number, signal: AbortSignal): Promise<void> {
  await sleep(delayMs, undefined, { signal }).catch(() => undefined);
}

/** Returns a function that checks whether the attempt that has just ended was the last one. */
function startLimit(options: RetryOptions): (attempt: number) => boolean {
  if ('maxAttempts' in options) return (attempt) => attempt >= options.maxAttempts;
  const deadline = performance.now() + options.timeoutMs;
  return () => performance.now() >= deadline;
}
