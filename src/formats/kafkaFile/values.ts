/**
 * Parses the values of `from`, `partitions`, `every`, `headers`, `@partition`, `@timestamp` and `@acks`. It
 * is lenient in the same cases as "Tools for Apache Kafka".
 */

import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { parseDuration } from '../../base/time/duration.ts';
import { parseAbsoluteTime, parseTime } from '../../base/time/parseTime.ts';
import {
  createProblem,
  type KafkaFileProblem,
  replacementFix,
  type TextSpan,
  type ValueOrProblem,
} from './syntax.ts';
import { normalizeLookalikes } from './typos.ts';

export type StartPosition = 'earliest' | 'latest' | number;

/** Parses `earliest`, `latest` or an offset. Text after the digits is ignored, so `1abc` is 1. */
export function parseStartPosition(text: string): ValueOrProblem<StartPosition> {
  if (text === '') return { value: 'latest' };
  if (text === 'earliest' || text === 'latest') {
    return { value: text };
  }
  const offset = Number.parseInt(text, 10);
  if (Number.isSafeInteger(offset) && offset >= 0) {
    return { value: offset };
  }
  const template = '"{0}" is not a valid start position. Use earliest, latest, or an offset.';
  const error = createProblem('from', 'error', fullSpan(text), template, text);
  const normalizedText = normalizeLookalikes(text);
  const intended =
    findSimilarName(normalizedText, ['earliest', 'latest'])?.name ??
    (/^\d+$/.test(normalizedText) ? normalizedText : undefined);
  return { problem: { ...error, ...spellingFix(text, intended) } };
}

/** Warns if `parseStartPosition` has ignored a part of the text, such as the month and day of a date. */
export function checkStartPosition(source: TextSpan, position: StartPosition): readonly KafkaFileProblem[] {
  if (typeof position !== 'number' || Number(source.text) === position) return [];
  const template =
    '"{0}" is read as offset {1}, because "from" ignores text after the number. Use earliest, latest, or an offset.';
  return [createProblem('from', 'warning', source, template, source.text, String(position))];
}

/** No real topic has this many partitions, so a higher number is a typo. */
const partitionIndexLimit = 100_000;

/**
 * Parses lists such as `0`, `0,1`, `0-2` and `0,2-3` into sorted, unique numbers. Whitespace is ignored, and
 * a descending range is empty.
 */
export function readPartitions(text: string): ValueOrProblem<readonly number[]> {
  const invalid = /[^0-9,\-\s]/.exec(text);
  if (invalid !== null) {
    const span = { start: invalid.index, end: invalid.index + 1 };
    const template = 'Unexpected character "{0}" in partitions.';
    const error = createProblem('partitions', 'error', span, template, invalid[0]);
    const normalizedText = normalizeLookalikes(text).replace(/[["'\]]/g, '');
    return {
      problem: {
        ...error,
        ...spellingFix(text, /^[0-9,\-\s]+$/.test(normalizedText) ? normalizedText : undefined),
      },
    };
  }
  const partitions = new Set<number>();
  for (const item of text.replace(/\s/g, '').split(',')) {
    const [first, last] = item.split('-');
    const from = parseDigits(first);
    const to = last === undefined ? from : parseDigits(last);
    if (to >= partitionIndexLimit) {
      const template = 'Partition {0} is out of range. Partition numbers must be below 100000.';
      return { problem: createProblem('partitions', 'error', fullSpan(text), template, String(to)) };
    }
    for (let partition = from; partition <= to; partition += 1) {
      partitions.add(partition);
    }
  }
  return { value: [...partitions].sort((a, b) => a - b) };
}

/** Ten messages per second are enough to watch lag grow without overloading a cluster. */
const minIntervalMs = 100;
/** The maximum delay of a JavaScript timer. */
const maxIntervalMs = 2 ** 31 - 1;

/**
 * Parses an interval such as `500ms`, `1.5s`, `5m` or `1h` into milliseconds. The valid range is 100 ms to 24
 * days.
 */
export function readInterval(text: string): ValueOrProblem<number> {
  const milliseconds = parseDuration(text) ?? 0;
  if (milliseconds >= minIntervalMs && milliseconds <= maxIntervalMs) {
    return { value: milliseconds };
  }
  const template = '"{0}" is not a valid interval. Use a value such as 500ms, 3s, 5m, or 1h (minimum 100ms).';
  return { problem: createProblem('interval', 'error', fullSpan(text), template, text) };
}

/** One `key=value` item of a `headers` property. */
export interface HeaderItem {
  readonly key: TextSpan;
  readonly value: TextSpan;
}

export interface HeaderList {
  /**
   * The headers to send. If a key occurs more than once, one header is sent, at the position of the first
   * occurrence and with the value of the last.
   */
  readonly headers: readonly HeaderItem[];
  /** The items without "=", which are not sent. */
  readonly dropped: readonly TextSpan[];
}

/**
 * Parses `k=v, k=v`. Only the first "=" is a separator. Commas and "=" inside `{{…}}` belong to the template.
 */
export function readHeaders(text: string): HeaderList {
  const headers = new Map<string, HeaderItem>();
  const dropped: TextSpan[] = [];
  for (const item of splitOutsideTemplates({ text, start: 0, end: text.length }, ',')) {
    const [key, first] = splitOutsideTemplates(item, '=');
    if (key === undefined || first === undefined) {
      dropped.push(...(item.text === '' ? [] : [item]));
      continue;
    }
    headers.set(key.text, {
      key,
      value: { ...first, text: text.slice(first.start, item.end), end: item.end },
    });
  }
  return { headers: [...headers.values()], dropped };
}

/** Parses `@partition`, a non-negative integer. */
export function readPartition(text: string): ValueOrProblem<number> {
  const partition = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (partition < partitionIndexLimit) {
    return { value: partition };
  }
  return {
    problem: createProblem(
      'pragma',
      'error',
      fullSpan(text),
      '"{0}" is not a valid partition. Use 0 or a higher number.',
      text,
    ),
  };
}

/**
 * Parses `@timestamp`: milliseconds since the epoch, or a date with a time zone, such as
 * 2026-11-02T10:00:00Z.
 */
export function readTimestamp(text: string): ValueOrProblem<number> {
  const timestamp = parseAbsoluteTime(text);
  if (timestamp !== undefined) {
    return { value: timestamp };
  }
  const utcTime = parseTime(text, { zone: 'utc' });
  if (utcTime !== undefined) {
    const isoTime = new Date(utcTime).toISOString().replace(/(?:\.000)?Z$/, '');
    const zoneTemplate =
      '"{0}" has no time zone, so it would differ between machines. Write {1}Z for UTC, or add a zone such as +09:00.';
    return { problem: createProblem('pragma', 'error', fullSpan(text), zoneTemplate, text, isoTime) };
  }
  const template =
    '"{0}" is not a valid timestamp. Use epoch milliseconds or a date such as 2026-11-02T10:00:00Z.';
  return { problem: createProblem('pragma', 'error', fullSpan(text), template, text) };
}

/** Kafka's `acks` setting. The client uses the same type. */
export type Acks = 'all' | '1' | '0';

/** Parses `@acks`: `all` (or `-1`), `1` or `0`, as in Kafka's producer config. */
export function readAcks(text: string): ValueOrProblem<Acks> {
  switch (text) {
    case 'all':
    case '-1':
      return { value: 'all' };
    case '1':
    case '0':
      return { value: text };
    default:
      return {
        problem: createProblem(
          'pragma',
          'error',
          fullSpan(text),
          '"{0}" is not a valid acks value. Use all, 1, or 0.',
          text,
        ),
      };
  }
}

/** Returns a fix that replaces a misspelled value with the intended one. */
function spellingFix(text: string, intended: string | undefined): Pick<KafkaFileProblem, 'fix'> {
  return intended === undefined ? {} : { fix: replacementFix(fullSpan(text), intended) };
}

function fullSpan(text: string): { readonly start: number; readonly end: number } {
  return { start: 0, end: text.length };
}

function parseDigits(digits: string | undefined): number {
  return digits === undefined || digits === '' ? Number.NaN : Number(digits);
}

const bracesAndSeparators = /\{\{|\}\}|[,=]/g;

/**
 * Splits at a separator outside of `{{…}}` and trims the pieces. The offsets of the pieces are relative to
 * the same text as the offsets of `outer`.
 */
function splitOutsideTemplates(outer: TextSpan, separator: ',' | '='): readonly TextSpan[] {
  const pieces: TextSpan[] = [];
  let start = 0;
  let depth = 0;
  for (const { index, 0: token } of outer.text.matchAll(bracesAndSeparators)) {
    if (token === '{{') depth += 1;
    else if (token === '}}') depth = Math.max(depth - 1, 0);
    else if (token === separator && depth === 0) {
      pieces.push(trimmedPiece(outer, start, index));
      start = index + 1;
    }
  }
  pieces.push(trimmedPiece(outer, start, outer.text.length));
  return pieces;
}

function trimmedPiece(outer: TextSpan, from: number, to: number): TextSpan {
  const raw = outer.text.slice(from, to);
  const text = raw.trim();
  const start = outer.start + from + (raw.length - raw.trimStart().length);
  return { text, start, end: start + text.length };
}
