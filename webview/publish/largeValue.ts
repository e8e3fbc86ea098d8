/**
 * Handles values that are too long to edit, because the form checks and saves its value after every key
 * press. Such a value is stored and sent in full, but only its start is shown.
 */

export const maxEditableLength = 256 * 1024;
const previewLength = 4 * 1024;
/** Limits the page's saved state, for which a browser has about 5 MB. */
const maxAverageSavedLength = 64 * 1024;

export function isLarge(value: string): boolean {
  return value.length > maxEditableLength;
}

/** Returns the part of a value that the form shows and analyzes. */
export function truncateForDisplay(value: string): string {
  return isLarge(value) ? `${value.slice(0, previewLength)}…` : value;
}

/** Returns the newest drafts that fit into the page's saved state. Both lists have the oldest draft first. */
export function selectDraftsToSave<Entry>(
  entries: readonly Entry[],
  maxCount: number,
  getValue: (entry: Entry) => string,
): readonly Entry[] {
  const selected: Entry[] = [];
  let remainingLength = maxCount * maxAverageSavedLength;
  for (const entry of entries.toReversed()) {
    if (selected.length === maxCount) break;
    const value = getValue(entry);
    if (isLarge(value) || value.length > remainingLength) continue;
    remainingLength -= value.length;
    selected.unshift(entry);
  }
  return selected;
}
