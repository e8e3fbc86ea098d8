/**
 * Parses the messages in a file: a JSON array, JSON Lines, or CSV with a header row. Exports are read back
 * without loss. JSON that is not in the message format is used as the value.
 */

import { errorMessage } from '../base/errors.ts';
import { LineIndex, lineNumberAt } from '../base/lineIndex.ts';
import { createCsvRowReader } from './csvRow.ts';
import { parseCsvRows } from './csvText.ts';
import {
  isMessageLine,
  type MessageParseError,
  type MessageParseResult,
  readJsonLine,
  readMessage,
} from './jsonLine.ts';
import { topLevelRanges } from './rawJson.ts';

export type FileMessage = MessageParseResult & {
  /** The first line of the message, starting at 1. */
  readonly line: number;
};

/**
 * Yields lazily, so that the caller can pause in a large file. Results after a parse error are unreliable.
 */
export function* parseMessageFile(text: string): Generator<FileMessage> {
  switch (/\S/.exec(text)?.[0]) {
    case '[':
      return yield* parseJsonArray(text);
    case '{':
      return yield* parseJsonLines(text);
    default:
      return yield* parseCsv(text);
  }
}

function* parseJsonArray(text: string): Generator<FileMessage> {
  const lines = new LineIndex(text);
  const jsonError = findJsonError(text);
  if (jsonError !== undefined)
    return yield { line: lines.lineAt(jsonError.position) + 1, parseError: jsonError.parseError };
  let parseItem: ItemParser | undefined;
  for (const { start, end } of topLevelRanges(text)) {
    const item = text.slice(start, end);
    parseItem ??= chooseParser(item);
    yield { line: lines.lineAt(start) + 1, ...parseItem(item) };
  }
}

function* parseJsonLines(text: string): Generator<FileMessage> {
  let parseItem: ItemParser | undefined;
  let line = 0;
  for (const [rawLine] of text.matchAll(/[^\n]*\n?/g)) {
    line += 1;
    const item = rawLine.trim();
    if (item === '') continue;
    if (parseItem === undefined && (findJsonError(item)?.position ?? 0) >= item.length) {
      return yield parseSingleObject(text, line);
    }
    parseItem ??= chooseParser(item);
    yield { line, ...parseItem(item) };
  }
}

/** Parses one object that spans several lines. */
function parseSingleObject(text: string, line: number): FileMessage {
  const jsonError = findJsonError(text);
  if (jsonError !== undefined)
    return { line: lineNumberAt(text, jsonError.position), parseError: jsonError.parseError };
  const item = text.trim();
  return { line, ...chooseParser(item)(item) };
}

/** Returns the lines if there are at least two and each is a JSON object. Otherwise returns undefined. */
export function splitJsonLines(text: string): readonly string[] | undefined {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  const isJson = lines.every((line) => line.startsWith('{') && findJsonError(line) === undefined);
  return isJson && lines.length > 1 ? lines : undefined;
}

type ItemParser = (item: string) => MessageParseResult;

function chooseParser(first: string): ItemParser {
  return isMessageLine(first) ? readJsonLine : readValue;
}

function readValue(item: string): MessageParseResult {
  if (item.startsWith('"')) return readMessage(() => ({ value: JSON.parse(item) as unknown }));
  return findJsonError(item) ?? { message: { value: Buffer.from(item) } };
}

function* parseCsv(text: string): Generator<FileMessage> {
  let parseItem: ReturnType<typeof createCsvRowReader>;
  for (const row of parseCsvRows(text)) {
    const { line } = row;
    if (parseItem !== undefined) {
      yield { line, ...parseItem(row) };
      continue;
    }
    parseItem = createCsvRowReader(row.cells);
    if (parseItem === undefined) {
      const template = 'A CSV file needs a first line that names its columns, one of them "value".';
      return yield { line, parseError: { template, values: [] } };
    }
  }
}

/** Returns the syntax error and its position, or undefined if the text is valid JSON. */
function findJsonError(
  text: string,
): { readonly parseError: MessageParseError; readonly position: number } | undefined {
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    const message = errorMessage(error);
    const position = Number(/position (\d+)/.exec(message)?.[1] ?? text.length);
    return { parseError: { template: 'This is not valid JSON: {0}', values: [message] }, position };
  }
}
