/**
 * Reads CSV as spreadsheets write it: commas, semicolons or tabs between cells, line breaks and doubled
 * quotes in quoted ones. Pure.
 */

export interface CsvCell {
  readonly text: string;
  readonly isQuoted: boolean;
}

export interface CsvRow {
  /** Where it begins, from 1. */
  readonly line: number;
  readonly cells: readonly CsvCell[];
  /** A quote is not closed, or has text behind it. */
  readonly isBroken: boolean;
}

/** Row by row; empty lines are none. */
export function* rowsOf(text: string): Generator<CsvRow> {
  const separator = /^(?:"(?:[^"]|"")*"|[^,;\t"\r\n]*)([,;\t])/.exec(text)?.[1] ?? ',';
  const cellEnd = new RegExp(`${separator}|\\r\\n|\\n|\\r|$`, 'g');
  let line = 1;
  let at = 0;
  while (at < text.length) {
    const cells: CsvCell[] = [];
    let isBroken = false;
    const start = at;
    for (let isLast = false; !isLast; ) {
      const close = text[at] === '"' ? closingQuote(text, at) : undefined;
      cellEnd.lastIndex = close ?? at;
      const end = cellEnd.exec(text);
      const until = end?.index ?? text.length;
      cells.push(
        close === undefined
          ? { text: text.slice(at, until), isQuoted: false }
          : { text: text.slice(at + 1, close - 1).replaceAll('""', '"'), isQuoted: true },
      );
      isBroken ||= close === undefined ? text[at] === '"' : until > close;
      isLast = end?.[0] !== separator;
      at = until + (end?.[0].length ?? 0);
    }
    const [first, ...others] = cells;
    if (first?.text !== '' || first.isQuoted || others.length > 0) yield { line, cells, isBroken };
    line += text.slice(start, at).match(/\r\n|\n|\r/g)?.length ?? 0;
  }
}

/** Behind the quote that closes; undefined when none does. */
function closingQuote(text: string, open: number): number | undefined {
  for (let at = text.indexOf('"', open + 1); at !== -1; at = text.indexOf('"', at + 2)) {
    if (text[at + 1] !== '"') return at + 1;
  }
  return undefined;
}
