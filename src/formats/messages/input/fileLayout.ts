/** Detects how the messages of a file or a stream are laid out, from its name and its first lines. */
import { parseJson } from '../../schema/exactJson.ts';
import { csvHeader, findMessageTable } from '../csv/csvRow.ts';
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

/** Returns the format that the extension of a file name indicates. */
export function formatOfName(name: string): 'json' | 'jsonl' | 'csv' | undefined {
  if (/\.[ct]sv$/i.test(name)) return 'csv';
  if (/\.(?:jsonl|ndjson)$/i.test(name)) return 'jsonl';
  return /\.json$/i.test(name) ? 'json' : undefined;
}

/**
 * Detects the layout from the content. The format of the name decides only if the content is ambiguous or
 * invalid, so that an invalid JSON or CSV file is rejected and not sent as text.
 * @param sample the first lines of the file
 */
export function detectFileLayout(sample: string, format: ReturnType<typeof formatOfName>): FileLayout {
  const [first = '', ...others] = listSampleLines(sample);
  if (isMessageLine(first)) return 'messageLines';
  if (isJson(first) && /^[[{]/.test(first)) {
    const isOneArray = first.startsWith('[') && others.length === 0;
    // One line with an array can also be one value.
    const isList = format === 'jsonl' ? isMessageArray(first) : format === 'json' || /^\[\s*\{/.test(first);
    return isOneArray && isList ? 'json' : 'valueLines';
  }
  if (spansLines(sample.trim(), first)) return 'json';
  if (looksLikeMessage(first)) return 'messageLines';
  const table = findMessageTable(sample);
  if (table !== undefined && !table.hasTitle && table.names.some((name) => /^key$/i.test(name))) {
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
export function detectStreamLayout(sample: string): FileLayout {
  const [first = ''] = listSampleLines(sample);
  if (!isJson(first) && startsWithValue(sample)) return 'json';
  if (isJson(first) ? isMessageLine(first) : looksLikeMessage(first)) return 'messageLines';
  if (first === '[' || first === '{') return 'json';
  return first.startsWith(csvHeader) ? 'csv' : 'text';
}

/** A short unfinished value is text, because users send truncated JSON to test their consumers. */
function startsWithValue(sample: string): boolean {
  const state = checkFirstValue(sample);
  const lines = listSampleLines(sample);
  if (checkFirstValue(lines[0] ?? '') !== 'open') return false;
  return state === 'complete' || (state === 'open' && lines.length === maxSampleLines);
}

/** Returns the tool of an export with one message per line. kcat's status lines start with "%". */
export function detectToolOfLines(sample: string): ToolFormat | undefined {
  const lines = listSampleLines(sample);
  const tool = detectTool(lines.filter((line) => !line.startsWith('% ')));
  return tool === 'kcat' || !lines[0]?.startsWith('% ') ? tool : undefined;
}

/** Returns true if the sample is one array of another tool's messages. */
export function isToolArray(sample: string): boolean {
  const list = /^\s*\[/.test(sample) ? RawJson.scan(Buffer.from(sample)) : undefined;
  const items = list?.entries.slice(0, maxSampleLines).map((entry) => list.textOf(entry));
  return detectTool(items ?? []) !== undefined;
}

/**
 * Returns true if the lines after the first are messages with keys. Sending these lines as values would lose
 * the keys.
 */
export function hasLaterMessages(sample: string): boolean {
  const others = listSampleLines(sample)
    .slice(1)
    .filter((line) => !/^(?:#|\/\/)/.test(line));
  return areKeyedMessages(others);
}

/** Returns the separator if each line has a key and then a JSON object, as in `7|{"id":7}`. */
export function detectKeySeparator(sample: string): string | undefined {
  const lines = listSampleLines(sample);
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

export function isMessageArray(text: string): boolean {
  const list = text.startsWith('[') ? RawJson.scan(Buffer.from(text)) : undefined;
  const first = list?.entries[0];
  return list !== undefined && first !== undefined && isMessageLine(list.textOf(first));
}

export const maxSampleLines = 20;

/** Returns the first lines that are not blank. */
function listSampleLines(sample: string): readonly string[] {
  const lines: string[] = [];
  for (const [line] of sample.matchAll(/\S[^\n]*/g)) if (lines.push(line.trim()) === maxSampleLines) break;
  return lines;
}

/** Returns true if a JSON value starts in the first line and continues in the second. */
function spansLines(text: string, firstLine: string): boolean {
  if (firstLine === '[' || firstLine === '{') return true;
  if (!/^[[{]/.test(firstLine)) return false;
  const secondLineStart = text.length - text.slice(firstLine.length).trimStart().length;
  const { problem } = parseJson(text.slice(0, secondLineStart + 4096));
  return problem === undefined || (problem.start > secondLineStart && secondLineStart < text.length);
}
