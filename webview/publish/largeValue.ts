/**
 * Values that are too long for a text field: the browser takes its time for each of their lines. Such a value
 * is kept and sent whole, and its beginning is shown. Pure.
 */

const maxEditableLength = 64 * 1024;
const previewLength = 4 * 1024;

export function isLarge(value: string): boolean {
  return value.length > maxEditableLength;
}

/** What the form shows of a value, and looks at when it draws itself. */
export function truncateForDisplay(value: string): string {
  return isLarge(value) ? `${value.slice(0, previewLength)}…` : value;
}
