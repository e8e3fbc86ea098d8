/** Separates Eddy's own polls and samples from the reads that the user has requested. */
import { AsyncLocalStorage } from 'node:async_hooks';

const scopes = new AsyncLocalStorage<{ isActive: boolean }>();
let activeCount = 0;

/**
 * Runs a poll or a sample. Injected faults do not affect its requests, so it cannot use up a fault that is
 * meant for an application. It repeats no denied request and no rejected login.
 * The scope ends when `read` settles, also for work that it has left running.
 */
export async function inBackground<Result>(read: () => Promise<Result>): Promise<Result> {
  const scope = { isActive: true };
  activeCount += 1;
  try {
    return await scopes.run(scope, read);
  } finally {
    scope.isActive = false;
    activeCount -= 1;
    // Before Node 24, an enabled storage slows down every promise of the process.
    if (activeCount === 0) scopes.disable();
  }
}

/** Wraps a read that a command repeats. The first call is the user's request, and the others are polls. */
export function repeatInBackground<Result>(read: () => Promise<Result>): () => Promise<Result> {
  let isFirst = true;
  return () => {
    if (!isFirst) return inBackground(read);
    isFirst = false;
    return read();
  };
}

/** Starts a read that the user has requested, but that a poll can trigger. Injected faults affect it. */
export function inForeground<Result>(start: () => Result): Result {
  return isInBackground() ? scopes.run({ isActive: false }, start) : start();
}

export function isInBackground(): boolean {
  return scopes.getStore()?.isActive === true;
}
