/**
 * Basic helpers for all conformance tests: unique names, clean-up in reverse order, and polling for a
 * condition. This module must not depend on any Kafka client.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { nanoid } from 'nanoid';
import { DeadlineError, formatClusterLogs, withDeadline } from './deadline.ts';

/** Less than Mocha's timeout of the hook, so that the error names the action. */
const cleanUpActionTimeoutMs = 110_000;

/** Returns a unique name that is valid for topics and groups. */
export function unique(prefix: string): string {
  return `${prefix}.${nanoid(10)}`;
}

export interface CleanUp {
  /** Registers an action to run after the test. Actions run in reverse order, even if one of them fails. */
  defer(action: () => Promise<unknown>): void;
}

/** Must be called inside a `describe`. Actions that a test defers run when that test ends. */
export function cleanUp(): CleanUp {
  const actions: (() => Promise<unknown>)[] = [];
  afterEach(async function closeEverything() {
    // A test can also hang outside the helpers, for example in a client library.
    const failure: NodeJS.ErrnoException | undefined = this.currentTest?.err;
    if (failure?.code === 'ERR_MOCHA_TIMEOUT') failure.stack += formatClusterLogs();
    const failures: unknown[] = [];
    for (let action = actions.pop(); action !== undefined; action = actions.pop()) {
      const done = withDeadline(`the clean-up action ${action}`, action(), cleanUpActionTimeoutMs);
      await done.catch((error: unknown) => failures.push(error));
    }
    if (failures.length > 0) {
      throw new AggregateError(failures, `clean-up failed: ${failures.map(String).join('; ')}`, {
        cause: failures[0],
      });
    }
  });
  return {
    defer(action) {
      actions.push(action);
    },
  };
}

/**
 * Polls `check` until it returns a value other than undefined or false. An exception counts as "not yet", and
 * the last one becomes the cause of the timeout error. A check that is still running at the deadline may
 * finish within another `timeoutMs`, because its result or its own error is more useful than a timeout.
 */
export async function eventually<Result>(
  description: string,
  check: () => Promise<Result | undefined> | Result | undefined,
  timeoutMs = 15_000,
): Promise<Result> {
  const polling = poll(description, check, timeoutMs);
  return await withDeadline(`${description} (the check did not return)`, polling, 2 * timeoutMs);
}

async function poll<Result>(
  description: string,
  check: () => Promise<Result | undefined> | Result | undefined,
  timeoutMs: number,
): Promise<Result> {
  const deadline = Date.now() + timeoutMs;
  let cause: unknown;
  for (;;) {
    try {
      const result = await check();
      if (result !== undefined && result !== false) {
        return result;
      }
      cause = undefined;
    } catch (error) {
      cause = error;
    }
    if (Date.now() > deadline) {
      throw new DeadlineError(description, timeoutMs, cause);
    }
    await sleep(50);
  }
}

/** Returns the error that `action` rejects with. Throws if it succeeds. */
export async function expectFailure(action: Promise<unknown>): Promise<Error> {
  const rejection = await action.then(
    () => undefined,
    (error: unknown) => error,
  );
  if (!(rejection instanceof Error)) {
    throw new Error('expected a failure, but the action succeeded');
  }
  return rejection;
}

/**
 * Returns the Kafka error names in `error` and its nested `errors` and `cause`. KafkaJS stores the name in
 * `type`, and @platformatic/kafka in `apiId`.
 */
export function errorNames(error: unknown): readonly string[] {
  if (typeof error !== 'object' || error === null) {
    return [];
  }
  const { type, apiId, errors, cause } = error as Readonly<Record<string, unknown>>;
  const own = [type, apiId].filter((name) => typeof name === 'string');
  const nested = [...(Array.isArray(errors) ? errors : []), cause];
  return [...new Set([...own, ...nested.flatMap(errorNames)])];
}
