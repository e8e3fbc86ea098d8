/** Parses the text of an offset field. */

/** Returns undefined unless the text is 0 or a higher whole number. Spaces around it are ignored. */
export function parseOffset(text: string): number | undefined {
  const offset = Number(text);
  return /^\d+$/.test(text.trim()) && Number.isSafeInteger(offset) ? offset : undefined;
}
