/**
 * Waits until an assertion about a page passes. The callbacks are repeated, so they must only read. To check
 * that nothing changed, wait for a sign that the action has ended, and then assert once.
 */
import assert from 'node:assert/strict';
import { eventually } from '../conformance/support.ts';

/** A single read may take twice as long, which equals the timeout of the pages' locators. */
const timeoutMs = 30_000;

/** Waits until the assertions of `check` pass. */
export async function reach(description: string, check: () => Promise<void>): Promise<void> {
  await eventually(description, () => check().then(() => true), timeoutMs);
}

export async function waitForEqual(read: () => unknown, expected: unknown): Promise<void> {
  await reach(`${JSON.stringify(expected)} from ${read}`, async () =>
    assert.deepEqual(await read(), expected),
  );
}

/** Returns the text that has matched. */
export async function waitForMatch(read: () => Promise<string> | string, pattern: RegExp): Promise<string> {
  let text = '';
  await reach(`${pattern} from ${read}`, async () => {
    text = await read();
    assert.match(text, pattern);
  });
  return text;
}
