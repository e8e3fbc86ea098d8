/**
 * Parses CSV as spreadsheets write it. Cells are separated by commas, semicolons or tabs, and quoted cells
 * can contain line breaks and doubled quotes.
 */

export interface CsvCell {
  readonly text: string;
  readonly isQuoted: boolean;
}

export interface CsvRow {
  /** The first line of the row, starting at 1. */
  readonly line: number;
  readonly cells: readonly CsvCell[];
  /** True if a quote is not closed or is followed by text. */
  readonly isBroken: boolean;
}

/** Yields the rows lazily and skips empty lines. */
export function* parseCsvRows(text: string): Generator<CsvRow> {
  const separator = /^(?:"(?:[^"]|"")*"|[^,;\t"\r\n]*)([,;\t])/.exec(text)?.[1] ?? ',';
  const cellEnd = new RegExp(`${separator}|\\r\\n|\\n|\\r|$`, 'g');
  let line = 1;
  let position = 0;
  while (position < text.length) {
    const cells: CsvCell[] = [];
    let isBroken = false;
    const start = position;
    for (let isLast = false; !isLast; ) {
      const quotedEndIndex = text[position] === '"' ? findQuotedEnd(text, position) : undefined;
      cellEnd.lastIndex = quotedEndIndex ?? position;
      const end = cellEnd.exec(text);
      const endIndex = end?.index ?? text.length;
      cells.push(
        quotedEndIndex === undefined
          ? { text: text.slice(position, endIndex), isQuoted: false }
          : { text: text.slice(position + 1, quotedEndIndex - 1).replaceAll('""', '"'), isQuoted: true },
      );
      isBroken ||= quotedEndIndex === undefined ? text[position] === '"' : endIndex > quotedEndIndex;
      isLast = end?.[0] !== separator;
      position = endIndex + (end?.[0].length ?? 0);
    }
    const [first, ...others] = cells;
    if (first?.text !== '' || first.isQuoted || others.length > 0) yield { line, cells, isBroken };
    line += text.slice(start, position).match(/\r\n|\n|\r/g)?.length ?? 0;
  }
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
