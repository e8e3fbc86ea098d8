/**
 * A message as a row of CSV, and back, byte for byte: for spreadsheets, which must not take a text for a
 * formula. No quotes are null, and empty ones an empty text. Other bytes than text are `{"base64":"…"}`.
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

/** Without a line end. */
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

/** With JSON for what was decoded, and its bytes in two more cells. */
export function writeDecodedCsvRow(record: StoredRecord): string {
  const row = { ...record };
  const exact = { key: '', value: '' };
  for (const side of ['key', 'value'] as const) {
    const json = record.decoded?.[side]?.json;
    const bytes = record[side];
    if (json === undefined || bytes === null) continue;
    row[side] = Buffer.from(json);
    exact[side] = quotedCell(base64Json(bytes));
  }
  return `${writeCsvRow(row)},${exact.key},${exact.value}`;
}

export function formatIsoTime(timestamp: number): string {
  if (timestamp < 0) return 'null';
  const time = new Date(timestamp);
  return Number.isNaN(time.getTime()) ? String(timestamp) : time.toISOString();
}

function bytesCell(bytes: Uint8Array | null): string {
  if (bytes === null) return '';
  const text = decodeLosslessText(bytes);
  // A carriage return alone is a line end of old Macs, and does not survive the reading of a file.
  if (text !== undefined && !/\r(?!\n)/.test(text)) return toCsvCell(text);
  return quotedCell(base64Json(bytes));
}

/**
 * An object, unless that would lose a name or the order. V8 of Node 24 takes `"\t"` for `"\\"` as a name, and
 * only as a name.
 */
function formatHeaders(headers: readonly RecordHeader[]): string {
  const names = headers.map(({ key }) => toJsonString(key));
  const isObject = new Set(names).size === names.length && !names.some((name) => /^"\d+"$|\\/.test(name));
  const [open, between, close] = isObject ? ['', ':', ''] : ['[', ',', ']'];
  const entries = headers.map(
    ({ key, value }) => `${open}${toJsonString(key)}${between}${bytesToJson(value)}${close}`,
  );
  return isObject ? `{${entries.join(',')}}` : `[${entries.join(',')}]`;
}

/** What a spreadsheet takes for a formula (OWASP, "CSV Injection"), and what this file takes for bytes. */
const needsEscape = /^'*(?:[=+\-@\t\r\n\uff0b\uff0d\uff1d\uff20]|\{"base64":)/;

/**
 * In quotes; an empty text, too, so that it differs from none. An apostrophe before it keeps a text a text.
 */
export function toCsvCell(text: string): string {
  return quotedCell(needsEscape.test(text) ? `'${text}` : text);
}

function quotedCell(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}

/**
 * Reads rows below a head that names the columns, in any order and case; undefined when `value` is none of
 * them.
 */
export function createCsvRowReader(
  header: readonly CsvCell[],
): ((row: CsvRow) => MessageParseResult) | undefined {
  const names = header.map(({ text }) => text.trim().toLowerCase());
  if (!names.includes('value')) return undefined;
  return ({ cells, isBroken }) => {
    if (isBroken)
      return { refusal: { template: 'A quote is not closed, or has text after it.', values: [] } };
    if (cells.length !== names.length) {
      const values = [String(cells.length), String(names.length)];
      return { refusal: { template: 'The number of cells is {0}, but the first line has {1}.', values } };
    }
    const cellByName = (name: string): CsvCell | undefined => cells[names.indexOf(name)];
    const exact = (side: string): CsvCell | undefined =>
      cellByName(cellByName(`exact${side}`)?.text ? `exact${side}` : side);
    return readMessage(() => ({
      partition: parseScalarCell(cellByName('partition')),
      timestamp: parseScalarCell(cellByName('timestamp')),
      key: parseBytesCell(exact('key')),
      value: parseBytesCell(exact('value')),
      headers: cellByName('headers')?.text ? JSON.parse(cellByName('headers')?.text ?? '') : undefined,
    }));
  };
}

function parseBytesCell(csvCell: CsvCell | undefined): unknown {
  if (csvCell === undefined || (csvCell.text === '' && !csvCell.isQuoted)) return null;
  if (csvCell.text.startsWith('{"base64":')) return JSON.parse(csvCell.text);
  return needsEscape.test(csvCell.text) ? csvCell.text.replace(/^'/, '') : csvCell.text;
}

/** A spreadsheet may have put quotes around it. */
function parseScalarCell(csvCell: CsvCell | undefined): unknown {
  const text = csvCell?.text.trim() ?? '';
  if (text === '') return undefined;
  return text === 'null' ? null : /^\d+$/.test(text) ? Number(text) : text;
}
