/**
 * Converts messages to CSV rows and back without loss. Text is escaped so that spreadsheets do not run it as
 * a formula. An empty cell is null, `""` is an empty string, and binary data is `{"base64":"…"}`.
 */
import { decodeLosslessText } from './bytes.ts';
import type { CsvCell, CsvRow } from './csvText.ts';
import { base64Json, bytesToJson, type MessageParseResult, readMessage, toJsonString } from './jsonLine.ts';
import type { RecordHeader, StoredRecord } from './message.ts';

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

/** Writes a decoded key or value as JSON, and its original bytes in two extra cells. */
export function writeDecodedCsvRow(record: StoredRecord): string {
  const row = { ...record };
  const exactCells = { key: '', value: '' };
  for (const side of ['key', 'value'] as const) {
    const json = record.decoded?.[side]?.json;
    const bytes = record[side];
    if (json === undefined || bytes === null) continue;
    row[side] = Buffer.from(json);
    exactCells[side] = quotedCell(base64Json(bytes));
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

/**
 * Creates a row parser from the header, whose columns can have any order and case. Returns undefined if there
 * is no `value` column.
 */
export function createCsvRowReader(
  header: readonly CsvCell[],
): ((row: CsvRow) => MessageParseResult) | undefined {
  const names = header.map(({ text }) => text.trim().toLowerCase());
  if (!names.includes('value')) return undefined;
  return ({ cells, isBroken }) => {
    if (isBroken)
      return { parseError: { template: 'A quote is not closed, or has text after it.', values: [] } };
    if (cells.length !== names.length) {
      const values = [String(cells.length), String(names.length)];
      return { parseError: { template: 'The number of cells is {0}, but the first line has {1}.', values } };
    }
    const cellByName = (name: string): CsvCell | undefined => cells[names.indexOf(name)];
    const findPayloadCell = (side: string): CsvCell | undefined =>
      cellByName(cellByName(`exact${side}`)?.text ? `exact${side}` : side);
    return readMessage(() => ({
      partition: parseScalarCell(cellByName('partition')),
      timestamp: parseScalarCell(cellByName('timestamp')),
      key: parseBytesCell(findPayloadCell('key')),
      value: parseBytesCell(findPayloadCell('value')),
      headers: cellByName('headers')?.text ? JSON.parse(cellByName('headers')?.text ?? '') : undefined,
    }));
  };
}

function parseBytesCell(csvCell: CsvCell | undefined): unknown {
  if (csvCell === undefined || (csvCell.text === '' && !csvCell.isQuoted)) return null;
  if (csvCell.text.startsWith('{"base64":')) return JSON.parse(csvCell.text);
  return needsEscape.test(csvCell.text) ? csvCell.text.replace(/^'/, '') : csvCell.text;
}

/** Ignores quotes, which a spreadsheet may have added. */
function parseScalarCell(csvCell: CsvCell | undefined): unknown {
  const text = csvCell?.text.trim() ?? '';
  if (text === '') return undefined;
  return text === 'null' ? null : /^\d+$/.test(text) ? Number(text) : text;
}
