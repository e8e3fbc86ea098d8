/**
 * Handles values that are too long to edit, because the form checks and saves its value after every key
 * press. Such a value is stored and sent in full, but only its start is shown.
 */

const maxEditableLength = 64 * 1024;
const previewLength = 4 * 1024;

export function isLarge(value: string): boolean {
  return value.length > maxEditableLength;
}

/** Returns the part of a value that the form shows and analyzes. */
export function truncateForDisplay(value: string): string {
  return isLarge(value) ? `${value.slice(0, previewLength)}…` : value;
}
