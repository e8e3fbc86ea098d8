/**
 * The messages in a file's text: a JSON array, JSON Lines, or CSV whose first line names the columns. Exports
 * are read back as they were written. JSON that does not say what is key and value is a value by itself.
 */

import { errorMessage } from '../base/errors.ts';
import { LineIndex, lineNumberAt } from '../base/lineIndex.ts';
import { csvReader } from './csvRow.ts';
import { rowsOf } from './csvText.ts';
import { isMessageLine, type ReadMessage, type Refusal, readJsonLine, readMessage } from './jsonLine.ts';
import { piecesOf } from './rawJson.ts';

export type FileMessage = ReadMessage & {
  /** Where it begins, from 1. */
  readonly line: number;
};

/**
 * One after the other, so that who reads a large file can stop in between. After a refusal nothing is certain
 * any more.
 */
export function* messagesIn(text: string): Generator<FileMessage> {
  switch (/\S/.exec(text)?.[0]) {
    case '[':
      return yield* inArray(text);
    case '{':
      return yield* inLines(text);
    default:
      return yield* inTable(text);
  }
}

function* inArray(text: string): Generator<FileMessage> {
  const lines = new LineIndex(text);
  const fault = faultIn(text);
  if (fault !== undefined) return yield { line: lines.lineAt(fault.place) + 1, refusal: fault.refusal };
  let read: Reader | undefined;
  for (const { start, end } of piecesOf(text)) {
    const item = text.slice(start, end);
    read ??= readerFor(item);
    yield { line: lines.lineAt(start) + 1, ...read(item) };
  }
}

function* inLines(text: string): Generator<FileMessage> {
  let read: Reader | undefined;
  let line = 0;
  for (const [whole] of text.matchAll(/[^\n]*\n?/g)) {
    line += 1;
    const item = whole.trim();
    if (item === '') continue;
    if (read === undefined && (faultIn(item)?.place ?? 0) >= item.length) {
      return yield onlyOne(text, line);
    }
    read ??= readerFor(item);
    yield { line, ...read(item) };
  }
}

/** An object over many lines. */
function onlyOne(text: string, line: number): FileMessage {
  const fault = faultIn(text);
  if (fault !== undefined) return { line: lineNumberAt(text, fault.place), refusal: fault.refusal };
  const item = text.trim();
  return { line, ...readerFor(item)(item) };
}

/** The lines of a text that has a JSON object on each, at least two of them; undefined for any other text. */
export function jsonLinesOf(text: string): readonly string[] | undefined {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  const isJson = lines.every((line) => line.startsWith('{') && faultIn(line) === undefined);
  return isJson && lines.length > 1 ? lines : undefined;
}

type Reader = (item: string) => ReadMessage;

function readerFor(first: string): Reader {
  return isMessageLine(first) ? readJsonLine : readValue;
}

function readValue(item: string): ReadMessage {
  if (item.startsWith('"')) return readMessage(() => ({ value: JSON.parse(item) as unknown }));
  return faultIn(item) ?? { message: { value: Buffer.from(item) } };
}

function* inTable(text: string): Generator<FileMessage> {
  let read: ReturnType<typeof csvReader>;
  for (const row of rowsOf(text)) {
    const { line } = row;
    if (read !== undefined) {
      yield { line, ...read(row) };
      continue;
    }
    read = csvReader(row.cells);
    if (read === undefined) {
      const template = 'A CSV file needs a first line that names its columns, one of them "value".';
      return yield { line, refusal: { template, values: [] } };
    }
  }
}

/** Why a text is no JSON, and where it ends to be. */
function faultIn(text: string): { readonly refusal: Refusal; readonly place: number } | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    const message = errorMessage(error);
    const place = Number(/position (\d+)/.exec(message)?.[1] ?? text.length);
    return { refusal: { template: 'This is not valid JSON: {0}', values: [message] }, place };
  }
}
