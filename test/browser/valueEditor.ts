/** Fills and reads the value editor of the Publish view. Use these instead of `fill` and `inputValue`. */
import type { FrameLocator, Locator, Page } from 'playwright-core';

type Scope = Pick<Page | FrameLocator, 'getByRole'>;

export function valueEditor(scope: Scope): Locator {
  return scope.getByRole('textbox', { name: 'Value', exact: true });
}

/** Replaces the whole value, and leaves the focus in the editor. */
export async function fillValue(scope: Scope, text: string): Promise<void> {
  await valueEditor(scope).fill(text);
}

/** Returns the whole text of the editor, with LF line endings. */
export function readValue(scope: Scope): Promise<string> {
  return valueEditor(scope).inputValue();
}
