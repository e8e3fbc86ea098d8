/** Detects how the messages of a file or a stream are laid out, from its name and its first lines. */
import { parseJson } from '../../schema/exactJson.ts';
import { findMessageTable, hasKeyColumn, listUnknownColumns } from '../csv/csvRow.ts';
import { checkFirstValue, isJson } from '../json/jsonDocument.ts';
import { RawJson } from '../json/rawJson.ts';
import { isMessageLine, looksLikeMessage } from '../jsonLines/jsonLine.ts';
import type { ToolFormat } from './inputFormat.ts';
import { detectTool } from './tools/toolLayouts.ts';

/**
 * - `text`: each line is a value, also an empty line.
 * - `valueLines`: each line is a JSON value. Blank lines are skipped.
 * - `messageLines`: each line is a JSON message with the fields of an export. Blank lines are skipped.
 * - `json`: an array, or values that span several lines.
 * - `csv`: a header, and one message per row.
 */
export type FileLayout = 'text' | 'valueLines' | 'messageLines' | 'json' | 'csv';

export const layoutFormats = {
  text: 'text',
  csv: 'csv',
  valueLines: 'values',
  messageLines: 'json',
} as const;

/** The start of an input. */
export interface InputSample {
  readonly text: string;
  /** The first lines that are not blank, trimmed. */
  readonly lines: readonly string[];
}

export const maxSampleLines = 20;

export function toInputSample(text: string): InputSample {
  const lines: string[] = [];
  for (const [line] of text.matchAll(/\S[^\n]*/g)) if (lines.push(line.trim()) === maxSampleLines) break;
  return { text, lines };
}

/** Returns the format that the extension of a file name indicates. */
export function formatOfName(name: string): 'json' | 'jsonl' | 'csv' | undefined {
  if (/\.[ct]sv$/i.test(name)) return 'csv';
  if (/\.(?:jsonl|ndjson)$/i.test(name)) return 'jsonl';
  return /\.json$/i.test(name) ? 'json' : undefined;
}

/**
 * Detects the layout from the content. The format of the name decides only if the content is ambiguous or
 * invalid, so that an invalid JSON or CSV file is rejected and not sent as text.
 */
export function detectFileLayout(
  { text, lines }: InputSample,
  format: ReturnType<typeof formatOfName>,
): FileLayout {
  const [first = '', ...others] = lines;
  if (isMessageLine(first)) return 'messageLines';
  if (isJson(first) && /^[[{]/.test(first)) {
    const isOneArray = first.startsWith('[') && others.length === 0;
    // One line with an array can also be one value.
    const isList =
      format === 'jsonl'
        ? isMessageLine(listArrayItems(first)[0] ?? '')
        : format === 'json' || /^\[\s*\{/.test(first);
    return isOneArray && isList ? 'json' : 'valueLines';
  }
  if (spansLines(text.trim(), first)) return 'json';
  if (looksLikeMessage(first)) return 'messageLines';
  if (hasMessageHeader(text)) {
    // In a broken array of messages, the names "key" and "value" look like a header.
    return /^\[\s*\{/.test(first) ? 'json' : 'csv';
  }
  if (format === 'csv') return 'csv';
  if (format !== undefined) return first.startsWith('[') && others.length === 0 ? 'json' : 'valueLines';
  return 'text';
}

/**
 * Detects the layout of a stream from its first line or JSON value, because the rest may arrive much later.
 * A stream is plain text unless that line is clearly the start of something else.
 */
export function detectStreamLayout(sample: InputSample): FileLayout {
  const [first = ''] = sample.lines;
  if (isJson(first)) {
    if (isMessageLine(first)) return 'messageLines';
    return areKeyedMessages(listArrayItems(first)) ? 'json' : 'text';
  }
  if (startsWithValue(sample)) return 'json';
  if (looksLikeMessage(first)) return 'messageLines';
  if (first === '[' || first === '{') return 'json';
  return !/^[[{]/.test(first) && hasMessageHeader(sample.text) ? 'csv' : 'text';
}

/** Returns true if the first line names a key and a value, or only several columns of a message. */
function hasMessageHeader(text: string): boolean {
  const table = findMessageTable(text);
  if (table === undefined || table.hasTitle) return false;
  return hasKeyColumn(table) || (table.names.length > 1 && listUnknownColumns(table).length === 0);
}

/** A short unfinished value is text, because users send truncated JSON to test their consumers. */
function startsWithValue({ text, lines }: InputSample): boolean {
  if (checkFirstValue(lines[0] ?? '') !== 'open') return false;
  const state = checkFirstValue(text);
  return state === 'complete' || (state === 'open' && lines.length === maxSampleLines);
}

/** Returns the tool of an export with one message per line. kcat's status lines start with "%". */
export function detectToolOfLines({ lines }: InputSample): ToolFormat | undefined {
  const tool = detectTool(lines.filter((line) => !line.startsWith('% ')));
  return tool === 'kcat' || !lines[0]?.startsWith('% ') ? tool : undefined;
}

/** Returns true if the sample is one array of another tool's messages. */
export function isToolArray({ text }: InputSample): boolean {
  return detectTool(listArrayItems(text)) !== undefined;
}

/**
 * Returns true if the lines after the first are messages with keys. Sending these lines as values would lose
 * the keys.
 */
export function hasLaterMessages({ lines }: InputSample): boolean {
  return areKeyedMessages(lines.slice(1).filter((line) => !/^(?:#|\/\/)/.test(line)));
}

/** Returns true if each line has as many cells as the first one, which consists of names. */
export function looksLikeTable({ lines }: InputSample): boolean {
  const [header = '', ...rows] = lines;
  const separator = /^[\p{L}_][\p{L}\d_]*([,;\t])[\p{L}_][\p{L}\d_,;\t]*$/u.exec(header)?.[1];
  if (separator === undefined || rows.length === 0) return false;
  return rows.every((row) => row.split(separator).length === header.split(separator).length);
}

/** Returns the separator if each line has a key and then a JSON object, as in `7|{"id":7}`. */
export function detectKeySeparator({ lines }: InputSample): string | undefined {
  return ['\t', '|', ':', ';', ',', '=', '#'].find((separator) => {
    const hasKey = (line: string): boolean => {
      const valueStart = line.indexOf(separator) + 1;
      return valueStart > 1 && line[valueStart] === '{' && isJson(line.slice(valueStart));
    };
    return lines.length > 0 && lines.every(hasKey);
  });
}

export function areKeyedMessages(items: readonly string[]): boolean {
  return items.length > 0 && items.every((json) => isMessageLine(json) && json.includes('"key"'));
}

/** Returns the first items if the text is one JSON array. */
function listArrayItems(text: string): readonly string[] {
  const list = /^\s*\[/.test(text) ? RawJson.scan(Buffer.from(text)) : undefined;
  return list?.entries.slice(0, maxSampleLines).map((entry) => list.textOf(entry)) ?? [];
}

/** Returns true if a JSON value starts in the first line and continues in the second. */
function spansLines(text: string, firstLine: string): boolean {
  if (firstLine === '[' || firstLine === '{') return true;
  if (!/^[[{]/.test(firstLine)) return false;
  const secondLineStart = text.length - text.slice(firstLine.length).trimStart().length;
  const { problem } = parseJson(text.slice(0, secondLineStart + 4096));
  return problem === undefined || (problem.start > secondLineStart && secondLineStart < text.length);
}
