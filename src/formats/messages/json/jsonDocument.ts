/** Splits JSON text into the items that become messages. */
import { errorMessage } from '../../../base/errors.ts';
import { LineIndex } from '../../../base/lineIndex.ts';
import { parseJson } from '../../schema/exactJson.ts';
import { FileSyntaxError } from '../lineError.ts';
import { scanJson } from './jsonScanner.ts';

/** The JSON of one message or value. */
export interface JsonItem {
  /** The first line of the item, starting at 1. */
  readonly line: number;
  readonly json: string;
}

/**
 * Yields the items of an array, a single value, or several formatted values in a row, as `jq` prints them.
 * @throws {FileSyntaxError}
 */
export function* splitJsonDocument(document: string): Generator<JsonItem> {
  // A value is sent as written, and must not depend on the line endings of the file.
  const text = document.replaceAll('\r\n', '\n');
  const lines = new LineIndex(text);
  const firstStart = text.length - text.trimStart().length;
  for (let start = firstStart; start < text.length; ) {
    const rest = text.slice(start);
    const error = findJsonError(rest);
    const trailing = /after JSON at position (\d+)/.exec(error ?? '')?.[1];
    if (error !== undefined && trailing === undefined) {
      const { offset, reason } = locateJsonError(rest, error);
      throw new FileSyntaxError(lines.lineAt(start + offset) + 1, 'This is not valid JSON: {0}', reason);
    }
    const json = rest.slice(0, Number(trailing ?? rest.length));
    const isOnlyArray = json.startsWith('[') && start === firstStart && trailing === undefined;
    for (const range of isOnlyArray ? listItemRanges(json) : [{ start: 0, end: json.trimEnd().length }])
      yield { line: lines.lineAt(start + range.start) + 1, json: json.slice(range.start, range.end) };
    start += json.length;
  }
}

/** The error of `JSON.parse` does not always contain a position, and `parseJson` can reach a limit first. */
export function locateJsonError(
  text: string,
  error: string,
): { readonly offset: number; readonly reason: string } {
  const { problem } = parseJson(text);
  if (problem !== undefined && !problem.message.includes(' at most '))
    return { offset: problem.start, reason: problem.message.replace(/^Invalid JSON: /, '') };
  return { offset: Math.min(findErrorOffset(text, error) ?? 0, text.length - 1), reason: error };
}

function findErrorOffset(text: string, error: string): number | undefined {
  if (error.startsWith('Unexpected end')) return text.length;
  const position = /in JSON at position (\d+)/.exec(error)?.[1];
  return position === undefined ? undefined : Number(position);
}

/** Yields the range of each item of a valid array, in characters. */
function* listItemRanges(json: string): Generator<{ readonly start: number; readonly end: number }> {
  const bytes = Buffer.from(json);
  /** The number of bytes minus the number of characters so far. Only items contain multi-byte characters. */
  let shift = 0;
  for (const { start, end } of scanJson(bytes, 0, bytes.length) ?? []) {
    const startIndex = start - shift;
    shift += end - start - bytes.toString('utf8', start, end).length;
    yield { start: startIndex, end: end - shift };
  }
}

/** Returns the syntax error, or undefined if the text is valid JSON. */
export function findJsonError(text: string): string | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return errorMessage(error);
  }
}

/** Returns the state of the array or object at the start of a text. An `open` one is valid so far. */
export function checkFirstValue(text: string): 'complete' | 'open' | 'invalid' {
  if (!/^\s*[[{]/.test(text)) return 'invalid';
  const error = findJsonError(text);
  if (error === undefined || /after JSON at position \d/.test(error)) return 'complete';
  return (findErrorOffset(text, error) ?? 0) >= text.length ? 'open' : 'invalid';
}

export function isJson(text: string): boolean {
  return findJsonError(text) === undefined;
}
