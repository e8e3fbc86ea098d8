/** Chooses how an input is read, from the options and its start. Warns if that choice may lose keys. */

import { isUtf8 } from 'node:buffer';
import type { Localizer } from '../../../base/localizer.ts';
import { truncateText } from '../../../formats/kafkaFile/syntax.ts';
import { findMessageTable } from '../../../formats/messages/csv/csvRow.ts';
import { detectCompression } from '../../../formats/messages/formats/detectCompression.ts';
import { isConsumerOutput } from '../../../formats/messages/input/consoleLineReader.ts';
import { detectPayloadKind, type PayloadKind } from '../../../formats/messages/input/detectPayloadKind.ts';
import {
  areKeyedMessages,
  detectFileLayout,
  detectKeySeparator,
  detectStreamLayout,
  detectToolOfLines,
  type FileLayout,
  formatOfName,
  hasLaterMessages,
  isMessageArray,
  isToolArray,
  maxSampleLines,
} from '../../../formats/messages/input/fileLayout.ts';
import {
  type InputFormat,
  isToolFormat,
  type ToolFormat,
  toolNames,
} from '../../../formats/messages/input/inputFormat.ts';
import type { MessageOverrides } from '../../../formats/messages/input/messageOverrides.ts';
import {
  detectTool,
  findSimilarTool,
  isViewerExport,
} from '../../../formats/messages/input/tools/toolLayouts.ts';
import { isJson, type JsonItem } from '../../../formats/messages/json/jsonDocument.ts';
import { isMessageLine, listExtraFields } from '../../../formats/messages/jsonLines/jsonLine.ts';
import { FileSyntaxError } from '../../../formats/messages/lineError.ts';
import { notTextError } from './inputText.ts';

export interface LayoutOptions {
  readonly overrides?: MessageOverrides | undefined;
  /** Undefined for a stream, such as standard input. */
  readonly fileName: string | undefined;
  /** If undefined, the format is detected. With `json`, each item must be in the message format. */
  readonly format?: InputFormat | undefined;
  /**
   * If true, each line of a file that is neither JSON nor CSV is a value. If false, binary data or an XML
   * document is one value, and other text is rejected.
   */
  readonly allowsText: boolean;
  /** True if the user confirms the detected format. A script keeps the format of earlier releases. */
  readonly hasPreview?: boolean | undefined;
  readonly l10n: Localizer;
  /** Called at most once for each kind of warning. */
  onWarning(text: string): void;
}

const maxListedFields = 5;
/** A short binary message can look like text in a legacy encoding. */
const binaryFileName = /\.(?:avro|bin|binpb|cbor|mpk|msgpack|pb)$/i;
/** A compressed list of messages is rejected, because it is not meant as one value. */
const listFileName = /\.(?:[ct]sv|jsonl|ndjson)(?:\.gz)?$/i;

export function findToolOfLines(sample: string | undefined, options: LayoutOptions): ToolFormat | undefined {
  const { format } = options;
  if (sample === undefined) return undefined;
  if (format === undefined) return detectToolOfLines(sample);
  return isToolFormat(format) && detectFileLayout(sample, 'json') !== 'json' ? format : undefined;
}

/** Returns undefined if the options, the name or the content indicate a list of messages. */
export function findPayloadKind(
  head: Buffer,
  sample: string | undefined,
  options: LayoutOptions,
): PayloadKind | undefined {
  const { format, fileName = '', allowsText } = options;
  if (format !== undefined) return undefined;
  if (sample === undefined)
    return detectCompression(head) === 'gzip' && !listFileName.test(fileName) ? 'binary' : undefined;
  // The only other choice would be CSV, which needs a header and a row.
  const isOnlyLine = !allowsText && !sample.includes('\n');
  const isBinary = (isOnlyLine || binaryFileName.test(fileName)) && !isUtf8(head);
  const kind = isBinary ? 'binary' : detectPayloadKind(head, sample);
  return kind !== undefined && detectLayout(sample, options.fileName) === 'text' ? kind : undefined;
}

function detectLayout(sample: string, fileName: string | undefined): FileLayout {
  return fileName === undefined
    ? detectStreamLayout(sample)
    : detectFileLayout(sample, formatOfName(fileName));
}

/** @param sample undefined if the input cannot be text */
export function chooseLayout(sample: string | undefined, options: LayoutOptions): FileLayout {
  const { fileName, format, allowsText, l10n, onWarning } = options;
  if (format === 'text') return format;
  if (sample === undefined) throw notTextError();
  if (format === 'csv') return format;
  if (format === 'json') return detectFileLayout(sample, format) === 'json' ? 'json' : 'messageLines';
  if (isToolFormat(format) || isToolArray(sample)) return 'json';
  if (format === 'values') {
    const nameFormat = formatOfName(fileName ?? '') ?? 'json';
    const detected = detectFileLayout(sample, nameFormat);
    return detected === 'json' || detected === 'csv' ? detected : 'valueLines';
  }
  const layout = detectLayout(sample, fileName);
  if (layout !== 'text' && layout !== 'valueLines') return layout;
  const [first = ''] = /\S[^\n]*/.exec(sample) ?? [];
  const firstItem = { line: sample.slice(0, sample.indexOf(first)).split('\n').length, json: first };
  if (fileName !== undefined && hasLaterMessages(sample)) throw notMessageError(firstItem);
  const hasWarned = warnAboutExtraFields(firstItem, options);
  if (!isJson(first)) reportKeySeparator(sample, firstItem.line, layout, options);
  if (layout === 'valueLines') return layout;
  if (isConsumerOutput(sample)) {
    const template =
      'These seem to be lines of the console consumer. To read their columns, add --key-separator.';
    if (!allowsText) throw new FileSyntaxError(firstItem.line, template);
    onWarning(l10n.t(template));
  }
  if (!allowsText) return /^[[{]/.test(first) ? 'valueLines' : 'csv';
  const isCsv = !isJson(first) && (findMessageTable(sample)?.names.length ?? 0) > 1;
  if (!hasWarned && (isCsv || isMessageArray(first) || hasLaterMessages(sample))) {
    const template =
      'Each line is sent as a value, without a key. To read keys and values, add --format {0}.';
    onWarning(l10n.t(template, isCsv ? 'csv' : 'json'));
  }
  return layout;
}

/** @throws {FileSyntaxError} if only the first item is not a message */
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
  if (options.hasPreview && isViewerExport(first.json)) return 'confluent';
  if (isMessageLine(first.json)) return 'json';
  if (areKeyedMessages(texts.slice(1))) throw notMessageError(first);
  warnAboutExtraFields(first, options);
  return 'values';
}

/** @throws {FileSyntaxError} if the lines have keys, and cannot be sent as text */
function reportKeySeparator(sample: string, line: number, layout: FileLayout, options: LayoutOptions): void {
  const separator = detectKeySeparator(sample);
  if (separator === undefined || options.overrides?.key !== undefined || isConsumerOutput(sample)) return;
  const template = 'Each line seems to start with a key. To read the keys, add --key-separator {0}.';
  const quoted = JSON.stringify(separator);
  if (layout !== 'text' || !options.allowsText) throw new FileSyntaxError(line, template, quoted);
  options.onWarning(options.l10n.t(template, quoted));
}

/** Returns true if there was a warning. */
function warnAboutExtraFields({ line, json }: JsonItem, options: LayoutOptions): boolean {
  if (isViewerExport(json)) {
    const template =
      'This seems to be an export of {0}, but each whole object is sent as a value. To read its keys and headers, add --format {1}.';
    options.onWarning(options.l10n.t(template, toolNames.confluent, 'confluent'));
    return true;
  }
  const fields = listExtraFields(json);
  if (fields.length === 0) return warnAboutSimilarTool({ line, json }, options);
  const { l10n, overrides } = options;
  const template =
    (overrides?.key ?? overrides?.keyField) === undefined
      ? 'Each whole object is sent as a value, without a key, because line {0} has fields that a message does not have: {1}.'
      : 'Each whole object is sent as a value, because line {0} has fields that a message does not have: {1}.';
  options.onWarning(l10n.t(template, line, formatFields(fields)));
  return true;
}

function warnAboutSimilarTool({ line, json }: JsonItem, { l10n, onWarning }: LayoutOptions): boolean {
  const similar = findSimilarTool(json);
  if (similar === undefined) return false;
  const template =
    'Each whole object is sent as a value, because line {0} differs from the format of {1} in these fields: {2}.';
  onWarning(l10n.t(template, line, toolNames[similar.tool], formatFields(similar.differingFields)));
  return true;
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
