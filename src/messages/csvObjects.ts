/** Converts CSV rows to JSON objects, for `-- @messages:` and for files without a `value` column. */
import { type JsonMember, type JsonNode, objectNode, stringNode } from '../schema/exactJson.ts';
import { type CsvCell, type CsvTable, countCells, findCsvTable } from './csvText.ts';

/** Returns undefined to omit the field. */
export type CellReader = (cell: CsvCell, column: number, line: number) => JsonNode | undefined;

/** @throws {FileSyntaxError} at an invalid row */
export function* readCsvObjects(
  table: CsvTable,
  readCell: CellReader = ({ text }) => stringNode(text),
): Generator<{ readonly line: number; readonly data: JsonNode }> {
  const names = table.names.map(stringNode);
  for (const row of table.rows()) {
    if (countCells(row) === 0) continue;
    const members: JsonMember[] = [];
    for (const [column, name] of names.entries()) {
      const value = readCell(row.cells[column] as CsvCell, column, row.line);
      if (value !== undefined) members.push({ name, value });
    }
    yield { line: row.line, data: objectNode(members) };
  }
}

/**
 * Finds a header with any names. Returns undefined if it contains a number, a date or JSON, which is
 * probably data.
 * @param isCsv true if the file name or the user declares CSV, which allows a title or a single column
 */
export function findObjectTable(text: string, isCsv: boolean): CsvTable | undefined {
  let table = findCsvTable(text, (names, hasTitle) => names.length > 1 && (isCsv || !hasTitle));
  // A stray separator in the last row of a single column does not make that row the header.
  if (table?.hasTitle && table.rows().next().done) table = undefined;
  if (isCsv) table ??= findCsvTable(text);
  return table?.names.some((name) => /^-?\d[\d.,:/ TZ-]*$|[{}]/.test(name)) ? undefined : table;
}
