/**
 * The functions of `node:fs`, with retries while another program holds the file. Use them for the files that
 * Eddy stores. Do not call them inside `retryWhileBusy`, because the timeouts would add up.
 */
import { promises, renameSync as renameOnce, rmSync as rmOnce } from 'node:fs';
import { busyTimeoutMs, busyWriteTimeoutMs, retryWhileBusy, retryWhileBusySync } from './retryWhileBusy.ts';

export const mkdir = withRetries('mkdir');
export const open = withRetries('open', busyWriteTimeoutMs);
export const readdir = withRetries('readdir');
export const readFile = withRetries('readFile');
export const rename = withRetries('rename', busyWriteTimeoutMs);
export const rm = withRetries('rm', busyWriteTimeoutMs);
export const stat = withRetries('stat');
export const truncate = withRetries('truncate', busyWriteTimeoutMs);
export const utimes = withRetries('utimes', busyWriteTimeoutMs);
export const writeFile = withRetries('writeFile', busyWriteTimeoutMs);

export const renameSync: typeof renameOnce = (...args) => retryWhileBusySync(() => renameOnce(...args));
export const rmSync: typeof rmOnce = (...args) => retryWhileBusySync(() => rmOnce(...args));

/** Looks up the function at each call, so that tests can replace it. The cast preserves its overloads. */
function withRetries<Name extends keyof typeof promises>(
  name: Name,
  getTimeoutMs = busyTimeoutMs,
): (typeof promises)[Name] {
  const retrying = (...args: unknown[]): Promise<unknown> =>
    retryWhileBusy(() => Reflect.apply(promises[name] as () => unknown, promises, args), getTimeoutMs());
  return retrying as (typeof promises)[Name];
}
