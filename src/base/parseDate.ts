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
