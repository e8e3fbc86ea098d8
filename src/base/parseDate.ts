/** Parses dates strictly. `Date.parse` reads November 31 as December 1. */

/** A day that some months do not have. Minutes, seconds and their fractions do not match. */
const lateDayPattern = /(?<![\d:]|:\d\d\.)(?:29|30|31)(?![\d:])/;

/** Works like `Date.parse`, but also returns NaN for a day that its month does not have. */
export function parseDate(text: string): number {
  const lateDay = lateDayPattern.exec(text);
  if (lateDay === null) return Date.parse(text);
  // The 15th is in the same month in every time zone.
  const date = new Date(text.replace(lateDayPattern, '15'));
  const day = Number(lateDay[0]);
  date.setUTCDate(day);
  return date.getUTCDate() === day ? Date.parse(text) : Number.NaN;
}

/** Parses a time that is the same on every machine: epoch milliseconds, a UTC day, or a time with a zone. */
export function parseAbsoluteTime(text: string): number | undefined {
  const isDate = /^\d{4}-\d\d-\d\d(?:T\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?(?:Z|[+-]\d\d:\d\d))?$/.test(text);
  const timestamp = /^\d+$/.test(text) ? Number(text) : isDate ? parseDate(text) : Number.NaN;
  return Number.isSafeInteger(timestamp) ? timestamp : undefined;
}
