/** Converts CSV rows to JSON objects, for `-- @messages:` and for files without a `value` column. */
import { type JsonNode, objectNode, printJson, stringNode } from '../../schema/exactJson.ts';
import type { JsonItem } from '../json/jsonDocument.ts';
import { LineError } from '../lineError.ts';
import type { LargeText } from '../textWindow.ts';
import { type CsvCell, type CsvTable, countCells, findCsvTable } from './csvText.ts';

/** Returns undefined to omit the field. */
export type CellReader = (cell: CsvCell, column: number, line: number) => JsonNode | undefined;

/** @throws {FileSyntaxError} at an invalid row */
export function* readCsvObjects(
  table: CsvTable,
): Generator<{ readonly line: number; readonly data: JsonNode }> {
  const names = table.names.map(stringNode);
  for (const row of table.rows()) {
    if (countCells(row) === 0) continue;
    const members = names.map((name, column) => ({
      name,
      value: stringNode((row.cells[column] as CsvCell).text),
    }));
    yield { line: row.line, data: objectNode(members) };
  }
}

/**
 * Yields the JSON text of each row. The names are escaped only once for all rows.
 * @throws {FileSyntaxError} at an invalid row
 */
export function* printCsvObjects(table: CsvTable, readCell: CellReader): Generator<JsonItem> {
  const prefixes = table.names.map((name) => `${JSON.stringify(name)}:`);
  for (const row of table.rows()) {
    if (countCells(row) === 0) continue;
    let members = '';
    for (let column = 0; column < prefixes.length; column++) {
      const value = readCell(row.cells[column] as CsvCell, column, row.line);
      if (value === undefined) continue;
      if (members !== '') members += ',';
      members += prefixes[column] + printJson(value);
    }
    yield { line: row.line, json: `{${members}}` };
  }
}

/**
 * Finds a header with any names. Returns undefined if the first row seems to be data.
 * @param isCsv true if the file name or the user declares CSV, which allows a title or a single column
 * @param allowsPeriods true if years, months and dates can be column names
 * @throws {LineError} if the header is valid only with `allowsPeriods`
 */
export function findObjectTable(
  text: LargeText,
  isCsv: boolean,
  allowsPeriods = false,
): CsvTable | undefined {
  let table = findCsvTable(text, (names, hasTitle) => names.length > 1 && (isCsv || !hasTitle));
  // A stray separator in the last row of a single column does not make that row the header.
  if (table?.hasTitle && table.rows().next().done) table = undefined;
  if (isCsv) table ??= findCsvTable(text);
  if (table === undefined || !startsWithData(table)) return table;
  if (!hasPeriodColumns(table)) return undefined;
  if (allowsPeriods) return table;
  throw new LineError(
    table.header.line,
    'This line has years or dates, so it may be data. If it names the columns, add --format values.',
  );
}

/** A year, or a month or a date that starts or ends with its year. */
const period = /^(?:\d\d?[-./]){0,2}(?:19|20)\d\d(?:[-./]\d\d?){0,2}$/;

/** Returns true if only periods look like data in the header, and other values are below them. */
function hasPeriodColumns(table: CsvTable): boolean {
  const otherNames = table.names.map((name) => (period.test(name) ? '' : name));
  if (startsWithData({ ...table, names: otherNames })) return false;
  const [next] = table.rows();
  if (next === undefined) return false;
  return next.cells.some(
    ({ text }, column) => period.test(table.names[column] ?? '') && !period.test(text.trim()),
  );
}

const dataPatterns = Object.values({
  numberOrDate: /^-?\d[\d.,:/ TZ-]*$/,
  boolean: /^(?:true|false)$/i,
  json: /[{}]/,
  uuid: /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i,
  email: /^[\w.+-]+@[\w-]+\.[a-z]/i,
  url: /^https?:\/\//,
});

function startsWithData({ names, rows }: CsvTable): boolean {
  if (names.some((name) => dataPatterns.some((pattern) => pattern.test(name)))) return true;
  // IDs such as order-1 and order-2 differ only in their numbers.
  const maskNumbers = (text = ''): string => text.trim().replace(/\d+/g, '0');
  const [next] = rows();
  return names.some(
    (name, column) => /\d/.test(name) && maskNumbers(name) === maskNumbers(next?.cells[column]?.text),
  );
}
