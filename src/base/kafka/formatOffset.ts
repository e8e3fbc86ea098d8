/**
 * Formats committed offsets. Long.MAX_VALUE is the only one beyond 2^53 that Eddy reads. It is decoded as
 * Infinity, which JSON would turn into null.
 */
const maxLong = '9223372036854775807';

/** Node.js 22 has `rawJSON`, but TypeScript does not declare it. */
type ExactJson = JSON & { rawJSON(text: string): unknown };

export function formatOffset(offset: number): string {
  return Number.isSafeInteger(offset) ? String(offset) : maxLong;
}

/** Like `JSON.stringify`, but writes Long.MAX_VALUE in the fields `committed` and `from` as a number. */
export function stringifyWithOffsets(value: object): string {
  const json = JSON.stringify(value);
  // A replacer is slow, and rarely needed.
  if (!/"(?:committed|from)":null/.test(json)) return json;
  return JSON.stringify(value, (key, item) => {
    const isMaxLong = item === Number.POSITIVE_INFINITY && (key === 'committed' || key === 'from');
    return isMaxLong ? (JSON as ExactJson).rawJSON(maxLong) : item;
  });
}
