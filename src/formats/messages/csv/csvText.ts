/** Parses CSV as spreadsheets write it. Quoted cells can contain line breaks and doubled quotes. */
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

export const emptyCell: CsvCell = { text: '', isQuoted: false };

/** Bounds the memory for a file that is one long line. */
const maxColumns = 1_000_000;
/** Each concatenation takes about 50 bytes of heap, so longer cells are unquoted in a buffer. */
const maxConcatenatedLength = 64 * 1024;

/** A stream parses a longer open row again only when it has doubled, so that parsing takes linear time. */
const maxReparsedLength = 2 ** 20;

/** Parses the rows of a stream as they arrive. */
export class CsvRowStream {
  readonly #separator: string;
  #rest: OpenRow = { text: '', line: 1 };
  #parsedLength = 0;

  constructor(separator: string) {
    this.#separator = separator;
  }

  /** @param lines whole lines, or undefined at the end of the stream */
  *parse(lines: string | undefined): Generator<CsvRow> {
    const { line } = this.#rest;
    const text = this.#rest.text + (lines ?? '');
    this.#rest = { text, line };
    const isOpen = lines !== undefined;
    if (isOpen && this.#parsedLength > maxReparsedLength && text.length < 2 * this.#parsedLength) return;
    this.#rest = yield* parseCsvRows(text, this.#separator, line, isOpen);
    this.#parsedLength = this.#rest.text.length;
  }
}

interface OpenRow {
  readonly text: string;
  readonly line: number;
}

/** Returns undefined unless the user's text is one character that can separate cells, or `\t`. */
export function parseSeparator(text: string): string | undefined {
  const separator = text === '\\t' ? '\t' : text;
  return /^[^"\r\n]$/.test(separator) ? separator : undefined;
}

/** Returns the number of cells up to the last one that is not blank. */
export function countCells({ cells }: CsvRow): number {
  return cells.findLastIndex(({ text }) => text.trim() !== '') + 1;
}

/** @throws {LineError} if the row is too large, or has a broken quote */
export function checkRow({ line, cells, isBroken }: CsvRow): void {
  if (cells.length > maxColumns) {
    const template = 'This row has more than {0} cells. Check the separators and line endings.';
    throw new FileSyntaxError(line, template, maxColumns);
  }
  const column = cells.findIndex(({ text }) => text.length > maxItemLength);
  if (column >= 0) throw oversizedCellError(line, column);
  if (isBroken)
    throw new FileSyntaxError(
      line,
      'A quoted cell is not closed correctly. Write a quote inside a cell as "".',
    );
}

function oversizedCellError(line: number, column: number): LineError {
  const template = 'Cell {0} of this row is larger than {1} MiB. Shorten it, or check its quotes.';
  return new LineError(line, template, column + 1, maxItemMb);
}

/**
 * Line endings must be LF or CRLF.
 * @param isOpen if true, more text follows, so an unfinished row is returned instead of yielded
 */
export function* parseCsvRows(
  source: LargeText,
  separator: string,
  firstLine = 1,
  isOpen = false,
): Generator<CsvRow, OpenRow> {
  const window = new TextWindow(source);
  let line = firstLine;
  let start = 0;
  for (;;) {
    const { text } = window;
    const row = parseCsvRow(text, separator, start);
    const isCut = row.openColumn !== undefined || row.end > text.length;
    if (isCut && (isOpen || window.extend(start))) {
      if (text.length - start > maxItemLength)
        throw oversizedCellError(line, row.openColumn ?? row.cells.length - 1);
      if (isOpen) return { text: text.slice(start), line };
      start = 0;
      continue;
    }
    if (start >= text.length) return { text: '', line };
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
  for (let isLast = false; !isLast;) {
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
    // `checkRow` rejects a row that is cut here.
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
  for (let position = start + 1; ;) {
    const quoteIndex = text.indexOf('"', position);
    if (quoteIndex === end - 1) return content + text.slice(position, quoteIndex);
    content += text.slice(position, quoteIndex + 1);
    position = quoteIndex + 2;
  }
}

function unquoteLongCell(content: string): string {
  // An oversized cell is not copied, because `checkRow` rejects it.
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
