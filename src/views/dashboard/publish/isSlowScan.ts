/** Limits how long the form's first suggestion waits for the types in the code. */
import { setTimeout } from 'node:timers/promises';

/** After this time, recent messages fill the form until the code has been read. */
const maxCodeWaitMs = 500;

export function isSlowScan(found: Promise<unknown>): Promise<boolean> {
  return Promise.race([found.then(() => false), setTimeout(maxCodeWaitMs, true, { ref: false })]);
}
