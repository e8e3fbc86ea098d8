/** Converts the times that other programs print, and detects the texts that only resemble a time. */
import type { LocalizableText } from '../localizer.ts';

export const maxTimeLength = 100;
export const monthNames =
  'jan|january|feb|february|mar|march|apr|april|may|jun|june|jul|july|aug|august|' +
  'sep|sept|september|oct|october|nov|november|dec|december';
const dayNames = '(?:mon|tues?|wed|wednes|thu|thurs?|fri|sat|satur|sun)(?:day)?';
/** `CST` is missing, because it is the zone of both Chicago and China. */
const clearZones = 'gmt|utc?|[emp][sd]t|cdt';
const knownWordPattern = new RegExp(`^(?:${monthNames}|${dayNames}|${clearZones}|t)$`, 'i');

/** Kafka's own logs enclose the time in brackets. */
const bracketedTime = /^\[(\d.*:.*)\]$/;
const decimalComma = /^((?:\d\d? [A-Z][a-z]{2} \d{4})?[\d/T -]+:\d\d:\d\d),(?=\d)/;
/** Java and Go print the name of the zone after its offset. */
const nameAfterOffset = /(:\d\d[\d. ]*(?:Z|(?:GMT)?[+-]\d\d:?\d\d)) ?(?:\[[\w/+:-]+\]|\(?[A-Z]{2,3}T\)?)$/;
/** After an offset, the name of a zone in parentheses is only a comment. */
const commentAfterOffset = /(:\d\d[\d. ]*(?:[AP]M )?(?:GMT|UTC)?[+-][\d:]+) ?\(.*\)$/;
/** Java's short Korean format omits the century. */
const koreanShortYear = /^\d\d(?=\. \d\d?\. \d\d?\.? 오[전후])/;
const koreanDate = /^(\d{4})(?:\. |년 ?)(\d\d?)(?:\. |월 ?)(\d\d?)(?!\d)[.일]?(?: .요일| ?\(.\))?/;
const koreanClockUnits = /시 ?(\d\d?)분(?: ?(\d\d?)초)?/;
const koreanClock = /(오전|오후)\s?(0?\d|1[0-2])(?=:)/;

/** Rewrites the notations of Logback, Java and the Korean locale. Other texts do not change. */
export function normalizePastedTime(text: string): string {
  return text
    .replace(bracketedTime, '$1')
    .replace(koreanShortYear, '20$&')
    .replace(koreanDate, '$1-$2-$3')
    .replace(
      koreanClockUnits,
      (_, minute: string, second = '0') => `:${minute.padStart(2, '0')}:${second.padStart(2, '0')}`,
    )
    .replace(koreanClock, (_, half: string, hour: string) =>
      String((Number(hour) % 12) + (half === '오후' ? 12 : 0)),
    )
    .replace(decimalComma, '$1.')
    .replace(nameAfterOffset, '$1')
    .replace(/^([\d-]+) KST$/i, '$1 00:00 KST')
    .replace(/^([\dT :.-]+\d) ?KST$/i, '$1+09:00')
    .replace(/\bKST\b/i, 'GMT+0900');
}

/** Returns a word before the first number that is not part of a date. `Date.parse` skips such words. */
function findUnrelatedWord(text: string): string | undefined {
  const start = text.slice(0, Math.max(0, text.search(/\d/)));
  return start.match(/[a-z]+/gi)?.find((word) => !knownWordPattern.test(word));
}

/** Returns the reason why a text has no certain meaning. */
export function findTimeProblem(text: string): LocalizableText | undefined {
  const normalized = normalizePastedTime(
    text.trim().slice(0, maxTimeLength).replace(commentAfterOffset, '$1'),
  );
  if (isUnclearNumber(normalized))
    return (l10n) =>
      l10n.t(
        '{0} is not a clear time. Write it like 2026-11-22 14:05, or as milliseconds with 13 digits.',
        normalized,
      );
  const word = findUnrelatedWord(normalized);
  if (word !== undefined) return (l10n) => l10n.t('"{0}" is not part of a date or time.', word);
  const zones = normalized.match(/(?<=\d.*)\b(?:[A-Z]{2,3}T|cst|[A-Z][a-z]+\/[A-Z][\w/]+)\b/g);
  const zone = zones?.find((name) => !knownWordPattern.test(name));
  if (zone === undefined) return undefined;
  return (l10n) =>
    l10n.t('The time zone {0} is ambiguous or not supported. Use an offset such as +08:00.', zone);
}

/** Returns `2026-12-30T14:05` for `202612301405`. The date in the result does not have to exist. */
export function expandCompactTime(digits: string): string | undefined {
  const match = /^(20\d\d)(\d\d)(\d\d)(?:(\d\d)(\d\d)(\d\d)?)?$/.exec(digits);
  if (match === null) return undefined;
  const date = match.slice(1, 4).join('-');
  const clock = match.slice(4).filter(Boolean).join(':');
  return clock === '' ? date : `${date}T${clock}`;
}

/** `261229150700` is a time in 2026 without its century, or milliseconds in 1978. */
function isUnclearNumber(text: string): boolean {
  return /^\d{6,}$/.test(text) && text.length !== 13 && expandCompactTime(text) === undefined;
}
