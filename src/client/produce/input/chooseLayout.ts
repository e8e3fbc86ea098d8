/**
 * Classifies an input, from the options and its start. All front ends use the same rules. An input is
 * rejected if it has two meanings, and one of them would lose data.
 */

import { isUtf8 } from 'node:buffer';
import type { Localizer } from '../../../base/localizer.ts';
import { truncateText } from '../../../formats/kafkaFile/syntax.ts';
import { findObjectTable } from '../../../formats/messages/csv/csvObjects.ts';
import { findMessageTable, hasKeyColumn, listUnknownColumns } from '../../../formats/messages/csv/csvRow.ts';
import { type CsvTable, findCsvTable, nameColumns } from '../../../formats/messages/csv/csvText.ts';
import { detectCompression } from '../../../formats/messages/formats/detectCompression.ts';
import { isConsumerOutput } from '../../../formats/messages/input/consoleLineReader.ts';
import { detectPayloadKind } from '../../../formats/messages/input/detectPayloadKind.ts';
import {
  areKeyedMessages,
  detectFileLayout,
  detectKeySeparator,
  detectStreamLayout,
  detectToolOfLines,
  type FileLayout,
  formatOfName,
  hasLaterMessages,
  type InputSample,
  isToolArray,
  looksLikeTable,
  maxSampleLines,
  toInputSample,
} from '../../../formats/messages/input/fileLayout.ts';
import {
  type InputFormat,
  isToolFormat,
  type ToolFormat,
  toolNames,
} from '../../../formats/messages/input/inputFormat.ts';
import type { MessageOverrides } from '../../../formats/messages/input/messageOverrides.ts';
import { detectTool, findSimilarTool } from '../../../formats/messages/input/tools/toolLayouts.ts';
import { isJson, type JsonItem } from '../../../formats/messages/json/jsonDocument.ts';
import { RawJson } from '../../../formats/messages/json/rawJson.ts';
import {
  isAmbiguousField,
  isMessageLine,
  listExtraFields,
} from '../../../formats/messages/jsonLines/jsonLine.ts';
import { FileSyntaxError, LineError } from '../../../formats/messages/lineError.ts';
import type { LargeText } from '../../../formats/messages/textWindow.ts';
import { notTextError } from './inputText.ts';

export interface LayoutOptions {
  readonly overrides?: MessageOverrides | undefined;
  /** Undefined for a stream, such as standard input. */
  readonly fileName: string | undefined;
  /** If undefined, the format is detected. With `json`, each item must be in the message format. */
  readonly format?: InputFormat | undefined;
  readonly l10n: Localizer;
  /** Called at most once for each kind of warning. */
  onWarning(text: string): void;
}

/** `whole` is one value. A tool's name means one message of that tool per line. */
export type InputLayout = FileLayout | 'whole' | ToolFormat;

const maxListedFields = 5;
/** A short binary message can look like text in a legacy encoding. */
const binaryFileName = /\.(?:avro|bin|binpb|cbor|mpk|msgpack|pb)$/i;
/** A compressed list of messages is rejected, because it is not meant as one value. */
const listFileName = /\.(?:[ct]sv|jsonl|ndjson)(?:\.gz)?$/i;

/**
 * @param text the decoded `head`, or undefined if the input cannot be text
 * @throws {LineError} if the input is ambiguous, or needs an option
 */
export function chooseLayout(head: Buffer, text: string | undefined, options: LayoutOptions): InputLayout {
  const { format, fileName } = options;
  if (format === 'text' || format === 'whole') return format;
  if (text === undefined) {
    const isOneValue = detectCompression(head) === 'gzip' && !listFileName.test(fileName ?? '');
    if (format === undefined && isOneValue) return 'whole';
    throw notTextError();
  }
  const sample = toInputSample(text);
  if (format !== undefined) return findLayoutOfFormat(sample, format, fileName);
  const tool = detectToolOfLines(sample);
  if (tool !== undefined) return tool;
  if (isToolArray(sample)) return 'json';
  const layout =
    fileName === undefined ? detectStreamLayout(sample) : detectFileLayout(sample, formatOfName(fileName));
  if (layout === 'json' || layout === 'csv') return layout;
  if (layout === 'text') {
    const hasBinaryName = binaryFileName.test(fileName ?? '') && !isUtf8(head);
    if (hasBinaryName || detectPayloadKind(head, text) !== undefined) return 'whole';
  }
  const [json = ''] = sample.lines;
  const first = { line: text.slice(0, text.indexOf(json)).split('\n').length, json };
  if (layout === 'messageLines') checkFirstMessage(first);
  else checkValueLines(sample, first, layout, options);
  return layout;
}

function findLayoutOfFormat(sample: InputSample, format: InputFormat, fileName = ''): InputLayout {
  if (format === 'csv' || format === 'csv-messages') return 'csv';
  if (format === 'values') {
    const layout = isToolArray(sample) ? 'json' : detectFileLayout(sample, formatOfName(fileName) ?? 'json');
    return layout === 'json' || layout === 'csv' ? layout : 'valueLines';
  }
  if (detectFileLayout(sample, 'json') === 'json') return 'json';
  return isToolFormat(format) ? format : 'messageLines';
}

/** Reports the first sign that the lines are more than plain values. */
function checkValueLines(
  sample: InputSample,
  first: JsonItem,
  layout: FileLayout,
  options: LayoutOptions,
): void {
  const { overrides, l10n, onWarning } = options;
  if (hasLaterMessages(sample)) throw notMessageError(first);
  if (isJson(first.json)) {
    warnAboutExtraFields(first, options);
    return;
  }
  if (isConsumerOutput(sample.text)) {
    const template =
      'These seem to be lines of the console consumer. To read their columns, add --key-separator.';
    throw new FileSyntaxError(first.line, template);
  }
  const separator = overrides?.key === undefined ? detectKeySeparator(sample) : undefined;
  if (separator !== undefined) {
    const template = 'Each line seems to start with a key. To read the keys, add --key-separator {0}.';
    if (layout !== 'text') throw new FileSyntaxError(first.line, template, JSON.stringify(separator));
    onWarning(l10n.t(template, JSON.stringify(separator)));
  } else if (layout === 'text' && looksLikeTable(sample)) {
    onWarning(l10n.t('Each line is sent as text. To send each row of a table as JSON, add --format csv.'));
  }
}

/** @throws {LineError} if the object can also be a row of data */
function checkFirstMessage({ line, json }: JsonItem): void {
  const names = RawJson.scan(Buffer.from(json))?.entries.map(({ name }) => name) ?? [];
  const ambiguous = listAmbiguousFields(names);
  if (ambiguous.length > 0) throw new AmbiguousFieldsError(line, ambiguous, 'json');
}

function listAmbiguousFields(names: readonly string[]): readonly string[] {
  const fields = new Set(names);
  return names.filter((name) => isAmbiguousField(name, fields));
}

/** An item or a table can be a message as well as a row of data. */
export class AmbiguousFieldsError extends LineError {
  /** @param format the format that reads the input as messages */
  constructor(line: number, names: readonly string[], format: InputFormat) {
    const template =
      'This can be a message or a row of data, because it has these fields: {0}. To send it whole, add --format values. To send only "value" as the value, add --format {1}.';
    super(line, template, formatFields(names), format);
  }
}

/**
 * Finds the header of a CSV text, and decides whether its rows are messages or become JSON objects.
 * @throws {LineError} if there is no header, or if the columns are ambiguous
 */
export function chooseTable(
  text: LargeText,
  { format, fileName = '' }: LayoutOptions,
): { readonly table: CsvTable; readonly hasMessages: boolean } {
  const found = format === 'values' ? undefined : findMessageTable(text);
  if (found !== undefined) {
    const table = nameColumns(found);
    if (format === 'csv-messages') return { table, hasMessages: true };
    const unknown = listUnknownColumns(table);
    if (unknown.length === 0 || hasKeyColumn(table)) {
      const ambiguous = [...unknown, ...listAmbiguousFields(table.names.map((name) => name.toLowerCase()))];
      if (ambiguous.length > 0) throw new AmbiguousFieldsError(table.header.line, ambiguous, 'csv-messages');
      if (mayBeDataRow(table, text))
        throw new AmbiguousFieldsError(table.header.line, table.names, 'csv-messages');
      return { table, hasMessages: true };
    }
  }
  if (format === 'csv-messages') throw new FileSyntaxError(1, 'The table has no column "{0}".', 'value');
  const isCsv = format === 'csv' || formatOfName(fileName) === 'csv';
  const table = findObjectTable(text, isCsv, format === 'values');
  if (table !== undefined) return { table: nameColumns(table), hasMessages: false };
  throw new FileSyntaxError(
    1,
    'A CSV file needs a first line that names its columns. A name cannot look like data, such as a number or an ID.',
  );
}

/** Returns true if the header can also be a row of a table that starts above it. */
function mayBeDataRow({ header, names, separator, hasTitle }: CsvTable, text: LargeText): boolean {
  if (!hasTitle) return false;
  const firstWide = findCsvTable(text, (cells) => cells.length >= Math.max(names.length, 2));
  return firstWide?.separator === separator && firstWide.header.line < header.line;
}

/** @throws {LineError} if the first item is ambiguous, or is the only one that is not a message */
export function detectItemFormat(
  document: Iterable<JsonItem>,
  isArray: boolean,
  options: LayoutOptions,
): InputFormat {
  const items: JsonItem[] = [];
  for (const item of document) {
    if (items.push(item) === maxSampleLines) break;
    // Outside an array, the messages before an invalid one are still returned.
    if (!isArray && items.length === 1 && isMessageLine(item.json)) break;
  }
  const [first] = items;
  if (first === undefined) return 'values';
  const texts = items.map(({ json }) => json);
  const tool = detectTool(texts);
  if (tool !== undefined) return tool;
  if (isMessageLine(first.json)) {
    checkFirstMessage(first);
    return 'json';
  }
  if (areKeyedMessages(texts.slice(1))) throw notMessageError(first);
  warnAboutExtraFields(first, options);
  return 'values';
}

function warnAboutExtraFields({ line, json }: JsonItem, options: LayoutOptions): void {
  const fields = listExtraFields(json);
  if (fields.length === 0) {
    warnAboutSimilarTool({ line, json }, options);
    return;
  }
  const { l10n, overrides } = options;
  const template =
    (overrides?.key ?? overrides?.keyField) === undefined
      ? 'Each whole object is sent as a value, without a key, because line {0} has fields that a message does not have: {1}.'
      : 'Each whole object is sent as a value, because line {0} has fields that a message does not have: {1}.';
  options.onWarning(l10n.t(template, line, formatFields(fields)));
}

function warnAboutSimilarTool({ line, json }: JsonItem, { l10n, onWarning }: LayoutOptions): void {
  const similar = findSimilarTool(json);
  if (similar === undefined) return;
  const template =
    'Each whole object is sent as a value, because line {0} differs from the format of {1} in these fields: {2}.';
  onWarning(l10n.t(template, line, toolNames[similar.tool], formatFields(similar.differingFields)));
}

function notMessageError({ line, json }: JsonItem): FileSyntaxError {
  const fields = listExtraFields(json);
  if (fields.length > 0) {
    const template = 'Unlike the next messages, this one has unknown fields: {0}. Remove them.';
    return new FileSyntaxError(line, template, formatFields(fields));
  }
  const template =
    'This line is not a message with "key" and "value", but the next lines are. Fix or remove it.';
  return new FileSyntaxError(line, template);
}

export function formatFields(names: readonly string[]): string {
  const listed = names
    .slice(0, maxListedFields)
    .map((name) => truncateText(name))
    .join(', ');
  return names.length > maxListedFields ? `${listed}, …` : listed;
}
