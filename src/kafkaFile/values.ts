/**
 * Reads the values of properties and pragmas: `from`, `partitions`, `every`, `headers`, `@partition`,
 * `@timestamp`, `@acks`. Lenient exactly where "Tools for Apache Kafka" is.
 */
import { parseDuration } from '../base/duration.ts';
import {
  createProblem,
  type KafkaFileProblem,
  replacementFix,
  type TextSpan,
  type ValueOrProblem,
} from './syntax.ts';
import { findSimilarName, normalizeLookalikes } from './typed.ts';

export type StartPosition = 'earliest' | 'latest' | number;

/** `earliest`, `latest` or an offset; what follows the digits is passed over (`1abc` is 1). */
export function readFrom(text: string): ValueOrProblem<StartPosition> {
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
  const typed = normalizeLookalikes(text);
  const intended =
    findSimilarName(typed, ['earliest', 'latest'])?.name ?? (/^\d+$/.test(typed) ? typed : undefined);
  return { problem: { ...error, ...spellingFix(text, intended) } };
}

/** Kafka itself has not seen topics of more; a range beyond it is a slip of the keyboard. */
const maxPartitions = 100_000;

/**
 * `0`, `0,1`, `0-2`, `0,2-3`: sorted, each once. Blanks do not count; a range that runs backwards is empty.
 */
export function readPartitions(text: string): ValueOrProblem<readonly number[]> {
  const invalid = /[^0-9,\-\s]/.exec(text);
  if (invalid !== null) {
    const span = { start: invalid.index, end: invalid.index + 1 };
    const template = 'Unexpected character "{0}" in partitions.';
    const error = createProblem('partitions', 'error', span, template, invalid[0]);
    const typed = normalizeLookalikes(text).replace(/[["'\]]/g, '');
    return { problem: { ...error, ...spellingFix(text, /^[0-9,\-\s]+$/.test(typed) ? typed : undefined) } };
  }
  const partitions = new Set<number>();
  for (const item of text.replace(/\s/g, '').split(',')) {
    const [first, last] = item.split('-');
    const from = parseDigits(first);
    const to = last === undefined ? from : parseDigits(last);
    if (to >= maxPartitions) {
      const template = 'Partition {0} is out of range. Partition numbers must be below 100000.';
      return { problem: createProblem('partitions', 'error', fullSpan(text), template, String(to)) };
    }
    for (let partition = from; partition <= to; partition += 1) {
      partitions.add(partition);
    }
  }
  return { value: [...partitions].sort((a, b) => a - b) };
}

/** Ten times a second: enough to watch a lag grow, and little enough for a cluster to take. */
const minIntervalMs = 100;
/** The longest delay a timer of the host can wait. */
const maxIntervalMs = 2 ** 31 - 1;

/** `500ms`, `1.5s`, `5m`, `1h` in milliseconds, from a tenth of a second to 24 days. */
export function readInterval(text: string): ValueOrProblem<number> {
  const milliseconds = parseDuration(text) ?? 0;
  if (milliseconds >= minIntervalMs && milliseconds <= maxIntervalMs) {
    return { value: milliseconds };
  }
  const template = '"{0}" is not a valid interval. Use a value such as 500ms, 3s, 5m, or 1h (minimum 100ms).';
  return { problem: createProblem('interval', 'error', fullSpan(text), template, text) };
}

/** One `key=value` of a `headers` property. */
export interface HeaderItem {
  readonly key: TextSpan;
  readonly value: TextSpan;
}

export interface HeaderList {
  /** The headers to send: of several with one key the last counts, in the place of the first. */
  readonly headers: readonly HeaderItem[];
  /** Items without "=", which are not sent. */
  readonly dropped: readonly TextSpan[];
}

/** Reads `k=v, k=v`. Only the first "=" separates; commas and "=" inside `{{…}}` belong to the template. */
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

/** `@partition`: a number from 0. */
export function readPartition(text: string): ValueOrProblem<number> {
  const partition = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (partition < maxPartitions) {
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

/** `@timestamp`: milliseconds since the epoch, or a date with its time zone such as 2026-11-02T10:00:00Z. */
export function readTimestamp(text: string): ValueOrProblem<number> {
  const isDate = /^\d{4}-\d\d-\d\d(?:T\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?(?:Z|[+-]\d\d:\d\d))?$/.test(text);
  const timestamp = /^\d+$/.test(text) ? Number(text) : isDate ? Date.parse(text) : Number.NaN;
  if (Number.isSafeInteger(timestamp)) {
    return { value: timestamp };
  }
  const template =
    '"{0}" is not a valid timestamp. Use epoch milliseconds or a date such as 2026-11-02T10:00:00Z.';
  return { problem: createProblem('pragma', 'error', fullSpan(text), template, text) };
}

/** Kafka's own `acks`; the same shape as the client's. */
export type Acks = 'all' | '1' | '0';

/** `@acks`: `all` (or `-1`), `1` or `0`, as Kafka's producers write it. */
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

/** The fix for a value that is only spelt otherwise. */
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

/** Splits at a character, trims, and leaves `{{…}}` whole; offsets stay those of the outer text. */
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
