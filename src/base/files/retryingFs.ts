/**
 * The functions of `node:fs`, with retries while another program holds the file. Use them for the files that
 * Eddy stores. Do not call them inside `retryWhileBusy`, because the timeouts would add up.
 */
import { promises, renameSync as renameOnce, rmSync as rmOnce } from 'node:fs';
import { retryWhileBusy, retryWhileBusySync } from './retryWhileBusy.ts';

export const mkdir = withRetries('mkdir');
export const open = withRetries('open');
export const readdir = withRetries('readdir');
export const readFile = withRetries('readFile');
export const rename = withRetries('rename');
export const rm = withRetries('rm');
export const stat = withRetries('stat');
export const truncate = withRetries('truncate');
export const utimes = withRetries('utimes');
export const writeFile = withRetries('writeFile');

export const renameSync: typeof renameOnce = (...args) => retryWhileBusySync(() => renameOnce(...args));
export const rmSync: typeof rmOnce = (...args) => retryWhileBusySync(() => rmOnce(...args));

/** Looks up the function at each call, so that tests can replace it. The cast preserves its overloads. */
function withRetries<Name extends keyof typeof promises>(name: Name): (typeof promises)[Name] {
  const retrying = (...args: unknown[]): Promise<unknown> =>
    retryWhileBusy(() => Reflect.apply(promises[name] as () => unknown, promises, args));
  return retrying as (typeof promises)[Name];
}
