/** Finds the header and the separator of a CSV text, and checks the rows below the header. */
import { FileSyntaxError } from '../lineError.ts';
import type { Remedy } from '../remedy.ts';
import { type LargeText, TextWindow } from '../textWindow.ts';
import { type CsvRow, checkRow, countCells, emptyCell, parseCsvRows } from './csvText.ts';

export interface CsvTable {
  readonly header: CsvRow;
  readonly separator: string;
  /** The trimmed column names. Unnamed columns at the end are omitted. */
  readonly names: readonly string[];
  /** True if there is text above the header. */
  readonly hasTitle: boolean;
  /** Undefined for messages, which are never padded, because a missing value would be a tombstone. */
  readonly padsRows?: boolean;
  /** True if nothing states or shows the separator, because the header has one cell. */
  readonly lacksSeparator?: boolean;
  /** Parses the rows from the start of the text, without checking them. */
  parse(): Iterable<CsvRow>;
}

export interface TableOptions {
  readonly fileName?: string | undefined;
  /** The user's separator, which takes precedence over a `sep=` line. */
  readonly separator?: string | undefined;
  /** If true, a short row of data gets empty last cells. */
  readonly padsRows?: boolean | undefined;
}

export const separatorLine = /^"?sep=([^\r\n])"?[,;\t]*(?:\r?\n|$)/i;
const separators = [',', ';', '\t', '|'];
/** The header must start within this many characters and rows. */
const maxStartLength = 2 ** 20;
const maxStartRows = 40;
/** A longer title must end with an empty line. */
const maxTitleLines = 2;

/**
 * Finds a header of two or more columns.
 * @throws {FileSyntaxError} if two separators fit
 */
export function findCsvTable(
  text: LargeText,
  options: TableOptions,
  isHeader: (names: readonly string[], hasTitle: boolean) => boolean = () => true,
): CsvTable | undefined {
  const tables = listStarts(text, options).flatMap(({ separator, rows }) => {
    const header = findHeader(rows, isHeader);
    return header === undefined ? [] : createTable(text, separator, header, header !== rows[0]);
  });
  const firstLine = Math.min(...tables.map(({ header }) => header.line));
  const first = tables.filter(({ header }) => header.line === firstLine);
  const tabs = first.find(({ separator }) => separator === '\t');
  if (tabs !== undefined && /\.tsv$/i.test(options.fileName ?? '')) return tabs;
  // With another separator, the first lines can be a title.
  const later = tables.filter((table) => !first.includes(table) && fitsAllRows(table));
  if (first.length < 2 && later.length === 0) return first[0];
  let rivals = first.filter((table) => fitsAllRows(table));
  if (rivals.length === 0) rivals = later.filter(hasDistinctTitle);
  if (rivals.length === 0) rivals = later.length > 0 ? [...first, ...later] : first.filter(hasNoLongRow);
  if (rivals.length < 2) return rivals[0] ?? first[0];
  const remedies = rivals.map(({ separator }) => toSeparatorRemedy(separator));
  const template = 'The separator is not clear, because the table can be split in several ways.';
  throw new FileSyntaxError(firstLine, template).withRemedies('ambiguousInput', ...remedies);
}

/** Reads the first row as the header of a single column. Returns undefined if the text is empty. */
export function findSingleColumn(text: LargeText, options: TableOptions): CsvTable | undefined {
  const starts = listStarts(text, options);
  // A spreadsheet can add separators after the name.
  const padded = starts.find(({ rows: [first] }) => first && first.cells.length > 1 && !first.isBroken);
  const { separator, rows } = padded ?? (starts[0] as TableStart);
  const lacksSeparator = padded === undefined && starts.length > 1;
  return rows[0] && { ...createTable(text, separator, rows[0], false), lacksSeparator };
}

/**
 * Yields the rows below the header lazily. Each has a cell for every name.
 * @param usedNames the name of each column as the caller uses it, or '' if it is ignored
 * @throws {FileSyntaxError} at an invalid row, or if a used name occurs twice
 */
export function* readRows(table: CsvTable, usedNames = table.names): Generator<CsvRow> {
  const { header, names } = table;
  checkRow(header);
  const lastColumns = new Map(usedNames.map((name, column) => [name, column]));
  const duplicate = usedNames.find((name, column) => name !== '' && lastColumns.get(name) !== column);
  if (duplicate !== undefined)
    throw new FileSyntaxError(header.line, 'Two columns are named "{0}". Rename one of them.', duplicate);
  for (const row of table.parse()) {
    const { line, cells } = row;
    if (line <= header.line) continue;
    checkRow(row);
    const cellCount = countCells(row);
    if (names.length === 1 && (cellCount > 1 || (table.lacksSeparator && hasOtherSeparator(row))))
      throw singleColumnError(line, header.line);
    if (cellCount <= names.length && cells.length >= names.length) {
      // A quoted cell is an explicit empty string.
      if (cellCount > 0 || cells.some(({ isQuoted }) => isQuoted)) yield row;
    } else if (cellCount > 0) {
      if (cellCount > names.length || !table.padsRows) throw cellCountError(row, table);
      yield { ...row, cells: names.map((_name, column) => cells[column] ?? emptyCell) };
    }
  }
}

/** Gives a name such as `column1` to each column that has data and no name, so that the data is not lost. */
export function nameColumns(table: CsvTable): CsvTable {
  const unnamed = new Set(table.names.flatMap((name, column) => (name === '' ? [column] : [])));
  if (unnamed.size === 0) return table;
  const names = [...table.names];
  for (const { line, cells } of table.parse()) {
    for (const column of line > table.header.line ? unnamed : []) {
      if (!cells[column]?.text.trim()) continue;
      names[column] = `column${column + 1}`;
      unnamed.delete(column);
    }
    if (unnamed.size === 0) break;
  }
  return { ...table, names: names.slice(0, names.findLastIndex((name) => name !== '') + 1) };
}

/**
 * In a table of data, the last columns need no name.
 * @throws {FileSyntaxError} if its title can be another table
 */
export function toDataTable(table: CsvTable, padsRows = false): CsvTable {
  checkTitle(table);
  // A single name with separators after it can be a title.
  const names = table.names.length > 1 ? table.header.cells.map(({ text }) => text.trim()) : table.names;
  return nameColumns({ ...table, names, padsRows });
}

/** Spaces around the column names indicate that the cells are padded too. */
export function isPadded({ header }: CsvTable): boolean {
  return header.cells.some((cell) => cell.isPadded || (!cell.isQuoted && /^ +\S|\S $/.test(cell.text)));
}

interface TableStart {
  readonly separator: string;
  /** The first rows after a `sep=` line. The first one is not empty. */
  readonly rows: readonly CsvRow[];
}

/** Parses the start of the text with each possible separator. */
function listStarts(text: LargeText, options: TableOptions): readonly TableStart[] {
  const window = new TextWindow(text);
  while (window.text.length < maxStartLength && window.extend(0));
  const start = window.text.slice(0, maxStartLength);
  const declared = separatorLine.exec(start)?.[1];
  const stated = options.separator ?? declared;
  return (stated === undefined ? separators : [stated]).map((separator) => {
    const rows: CsvRow[] = [];
    for (const row of parseCsvRows(start, separator)) {
      if (row.line === 1 && declared !== undefined) continue;
      if (isEmpty(row) && isEmpty(rows.at(-1))) continue;
      if (rows.push(row) === maxStartRows) break;
    }
    return { separator, rows };
  });
}

/** A title is one or two lines, or lines that end with an empty one. */
function findHeader(
  rows: readonly CsvRow[],
  isHeader: (names: readonly string[], hasTitle: boolean) => boolean,
): CsvRow | undefined {
  let header: CsvRow | undefined;
  for (const [index, row] of rows.entries()) {
    const width = countCells(row);
    if (width < 2 || row.isBroken || isEmpty(row) || !isHeader(listNames(row), index > 0)) continue;
    const above = rows.slice(0, index);
    const followsEmptyRow = isEmpty(above.at(-1));
    if (header === undefined) {
      if (index > maxTitleLines && !followsEmptyRow) return undefined;
      // The last row of a single column can contain a separator.
      if (index > 0 && rows.slice(index + 1).every(isEmpty)) return undefined;
      header = row;
    } else if (followsEmptyRow && above.every((other) => countCells(other) < width)) {
      // The lines of a title can have several cells, but fewer than the table.
      if (rows[index + 1]?.cells.length === row.cells.length) header = row;
    }
  }
  return header;
}

/** Two consecutive lines with several cells can be a header and its row. */
function checkTitle({ header, parse }: CsvTable): void {
  let previous: CsvRow | undefined;
  for (const row of parse()) {
    if (row.line >= header.line) return;
    const hasCells = countCells(row) > 1 && !isEmpty(row);
    if (hasCells && previous !== undefined) {
      const template =
        'This can be a title or another table above the header in line {0}. Remove these lines, or save each table in its own file.';
      throw new FileSyntaxError(previous.line, template, header.line);
    }
    previous = hasCells ? row : undefined;
  }
}

function createTable(text: LargeText, separator: string, { line }: CsvRow, hasTitle: boolean): CsvTable {
  const parse = (): Generator<CsvRow> => parseCsvRows(text, separator);
  // The start of the text can end inside the header.
  const header = findRow(parse(), (row) => row.line === line) as CsvRow;
  return { header, separator, names: listNames(header), hasTitle, parse };
}

function listNames(row: CsvRow): readonly string[] {
  return row.cells.slice(0, countCells(row)).map(({ text }) => text.trim());
}

function isEmpty(row: CsvRow | undefined): boolean {
  return row === undefined || row.cells.every(({ text }) => !/[^\s,;]/.test(text));
}

function findRow(rows: Iterable<CsvRow>, matches: (row: CsvRow) => boolean): CsvRow | undefined {
  for (const row of rows) if (matches(row)) return row;
  return undefined;
}

function fitsAllRows(table: CsvTable, minCells = table.names.length): boolean {
  const { header } = table;
  const fits = (row: CsvRow): boolean =>
    !row.isBroken && row.cells.length >= minCells && countCells(row) <= header.cells.length;
  return findRow(table.parse(), (row) => row.line > header.line && !fits(row) && !isEmpty(row)) === undefined;
}

function hasNoLongRow(table: CsvTable): boolean {
  return fitsAllRows(table, 0);
}

/** Returns true if the line above the header is empty, or is padded with the header's separator. */
function hasDistinctTitle({ header, parse }: CsvTable): boolean {
  const above = findRow(parse(), ({ line }) => line === header.line - 1);
  return above !== undefined && (isEmpty(above) || above.cells.length === header.cells.length);
}

/** The missing cell of a short row can be in the middle, or the file can be cut off. */
function cellCountError({ line, cells }: CsvRow, { names, padsRows }: CsvTable): FileSyntaxError {
  const template = 'Cells in this row: {0}, in the header line: {1}. Check the separators and quotes.';
  const error = new FileSyntaxError(line, template, cells.length, names.length);
  if (cells.length > names.length || padsRows === undefined) return error;
  const goal = 'If only empty last cells are missing, {0}.';
  return error.withRemedies('ambiguousInput', { option: 'pad-rows', goal });
}

function hasOtherSeparator({ cells }: CsvRow): boolean {
  return cells.some(({ text, isQuoted }) => !isQuoted && /[;\t|]/.test(text));
}

function singleColumnError(line: number, headerLine: number): FileSyntaxError {
  const template =
    'This row has several cells, but the header in line {0} has one. If it is one cell, put it in quotes. If the lines above it are a title, remove them.';
  return new FileSyntaxError(line, template, headerLine);
}

function toSeparatorRemedy(separator: string): Remedy {
  return { option: 'separator', value: separator === '\t' ? '\\t' : separator };
}
