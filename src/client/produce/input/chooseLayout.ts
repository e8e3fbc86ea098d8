/**
 * Classifies an input from the options, its name and its first line that is not blank. The rules are in the
 * order of the manual's table. More lines are read only if the first one can continue in them, so the result
 * never depends on timing or size.
 */

import type { Localizer } from '../../../base/localizer.ts';
import type { Zone } from '../../../base/time/timeZone.ts';
import { findMessageTable, hasKeyColumn, listUnknownColumns } from '../../../formats/messages/csv/csvRow.ts';
import { separatorLine, type TableOptions } from '../../../formats/messages/csv/csvTable.ts';
import { detectCompression } from '../../../formats/messages/formats/detectCompression.ts';
import {
  formatOfName,
  type InputFormat,
  isToolFormat,
  type ToolFormat,
} from '../../../formats/messages/input/inputFormat.ts';
import { type MessageOverrides, splitsLines } from '../../../formats/messages/input/messageOverrides.ts';
import { readFirstObject } from '../../../formats/messages/input/openJsonDocument.ts';
import { detectTool } from '../../../formats/messages/input/tools/toolLayouts.ts';
import { checkFirstValue } from '../../../formats/messages/json/jsonDocument.ts';
import { isJsonBytes } from '../../../formats/messages/json/jsonScanner.ts';
import {
  isKeyedMessage,
  isMessageLine,
  looksLikeMessage,
} from '../../../formats/messages/jsonLines/jsonLine.ts';
import { FileSyntaxError } from '../../../formats/messages/lineError.ts';
import type { Remedy } from '../../../formats/messages/remedy.ts';
import type { InputBytes } from './inputBytes.ts';
import { TextEncodingError } from './inputEncoding.ts';
import { isOneValue, lineOrWholeRemedies } from './isOneValue.ts';

export interface LayoutOptions extends TableOptions {
  readonly overrides?: MessageOverrides | undefined;
  /** Undefined for a stream, such as standard input. */
  readonly fileName: string | undefined;
  /** If undefined, the format is detected. With `json`, each item must be in the message format. */
  readonly format?: InputFormat | undefined;
  readonly l10n: Localizer;
  /** The zone of a timestamp that has none. Defaults to the zone of the process. */
  readonly zone?: Zone;
  /** Called at most once for each kind of warning. */
  onWarning(text: string, remedies?: readonly Remedy[]): void;
}

/**
 * - `text`: each line is a value, also an empty line.
 * - `pipedJson`: like `text`, but blank lines are skipped.
 * - `consoleLines`: each line has the columns of Kafka's console tools.
 * - `values`: each line is a JSON value. Blank lines are skipped.
 * - `json`: each line is a JSON message with the fields of an export. Blank lines are skipped.
 * - the name of a tool: each line is a message of that tool.
 * - `document`: a JSON array, or values that span several lines.
 * - `csv`: a header, and one message per row.
 * - `whole`: one value.
 */
export type InputLayout = Exclude<InputFormat, 'csv-messages'> | 'pipedJson' | 'consoleLines' | 'document';

/** The first bytes of gzip, ZIP (also .xlsx), .xls, Avro container files and Parquet. */
const archiveSignature = /^(?:1f8b08|504b0304|d0cf11e0|4f626a01|5041523115)/;
/** A compressed list of messages is rejected, because it is not meant as one value. */
const listFileName = /\.(?:[ct]sv|jsonl|ndjson)(?:\.gz)?$/i;

/** @throws {LineError} if the input is ambiguous, or needs an option */
export async function chooseLayout(input: InputBytes, options: LayoutOptions): Promise<InputLayout> {
  const { format, fileName, overrides = {} } = options;
  if (format === 'text') return splitsLines(overrides) ? 'consoleLines' : format;
  const { bytes } = await input.peekLine();
  if (archiveSignature.test(bytes.toString('hex', 0, 5))) {
    const isValue = detectCompression(bytes) === 'gzip' && !listFileName.test(fileName ?? '');
    if (isValue && format === undefined && !splitsLines(overrides)) return 'whole';
    const template = 'This is not a text file. Save it as CSV or JSON Lines.';
    throw new FileSyntaxError(1, template).withRemedies('ambiguousInput', ...lineOrWholeRemedies);
  }
  const layout = await classifyInput(input, options);
  if (layout !== 'whole' && bytes.includes(0)) throw TextEncodingError.at(1, bytes, undefined);
  return layout;
}

async function classifyInput(input: InputBytes, options: LayoutOptions): Promise<InputLayout> {
  const { format, fileName, separator, overrides = {} } = options;
  const named = formatOfName(fileName ?? '');
  if (splitsLines(overrides)) return 'consoleLines';
  const hasSeparator = separator !== undefined && (format === undefined || format === 'values');
  if (format === 'csv' || format === 'csv-messages' || hasSeparator) return 'csv';
  const [line = ''] = await input.peekTexts(1);
  if (format === undefined && /^%PDF-\d/.test(line)) return 'whole';
  if (await startsDocument(input, line, options)) return 'document';
  const isJsonLine = isJsonContainer(line);
  if (format === 'json' || isToolFormat(format)) return format;
  if (format === undefined) {
    const tool = await detectToolOfLines(input, line);
    if (tool !== undefined) return tool;
    if (isJsonLine ? isMessageLine(line) : looksLikeMessage(line)) return 'json';
  }
  if (isJsonLine) return fileName === undefined && format === undefined ? 'pipedJson' : 'values';
  if (named === 'csv' || hasMessageHeader(await peekHeader(input))) return 'csv';
  if (named === 'json' || named === 'jsonl' || format === 'values') return 'values';
  if (named === 'binary') return 'whole';
  return (await isOneValue(input, line, fileName)) ? 'whole' : 'text';
}

/** Returns the text up to the end of the first line of a table, including a `sep=` line. */
export async function peekHeader(input: InputBytes): Promise<string> {
  const first = await input.peekLine();
  const hasSeparatorLine = separatorLine.test(first.bytes.toString('latin1', 0, 100));
  const { end } = hasSeparatorLine ? await input.peekLine(first.end) : first;
  const text = (await input.peek(end)).toString();
  // If the lines end with a single CR, all of them were peeked.
  return text.replace(/^(\s*(?:sep=.\r)?[^\r\n]*)\r(?!\n).*/is, '$1').replaceAll(/\r(?!\n)/g, '\n');
}

/** Returns true if the line names a key and a value, or only several columns of a message. */
function hasMessageHeader(header: string): boolean {
  const table = /^\s*[[{]/.test(header) ? undefined : findMessageTable(header, {});
  if (table === undefined) return false;
  return hasKeyColumn(table) || (table.names.length > 1 && listUnknownColumns(table).length === 0);
}

/** A single unfinished line is text, because users send truncated JSON to test their consumers. */
async function startsDocument(input: InputBytes, line: string, options: LayoutOptions): Promise<boolean> {
  if (line === '[' || line === '{') return true;
  // An array can be large. If it is the only line, it is not validated twice.
  if (line.startsWith('[') && isList(line, options))
    return !(await input.hasSecondLine()) || !isJsonContainer(line);
  if (isJsonContainer(line) || checkFirstValue(`${line}\n`) !== 'open') return false;
  const lines = await input.peekTexts(2);
  return lines.length === 2 && checkFirstValue(`${lines.join('\n')}\n`) !== 'invalid';
}

function isJsonContainer(line: string): boolean {
  return /^[[{]/.test(line) && isJsonBytes(Buffer.from(line));
}

/** Returns true if the items of an array in one line are the messages. Otherwise, it is one value. */
function isList(line: string, { fileName, format }: LayoutOptions): boolean {
  const named = formatOfName(fileName ?? '');
  if (named === 'json' || (format !== undefined && named !== 'jsonl')) return true;
  const item = readFirstObject(line);
  if (item === undefined) return false;
  if (detectTool(item) !== undefined) return true;
  if (fileName === undefined) return isKeyedMessage(item);
  return named !== 'jsonl' || isMessageLine(item);
}

/** The status lines of kcat start with "%". */
async function detectToolOfLines(input: InputBytes, firstLine: string): Promise<ToolFormat | undefined> {
  if (!firstLine.startsWith('% ')) return detectTool(firstLine);
  let line = await input.peekLine();
  while (line.bytes.toString('latin1', 0, 2) === '% ') line = await input.peekLine(line.end);
  return detectTool(line.bytes.toString()) === 'kcat' ? 'kcat' : undefined;
}
