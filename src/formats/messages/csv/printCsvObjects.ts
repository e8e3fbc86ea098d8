/** Prints the rows of a CSV table as JSON objects. Columns such as `customer.id` become nested objects. */
import { type JsonNode, printJson } from '../../schema/exactJson.ts';
import type { JsonItem } from '../json/jsonDocument.ts';
import { LineError } from '../lineError.ts';
import { type CsvTable, readRows } from './csvTable.ts';
import { type CsvCell, type CsvRow, countCells } from './csvText.ts';
import { findFieldPath, isNullableField, type RowType } from './csvTypes.ts';

/** Returns undefined to omit the field. */
export type CellReader = (cell: CsvCell, column: number, line: number) => JsonNode | undefined;

interface Member {
  readonly name: string;
  /** The name is escaped only once for all rows. */
  readonly prefix: string;
  readonly isNullable: boolean;
  /** The column with the member's own name. An object can have one in addition to those of its members. */
  column?: number;
  readonly members: Map<string, Member>;
}

/**
 * @param rowType the type whose paths are nested
 * @throws {LineError} at an invalid row
 */
export function* printCsvObjects(
  table: CsvTable,
  rowType: RowType | undefined,
  readCell: CellReader,
): Generator<JsonItem> {
  const members = arrangeColumns(table, rowType);
  for (const row of readRows(table))
    if (countCells(row) > 0) yield { line: row.line, json: printObject(members, row, readCell) };
}

function arrangeColumns({ names }: CsvTable, rowType: RowType | undefined): Member['members'] {
  const root: Member['members'] = new Map();
  for (const [column, columnName] of names.entries()) {
    const fields = (rowType && findFieldPath(rowType, columnName)) ?? [];
    const path = fields.length > 1 ? columnName.split('.') : [columnName];
    let members = root;
    for (const [depth, name] of path.entries()) {
      const field = fields[depth];
      const isNullable = rowType?.hasNullableObjects || (field !== undefined && isNullableField(field));
      const member: Member = members.get(name) ?? {
        name,
        prefix: `${JSON.stringify(name)}:`,
        isNullable,
        members: new Map(),
      };
      if (depth === path.length - 1) member.column = column;
      members.set(name, member);
      members = member.members;
    }
  }
  return root;
}

function printObject(members: Member['members'], row: CsvRow, readCell: CellReader): string {
  let text = '';
  for (const member of members.values()) {
    const json =
      member.members.size === 0 ? printCell(member, row, readCell) : printNested(member, row, readCell);
    if (json === undefined) continue;
    if (text !== '') text += ',';
    text += member.prefix + json;
  }
  return `{${text}}`;
}

function printCell(
  { column = 0 }: Member,
  { cells, line }: CsvRow,
  readCell: CellReader,
): string | undefined {
  const value = readCell(cells[column] as CsvCell, column, line);
  return value && printJson(value);
}

function printNested(member: Member, row: CsvRow, readCell: CellReader): string | undefined {
  const hasParts = hasFilledMember(member, row);
  if (isFilled(member, row)) {
    if (!hasParts) return printCell(member, row, readCell);
    throw new LineError(
      row.line,
      'Both "{0}" and one of its fields have a value. Clear one of these cells.',
      member.name,
    );
  }
  return hasParts || !member.isNullable ? printObject(member.members, row, readCell) : 'null';
}

function isFilled({ column }: Member, { cells }: CsvRow): boolean {
  return column !== undefined && cells[column]?.text.trim() !== '';
}

function hasFilledMember({ members }: Member, row: CsvRow): boolean {
  return [...members.values()].some((member) => isFilled(member, row) || hasFilledMember(member, row));
}
