/**
 * Converts messages to CSV rows and back without loss. Text is escaped so that spreadsheets do not run it as
 * a formula. An empty cell is null, `""` is an empty string, and binary data is `{"base64":"…"}`.
 */

import type { Zone } from '../../../base/time/timeZone.ts';
import { decodeLosslessText } from '../bytes.ts';
import { toolNames } from '../input/inputFormat.ts';
import { replacedBytes } from '../input/tools/fieldConverters.ts';
import { isJson } from '../json/jsonDocument.ts';
import { jsonChecksum } from '../jsonLines/jsonChecksum.ts';
import {
  base64Json,
  bytesToJson,
  checksumFieldNames,
  exactFieldNames,
  omitHistoryFields,
  toJsonString,
} from '../jsonLines/jsonLine.ts';
import {
  type MessageParseResult,
  parseHeadersJson,
  readJsonText,
  readTextFields,
  type TextFields,
} from '../jsonLines/readJsonLine.ts';
import { FileSyntaxError, LineError } from '../lineError.ts';
import type { RecordHeader, StoredRecord } from '../message.ts';
import type { LargeText } from '../textWindow.ts';
import {
  type CsvTable,
  findCsvTable,
  findSingleColumn,
  isPadded,
  readRows,
  type TableOptions,
} from './csvTable.ts';
import { type CsvCell, emptyCell } from './csvText.ts';

export const csvHeader = 'timestamp,partition,offset,key,value,headers,size';
export const decodedCsvHeader = `${csvHeader},exactKey,exactValue`;

type CsvRecord = Pick<
  StoredRecord,
  'timestamp' | 'partition' | 'offset' | 'key' | 'value' | 'headers' | 'size'
>;

/** The result has no line ending. */
export function writeCsvRow({ timestamp, partition, offset, key, value, headers, size }: CsvRecord): string {
  const headersCell = headers.length === 0 ? '' : toCsvCell(formatHeaders(headers));
  return [
    formatIsoTime(timestamp),
    partition,
    offset,
    bytesCell(key),
    bytesCell(value),
    headersCell,
    size,
  ].join(',');
}

/**
 * Writes a decoded key or value as JSON, and its original bytes in two extra cells. The checksum of the JSON
 * is in the same cell as the bytes.
 */
export function writeDecodedCsvRow(record: StoredRecord): string {
  const row = { ...record };
  const exactCells = { key: '', value: '' };
  for (const side of ['key', 'value'] as const) {
    const json = record.decoded?.[side]?.json;
    const bytes = record[side];
    if (json === undefined || bytes === null) continue;
    row[side] = Buffer.from(json);
    exactCells[side] = quotedCell(`${base64Json(bytes).slice(0, -1)},"checksum":"${jsonChecksum(json)}"}`);
  }
  return `${writeCsvRow(row)},${exactCells.key},${exactCells.value}`;
}

export function formatIsoTime(timestamp: number): string {
  if (timestamp < 0) return 'null';
  const time = new Date(timestamp);
  return Number.isNaN(time.getTime()) ? String(timestamp) : time.toISOString();
}

function bytesCell(bytes: Uint8Array | null): string {
  if (bytes === null) return '';
  const text = decodeLosslessText(bytes);
  // A lone carriage return counts as a line ending and would be lost when the file is read.
  if (text !== undefined && !/\r(?!\n)/.test(text)) return toCsvCell(text);
  return quotedCell(base64Json(bytes));
}

/**
 * Formats the headers as a JSON object. A list of pairs is used instead if an object would drop a repeated
 * name or change the order. The list is also used if a name contains an escape, because V8 in Node 24 can
 * misread the object key `"\t"` as `"\\"`.
 */
function formatHeaders(headers: readonly RecordHeader[]): string {
  const names = headers.map(({ key }) => toJsonString(key));
  const isObject = new Set(names).size === names.length && !names.some((name) => /^"\d+"$|\\/.test(name));
  const [open, separator, close] = isObject ? ['', ':', ''] : ['[', ',', ']'];
  const entries = headers.map(
    ({ key, value }) => `${open}${toJsonString(key)}${separator}${bytesToJson(value)}${close}`,
  );
  return isObject ? `{${entries.join(',')}}` : `[${entries.join(',')}]`;
}

/**
 * Matches text that a spreadsheet would run as a formula (OWASP, "CSV Injection"), or that this module would
 * read as base64.
 */
const needsEscape = /^'*(?:[=+\-@\t\r\n\uff0b\uff0d\uff1d\uff20]|\{"base64":)/;

/**
 * Always adds quotes, so that an empty string differs from null. Text that matches `needsEscape` gets a
 * leading apostrophe.
 */
export function toCsvCell(text: string): string {
  return quotedCell(needsEscape.test(text) ? `'${text}` : text);
}

function quotedCell(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}

const knownColumns: ReadonlySet<string> = new Set(
  `${decodedCsvHeader},topic,transaction`.toLowerCase().split(','),
);

/**
 * Finds the header, which has a `value` column. Below a title, a second known column is required, because the
 * line could otherwise be data in a file without a header.
 */
export function findMessageTable(text: LargeText, options: TableOptions): CsvTable | undefined {
  const column = findSingleColumn(text, options);
  if (column?.names.join().toLowerCase() === 'value') return { ...column, lacksSeparator: false };
  return findCsvTable(text, options, (names, hasTitle) => {
    const known = names.map((name) => name.toLowerCase()).filter((name) => knownColumns.has(name));
    return known.includes('value') && (!hasTitle || known.length > 1);
  });
}

export function listUnknownColumns({ names }: CsvTable): readonly string[] {
  return omitHistoryFields(names).filter((name) => name !== '' && !knownColumns.has(name.toLowerCase()));
}

export function hasKeyColumn({ names }: CsvTable): boolean {
  return names.some((name) => name.toLowerCase() === 'key');
}

export interface CsvMessage {
  /** The first line of the row, starting at 1. */
  readonly line: number;
  readonly parsed: MessageParseResult;
}

/**
 * Reads each row as a message. Columns can have any order and case.
 * @throws {FileSyntaxError}
 */
export function* readCsvMessages(table: CsvTable, zone?: Zone): Generator<CsvMessage> {
  const names = table.names.map((name) => name.toLowerCase());
  const trims = isPadded(table);
  const isFromKafbat = table.names.join() === kafbatHeader;
  const column = (name: string): ((cells: readonly CsvCell[]) => CsvCell) => {
    const index = names.indexOf(name);
    return (cells) => {
      const cell = index < 0 ? emptyCell : (cells[index] as CsvCell);
      return trims && !cell.isQuoted ? { ...cell, text: cell.text.trim() } : cell;
    };
  };
  const [partition, offset, timestamp] = [column('partition'), column('offset'), column('timestamp')];
  const [key, value, headers] = [column('key'), column('value'), column('headers')];
  const [topic, transaction] = [column('topic'), column('transaction')];
  const [exactKey, exactValue] = [column('exactkey'), column('exactvalue')];
  for (const { line, cells } of readRows(
    table,
    names.map((name) => (knownColumns.has(name) ? name : '')),
  )) {
    if (names.length > 1 && table.names.every((name, index) => cells[index]?.text.trim() === name))
      throw new FileSyntaxError(line, 'This row repeats the header line. Remove it.');
    const row: MessageRow = {
      line,
      topic: topic(cells).text || undefined,
      partition: readNumberCell(partition(cells)),
      offset: readNumberCell(offset(cells)),
      timestamp: readNumberCell(timestamp(cells)),
      transaction: transaction(cells).text || undefined,
      key: key(cells),
      value: value(cells),
      exactKey: exactKey(cells),
      exactValue: exactValue(cells),
      headers: headers(cells).text,
    };
    if (isFromKafbat) checkKafbatRow(row);
    const isText =
      row.exactKey.text === '' &&
      row.exactValue.text === '' &&
      !isBase64Cell(row.key) &&
      !isBase64Cell(row.value);
    yield { line, parsed: isText ? readTextRow(row, zone) : readJsonText(toMessageJson(row), zone) };
  }
}

interface MessageRow
  extends Pick<TextFields, 'topic' | 'partition' | 'offset' | 'timestamp' | 'transaction'>,
    Readonly<Record<'key' | 'value' | 'exactKey' | 'exactValue', CsvCell>> {
  readonly line: number;
  readonly headers: string;
}

const kafbatHeader = 'Value,Offset,Key,Partition,Headers,Timestamp';

function checkKafbatRow({ line, key, value }: MessageRow): void {
  if ([key, value].some(({ text }) => text.includes('\uFFFD')))
    throw new LineError(line, replacedBytes, toolNames.kafbat);
  if ([key, value].every(({ text, isQuoted }) => text !== '' || !isQuoted)) return;
  const template =
    'In CSV, {0} writes "" for null and for an empty key or value. Publish its JSON export instead.';
  throw new LineError(line, template, toolNames.kafbat);
}

/** Ignores quotes, because a spreadsheet may have added them. Other text, such as a date, stays a string. */
function readNumberCell(cell: CsvCell): number | string | null | undefined {
  if (cell === emptyCell) return undefined;
  const text = cell.text.trim();
  if (text === '') return undefined;
  if (text === 'null') return null;
  // A longer number would become Infinity.
  return /^\d{1,300}$/.test(text) ? Number(text) : text;
}

function readTextRow(
  { line, topic, partition, offset, timestamp, key, value, headers, transaction }: MessageRow,
  zone: Zone | undefined,
): MessageParseResult {
  const fields = {
    topic,
    partition,
    offset,
    timestamp,
    transaction,
    key: readTextCell(key),
    value: readTextCell(value),
    headers: headers === '' ? null : parseJsonCell(line, 'headers', headers),
  };
  return readTextFields(fields, zone);
}

/** Converts a row with binary or decoded data to a JSON line. */
function toMessageJson(row: MessageRow): string {
  const checkJson = (name: string, json: string): string => {
    parseJsonCell(row.line, name, json);
    return json;
  };
  const members = (['topic', 'partition', 'offset', 'timestamp', 'transaction'] as const)
    .filter((name) => row[name] !== undefined)
    .map((name) => `"${name}":${JSON.stringify(row[name])}`);
  for (const side of ['key', 'value'] as const) {
    const exactName = exactFieldNames[side];
    const [cell, exact] = [row[side], row[exactName]];
    const decodedJson = exact.text === '' ? '' : unescapeCell(cell.text);
    members.push(
      `"${side}":${decodedJson !== '' && isJson(decodedJson) ? decodedJson : checkJson(side, bytesCellToJson(cell))}`,
    );
    if (exact.text !== '') members.push(`"${exactName}":${checkJson(exactName, bytesCellToJson(exact))}`);
    const checksum = checksumInCell.exec(exact.text)?.[1];
    if (checksum !== undefined) members.push(`"${checksumFieldNames[side]}":"${checksum}"`);
  }
  if (row.headers !== '') members.push(`"headers":${checkJson('headers', row.headers)}`);
  return `{${members.join(',')}}`;
}

function parseJsonCell(line: number, column: string, json: string): unknown {
  try {
    return column === 'headers' ? parseHeadersJson(json) : JSON.parse(json);
  } catch {
    throw new FileSyntaxError(line, 'The cell in column "{0}" is not valid JSON.', column);
  }
}

const checksumInCell = /,\s*"checksum":\s*"(\w*)"/;

function isBase64Cell({ text }: CsvCell): boolean {
  return text.startsWith('{"base64":');
}

function bytesCellToJson(cell: CsvCell): string {
  return isBase64Cell(cell) ? cell.text.replace(checksumInCell, '') : JSON.stringify(readTextCell(cell));
}

function readTextCell({ text, isQuoted }: CsvCell): string | null {
  return text === '' && !isQuoted ? null : unescapeCell(text);
}

function unescapeCell(text: string): string {
  return text.startsWith("'") && needsEscape.test(text) ? text.slice(1) : text;
}
