/** Saves the values to which Undo returns, because VS Code destroys the page when its tab is hidden. */
import { pageLifetime } from '../page/lifetime.ts';
import { asFields, stringOr } from '../page/saved.ts';

const maxSteps = 50;
/** The page saves its whole state after every key press. */
const maxTotalLength = 256 * 1024;

/** `key` is the editor's `historyKey`. The oldest value is first. */
export const savedUndoSteps = pageLifetime.signal({ key: '', values: [] as readonly string[] });

export function saveUndoSteps(key: string, allValues: readonly string[]): void {
  const values = allValues.slice(-maxSteps);
  while (values.reduce((sum, { length }) => sum + length, 0) > maxTotalLength) values.shift();
  savedUndoSteps.value = { key, values };
}

export function readUndoSteps(key: string): readonly string[] {
  const saved = savedUndoSteps.peek();
  return saved.key === key ? saved.values : [];
}

export function restoreUndoSteps(saved: unknown): void {
  const { key, values } = asFields(saved);
  if (Array.isArray(values)) saveUndoSteps(stringOr(key, ''), values.map(String));
}
