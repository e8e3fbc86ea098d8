/** Writes records as JSON or CSV in chunks, so that the whole output is never in memory. */

import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import { tryParseJson } from '../../../base/json/tryParseJson.ts';
import { withoutGuesses } from '../../../client/formats/withoutGuesses.ts';
import { decodeLosslessText } from '../../../formats/messages/bytes.ts';
import {
  csvHeader,
  decodedCsvHeader,
  formatIsoTime,
  toCsvCell,
  writeCsvRow,
  writeDecodedCsvRow,
} from '../../../formats/messages/csv/csvRow.ts';
import { isDecoded } from '../../../formats/messages/decoded.ts';
import {
  bytesToJson,
  formatExactMembers,
  formatSideMembers,
  getUncommittedStatus,
  isBase64,
  toJsonString,
  writeJsonLine,
} from '../../../formats/messages/jsonLines/jsonLine.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';

export type ExportFormat = 'json' | 'jsonl' | 'csv';

export interface ExportTarget {
  /** Resolves when the target is ready for more data. */
  write(text: string): Promise<void>;
}

/** Without a byte order mark, Excel reads UTF-8 as a legacy encoding. */
const byteOrderMark = '\uFEFF';

/** The number of characters to buffer before a write. */
const chunkLength = 64 * 1024;

/**
 * Writes the records. After each chunk, calls `onProgress` with the number of records written so far.
 * @param includesTopic Adds the topic of each record as the first field.
 */
export async function writeRecords(
  records: readonly StoredRecord[],
  format: ExportFormat,
  target: ExportTarget,
  onProgress: (done: number) => void,
  includesTopic = false,
): Promise<void> {
  const writer = new ExportWriter(target, {
    format,
    includesTopic,
    includesDecoded: records.some((record) => isDecoded(withoutGuesses(record))),
    includesUncommitted: records.some(getUncommittedStatus),
  });
  await writer.write(records, onProgress);
  await writer.end();
}

interface ExportWriterOptions {
  readonly format: ExportFormat;
  readonly includesTopic: boolean;
  /** Adds the CSV column `transaction`. */
  readonly includesUncommitted: boolean;
  /** Adds the CSV columns `exactKey` and `exactValue`. Without them, a row has no decoded data. */
  readonly includesDecoded: boolean;
}

/** Writes records that arrive in several parts. */
export class ExportWriter {
  count = 0;
  readonly #target: ExportTarget;
  readonly #layout: Layout;
  #chunk: string;

  constructor(target: ExportTarget, options: ExportWriterOptions) {
    const { format, includesTopic } = options;
    const layout = format === 'csv' ? createCsvLayout(options) : layouts[format];
    this.#target = target;
    this.#layout = includesTopic ? withTopic(layout, format) : layout;
    this.#chunk = this.#layout.head;
  }

  async write(records: readonly StoredRecord[], onProgress?: (done: number) => void): Promise<void> {
    const { separator, formatRecord } = this.#layout;
    for (const record of records) {
      this.#chunk += `${this.count++ === 0 ? '' : separator}${formatRecord(withoutGuesses(record))}`;
      if (this.#chunk.length < chunkLength) continue;
      await this.#target.write(this.#chunk);
      this.#chunk = '';
      onProgress?.(this.count);
      await yieldToEventLoop();
    }
  }

  async end(): Promise<void> {
    await this.#target.write(this.#chunk + this.#layout.foot);
  }
}

interface Layout {
  readonly head: string;
  readonly separator: string;
  readonly foot: string;
  readonly formatRecord: (record: StoredRecord) => string;
}

const layouts = {
  json: { head: '[\n', separator: ',\n', foot: '\n]\n', formatRecord: formatRecordJson },
  jsonl: { head: '', separator: '\n', foot: '\n', formatRecord: writeJsonLine },
} as const;

function withTopic(layout: Layout, format: ExportFormat): Layout {
  const { head, formatRecord } = layout;
  return format === 'csv'
    ? {
        ...layout,
        head: head.replace(byteOrderMark, `${byteOrderMark}topic,`),
        formatRecord: (record) => `${toCsvCell(record.topic)},${formatRecord(record)}`,
      }
    : {
        ...layout,
        formatRecord: (record) => `{"topic":${toJsonString(record.topic)},${formatRecord(record).slice(1)}`,
      };
}

function createCsvLayout({ includesDecoded, includesUncommitted }: ExportWriterOptions): Layout {
  const [head, formatRow] = includesDecoded
    ? [decodedCsvHeader, writeDecodedCsvRow]
    : [csvHeader, writeCsvRow];
  return {
    head: `${byteOrderMark}${head}${includesUncommitted ? ',transaction' : ''}\r\n`,
    separator: '\r\n',
    foot: '\r\n',
    formatRecord: includesUncommitted
      ? (record) => `${formatRow(record)},${getUncommittedStatus(record) ?? ''}`
      : formatRow,
  };
}

/**
 * Formats a record as one JSON object. A JSON value is embedded verbatim, so numbers keep their digits. Other
 * text becomes a string, and binary data becomes `{"base64": …}`. An `exactValue` field is added only if the
 * original bytes cannot be restored from `value`.
 */
export function formatRecordJson(record: StoredRecord): string {
  const { partition, offset, timestamp, value, headers, decoded } = record;
  const uncommitted = getUncommittedStatus(record);
  const fields = [
    `"partition":${partition}`,
    `"offset":${offset}`,
    `"timestamp":${timestamp < 0 ? 'null' : JSON.stringify(formatIsoTime(timestamp))}`,
    formatSideMembers(record, 'key'),
    ...(decoded?.value?.json === undefined ? formatValueFields(value) : [formatSideMembers(record, 'value')]),
    `"headers":[${headers.map((header) => `{"key":${toJsonString(header.key)},"value":${bytesToJson(header.value)}}`).join(',')}]`,
    ...(uncommitted === null ? [] : [`"transaction":"${uncommitted}"`]),
  ];
  return `{${fields.join(',')}}`;
}

function formatValueFields(bytes: Uint8Array | null): readonly string[] {
  const exactValue = bytesToJson(bytes);
  const text = (bytes && decodeLosslessText(bytes)) ?? '';
  const json = text.trim();
  const parsed = tryParseJson(json);
  if (parsed === undefined) return [`"value":${exactValue}`];
  const isLossless = json === text && parsed !== null && typeof parsed !== 'string' && !isBase64(parsed);
  return [`"value":${json}`, ...(isLossless ? [] : [formatExactMembers('value', exactValue, json)])];
}
