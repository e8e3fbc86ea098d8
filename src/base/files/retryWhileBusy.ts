/**
 * Retries a file operation while another program holds the file. On Windows, virus scanners, search indexers
 * and backup tools open new files briefly. The resulting errors look like permanent permission errors.
 */

import { retry } from '../async/retry.ts';
import { errorCode } from '../errors.ts';

/** ENOTEMPTY occurs if a deleted file in a directory is still open. */
const busyCodes = new Set<unknown>(['EPERM', 'EBUSY', 'EACCES', 'ENOTEMPTY']);
const delayMs = 50;
const windowsTimeoutMs = 10_000;
/** VS Code waits as long for its own files. */
const windowsWriteTimeoutMs = 60_000;
/** The timeout where the error is probably permanent, or where the wait blocks the thread. */
const shortTimeoutMs = 1_000;

/** Returns the timeout for an operation whose failure is worse than a long wait. */
export function busyTimeoutMs(): number {
  return process.platform === 'win32' ? windowsTimeoutMs : shortTimeoutMs;
}

/** Returns the timeout for an asynchronous change of a file, whose failure can stop a cluster. */
export function busyWriteTimeoutMs(): number {
  return process.platform === 'win32' ? windowsWriteTimeoutMs : shortTimeoutMs;
}

export function isBusyError(error: unknown): boolean {
  return busyCodes.has(errorCode(error));
}

/**
 * @param operation must be safe to repeat after it has failed
 * @throws the last error after the timeout
 */
export function retryWhileBusy<Result>(
  operation: () => Result | Promise<Result>,
  timeoutMs = busyTimeoutMs(),
): Promise<Result> {
  const { signal } = new AbortController();
  return retry(async () => await operation(), { signal, delayMs, timeoutMs, isRetriable: isBusyError });
}

/** The variant of `retryWhileBusy` for synchronous code. It blocks the thread while it waits. */
export function retryWhileBusySync<Result>(operation: () => Result, timeoutMs = shortTimeoutMs): Result {
  for (let waitedMs = 0; ; waitedMs += delayMs) {
    try {
      return operation();
    } catch (error) {
      if (!isBusyError(error) || waitedMs >= timeoutMs) throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, delayMs);
  }
}
