/**
 * Parses CSV as spreadsheets write it. Cells are separated by commas, semicolons, tabs or vertical bars, and
 * quoted cells can contain line breaks and doubled quotes. Excel's `sep=;` line and empty rows are skipped.
 */
import { FileSyntaxError, LineError } from '../lineError.ts';
import { type LargeText, maxItemLength, maxItemMb, TextWindow } from '../textWindow.ts';

export interface CsvCell {
  readonly text: string;
  readonly isQuoted: boolean;
  /** True if there are spaces outside the quotes. */
  readonly isPadded?: true;
}

export interface CsvRow {
  /** The first line of the row, starting at 1. */
  readonly line: number;
  readonly cells: readonly CsvCell[];
  /** True if a quote is not closed or is followed by text. */
  readonly isBroken: boolean;
}

export interface CsvTable {
  readonly header: CsvRow;
  readonly separator: string;
  /** The trimmed column names. Unnamed columns at the end are omitted. */
  readonly names: readonly string[];
  /** True if there is text above the header. */
  readonly hasTitle: boolean;
  /**
   * Yields the rows below the header lazily.
   * @param usedNames the name of each column as the caller uses it, or '' if it is ignored
   * @throws {FileSyntaxError} at an invalid row, or if a used name occurs twice
   */
  rows(usedNames?: readonly string[]): Generator<CsvRow>;
}

/** The maximum number of lines that are searched for the header, not counting empty lines. */
const maxHeaderCandidates = 20;
/** Bounds the memory for a file that is one long line. */
const maxColumns = 1_000_000;
/** Each concatenation takes about 50 bytes of heap, so longer cells are unquoted in a buffer. */
const maxConcatenatedLength = 64 * 1024;

/**
 * Finds the first line that `isHeader` accepts, and detects the separator from it. Line endings must be LF or
 * CRLF, as `decodeText` returns them.
 */
export function findCsvTable(
  source: LargeText,
  isHeader: (names: readonly string[], hasTitle: boolean) => boolean = () => true,
): CsvTable | undefined {
  const { text } = new TextWindow(source);
  const declared = /^"?sep=([^\r\n])"?[,;\t]*\r?\n/i.exec(text);
  let [line, titleLines] = [0, 0];
  for (const { 0: lineText, index } of text.matchAll(/[^\n]*\n?/g)) {
    line += 1;
    if ((line === 1 && declared !== null) || !/[^\s,;"]/.test(lineText)) continue;
    const first = /^(?: *"(?:[^"]|"")*" *|[^,;\t"\r\n]*)([,;\t])/.exec(text.slice(index, index + 4096))?.[1];
    for (const separator of new Set([declared?.[1] ?? first ?? ',', '|'])) {
      const parseRows = (): Generator<CsvRow> => parseCsvRows(source, separator, index, line);
      const [header] = parseRows();
      const names = header?.cells.slice(0, countCells(header)).map((cell) => cell.text.trim()) ?? [];
      const hasTitle = titleLines > 0;
      if (header !== undefined && isHeader(names, hasTitle))
        return {
          header,
          separator,
          names,
          hasTitle,
          rows: (usedNames = names) => validateRows(parseRows(), usedNames),
        };
    }
    if (++titleLines === maxHeaderCandidates) break;
  }
  return undefined;
}

/** Gives a name such as `column1` to each column that has data and no name, so that the data is not lost. */
export function nameColumns(table: CsvTable): CsvTable {
  const unnamed = new Set(table.names.flatMap((name, column) => (name === '' ? [column] : [])));
  if (unnamed.size === 0) return table;
  const names = [...table.names];
  for (const { cells } of table.rows()) {
    for (const column of unnamed) {
      if (cells[column]?.text.trim() === '') continue;
      names[column] = `column${column + 1}`;
      unnamed.delete(column);
    }
    if (unnamed.size === 0) break;
  }
  return { ...table, names, rows: (usedNames = names) => table.rows(usedNames) };
}

/** Spaces around the column names indicate that the cells are padded too. */
export function isPadded({ header }: CsvTable): boolean {
  return header.cells.some((cell) => cell.isPadded || (!cell.isQuoted && /^ +\S|\S $/.test(cell.text)));
}

/** Returns the number of cells up to the last one that is not blank. */
export function countCells({ cells }: CsvRow): number {
  return cells.findLastIndex(({ text }) => text.trim() !== '') + 1;
}

/** @param rows the header, followed by the other rows */
function* validateRows(rows: Iterable<CsvRow>, names: readonly string[]): Generator<CsvRow> {
  let isHeader = true;
  for (const row of rows) {
    const { line, cells } = row;
    if (cells.length > maxColumns)
      throw new FileSyntaxError(
        line,
        'This row has more than {0} cells. Check the separators and line endings.',
        maxColumns,
      );
    checkCellSizes(row);
    const cellCount = countCells(row);
    if (row.isBroken)
      throw new FileSyntaxError(
        line,
        'A quoted cell is not closed correctly. Write a quote inside a cell as "".',
      );
    if (isHeader) {
      const lastColumns = new Map(names.map((name, column) => [name, column]));
      const duplicate = names.find((name, column) => name !== '' && lastColumns.get(name) !== column);
      if (duplicate !== undefined)
        throw new FileSyntaxError(line, 'Two columns are named "{0}". Rename one of them.', duplicate);
      isHeader = false;
    } else if (cellCount <= names.length && cells.length >= names.length) {
      // A quoted cell is an explicit empty string.
      if (cellCount > 0 || cells.some(({ isQuoted }) => isQuoted)) yield row;
    } else if (cellCount > 0) {
      const template = 'Cells in this row: {0}, in the header line: {1}. Check the separators and quotes.';
      throw new FileSyntaxError(line, template, cells.length, names.length);
    }
  }
}

function checkCellSizes({ line, cells }: CsvRow): void {
  const column = cells.findIndex(({ text }) => text.length > maxItemLength);
  if (column >= 0) throw oversizedCellError(line, column);
}

function oversizedCellError(line: number, column: number): LineError {
  const template = 'Cell {0} of this row is larger than {1} MiB. Shorten it, or check its quotes.';
  return new LineError(line, template, column + 1, maxItemMb);
}

function* parseCsvRows(
  source: LargeText,
  separator: string,
  offset: number,
  firstLine: number,
): Generator<CsvRow> {
  const window = new TextWindow(source);
  let line = firstLine;
  let start = offset;
  for (;;) {
    const { text } = window;
    const row = parseCsvRow(text, separator, start);
    const isCut = row.openColumn !== undefined || row.end > text.length;
    if (isCut && window.extend(start)) {
      if (text.length - start > maxItemLength)
        throw oversizedCellError(line, row.openColumn ?? row.cells.length - 1);
      start = 0;
      continue;
    }
    if (start >= text.length) return;
    yield { line, cells: row.cells, isBroken: row.isBroken };
    // Only a quoted cell can contain a line break.
    line += row.cells.some(({ isQuoted }) => isQuoted) ? countLineFeeds(text, start, row.end) : 1;
    start = row.end;
  }
}

interface ParsedRow extends Omit<CsvRow, 'line'> {
  /** The index after the line ending. Without a line ending, it exceeds the length of the text. */
  readonly end: number;
  /** The first cell with a quote that the text does not close. */
  readonly openColumn: number | undefined;
}

function parseCsvRow(text: string, separator: string, start: number): ParsedRow {
  const cells: CsvCell[] = [];
  let isBroken = false;
  let openColumn: number | undefined;
  let position = start;
  for (let isLast = false; !isLast; ) {
    const quoteIndex = skipPadding(text, position, separator);
    const quotedEnd = text[quoteIndex] === '"' ? findQuotedEnd(text, quoteIndex) : undefined;
    if (quotedEnd === undefined && text[quoteIndex] === '"') openColumn ??= cells.length;
    let endIndex = findCellEnd(text, quotedEnd ?? position, separator);
    const isClosed = quotedEnd !== undefined && skipPadding(text, quotedEnd, separator) === endIndex;
    // After a space, a quote that does not enclose the whole cell is text.
    const startsWithQuote = text[position] === '"';
    isBroken ||= startsWithQuote && !isClosed;
    if (quotedEnd !== undefined && (isClosed || startsWithQuote)) {
      const cell = { text: unquoteCell(text, quoteIndex, quotedEnd), isQuoted: true };
      cells.push(startsWithQuote && endIndex === quotedEnd ? cell : { ...cell, isPadded: true });
    } else {
      if (quotedEnd !== undefined) endIndex = findCellEnd(text, position, separator);
      cells.push({ text: text.slice(position, endIndex), isQuoted: false });
    }
    // `validateRows` rejects a row that is cut here.
    isLast = text[endIndex] !== separator || cells.length > maxColumns;
    position = endIndex + (text[endIndex] === '\r' ? 2 : 1);
  }
  return { cells, isBroken, end: position, openColumn };
}

function skipPadding(text: string, start: number, separator: string): number {
  let index = start;
  while (text.charCodeAt(index) === 0x20 && separator !== ' ') index++;
  return index;
}

/** Returns the index of the next separator or line ending, or else the length of the text. */
function findCellEnd(text: string, start: number, separator: string): number {
  const separatorCode = separator.charCodeAt(0);
  for (let index = start; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === separatorCode || code === 0x0a || (code === 0x0d && text[index + 1] === '\n')) return index;
  }
  return text.length;
}

/** Removes the outer quotes, and one quote of each pair. This loop is faster than `replaceAll`. */
function unquoteCell(text: string, start: number, end: number): string {
  if (end - start > maxConcatenatedLength) return unquoteLongCell(text.slice(start + 1, end - 1));
  let content = '';
  for (let position = start + 1; ; ) {
    const quoteIndex = text.indexOf('"', position);
    if (quoteIndex === end - 1) return content + text.slice(position, quoteIndex);
    content += text.slice(position, quoteIndex + 1);
    position = quoteIndex + 2;
  }
}

function unquoteLongCell(content: string): string {
  // An oversized cell is not copied, because `checkCellSizes` rejects it.
  if (content.length > maxItemLength || !content.includes('"')) return content;
  const bytes = Buffer.from(content);
  let length = 0;
  for (let index = 0; index < bytes.length; index++) {
    const byte = bytes[index] as number;
    bytes[length++] = byte;
    if (byte === 0x22) index++;
  }
  return bytes.toString('utf8', 0, length);
}

function countLineFeeds(text: string, start: number, end: number): number {
  let count = 0;
  for (let position = start; position < end; count++) {
    position = text.indexOf('\n', position) + 1;
    if (position === 0 || position > end) break;
  }
  return count;
}

/** Returns the index after the closing quote, or undefined if there is none. */
function findQuotedEnd(text: string, openingQuoteIndex: number): number | undefined {
  for (
    let position = text.indexOf('"', openingQuoteIndex + 1);
    position !== -1;
    position = text.indexOf('"', position + 2)
  ) {
    if (text[position + 1] !== '"') return position + 1;
  }
  return undefined;
}
