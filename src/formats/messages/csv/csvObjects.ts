/** Converts CSV rows to JSON objects, for `-- @messages:` and for files without a `value` column. */
import { type JsonNode, objectNode, stringNode } from '../../schema/exactJson.ts';
import { FileSyntaxError, LineError } from '../lineError.ts';
import type { LargeText } from '../textWindow.ts';
import {
  type CsvTable,
  findCsvTable,
  findSingleColumn,
  readRows,
  type TableOptions,
  toDataTable,
} from './csvTable.ts';
import { type CsvCell, type CsvRow, countCells } from './csvText.ts';

/** @throws {FileSyntaxError} at an invalid row */
export function* readCsvObjects(
  table: CsvTable,
): Generator<{ readonly line: number; readonly data: JsonNode }> {
  const names = table.names.map(stringNode);
  for (const row of readRows(table)) {
    if (countCells(row) === 0) continue;
    const members = names.map((name, column) => ({
      name,
      value: stringNode((row.cells[column] as CsvCell).text),
    }));
    yield { line: row.line, data: objectNode(members) };
  }
}

/**
 * Finds a header with any names. Returns undefined if the text has no rows.
 * @param allowsPeriods true if years, months and dates can be column names
 * @throws {LineError} if the header seems to be data or a title
 */
export function findObjectTable(
  text: LargeText,
  options: TableOptions,
  allowsPeriods: boolean,
): CsvTable | undefined {
  const found = findCsvTable(text, options) ?? findSingleColumn(text, options);
  if (found === undefined) return undefined;
  const table = toDataTable(found, options.padsRows);
  const { line } = table.header;
  // A repeated name is reported later, because the line can be data.
  const [next] = readRows(table, []);
  if (table.names.length > found.names.length && next !== undefined && mayBeHeader(table, next)) {
    const template =
      'This line can be a title or the header. Name its last column, or add an empty line below it.';
    throw new FileSyntaxError(line, template);
  }
  if (!startsWithData(found.names, next)) return table;
  if (!hasPeriodColumns(found.names, next)) {
    const template =
      'A CSV file needs a first line that names its columns. A name cannot look like data, such as a number or an ID.';
    throw new FileSyntaxError(line, template);
  }
  if (allowsPeriods) return table;
  const remedy = { option: 'format', value: 'values', goal: 'If it names the columns, {0}.' } as const;
  const error = new LineError(line, 'This line has years or dates, so it may be data.');
  throw error.withRemedies('ambiguousInput', remedy);
}

/** Returns true if the first row has only names, and the second has data. */
function mayBeHeader(table: CsvTable, { cells }: CsvRow): boolean {
  const [, second] = readRows(table, []);
  const names = cells.slice(0, table.names.length).map(({ text }) => text.trim());
  const hasData = second?.cells.some(({ text }) => looksLikeData(text.trim())) ?? false;
  return hasData && names.every((name) => name !== '' && !looksLikeData(name));
}

/** A year, or a month or a date that starts or ends with its year. */
const period = /^(?:\d\d?[-./]){0,2}(?:19|20)\d\d(?:[-./]\d\d?){0,2}$/;

/** Returns true if only periods look like data in the header, and other values are below them. */
function hasPeriodColumns(names: readonly string[], next: CsvRow | undefined): boolean {
  const otherNames = names.map((name) => (period.test(name) ? '' : name));
  if (next === undefined || startsWithData(otherNames, next)) return false;
  return next.cells.some(({ text }, column) => period.test(names[column] ?? '') && !period.test(text.trim()));
}

const dataPatterns = Object.values({
  numberOrDate: /^-?\d[\d.,:/ TZ-]*$/,
  boolean: /^(?:true|false)$/i,
  json: /[{}]/,
  uuid: /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i,
  email: /^[\w.+-]+@[\w-]+\.[a-z]/i,
  url: /^https?:\/\//,
});

function looksLikeData(text: string): boolean {
  return dataPatterns.some((pattern) => pattern.test(text));
}

function startsWithData(names: readonly string[], next: CsvRow | undefined): boolean {
  if (names.some(looksLikeData)) return true;
  // IDs such as order-1 and order-2 differ only in their numbers.
  const maskNumbers = (text = ''): string => text.trim().replace(/\d+/g, '0');
  return names.some(
    (name, column) => /\d/.test(name) && maskNumbers(name) === maskNumbers(next?.cells[column]?.text),
  );
}
