/** Wraps the lines of a value. CSS cannot do this, because the virtual list has rows of one height. */
import { getUnitLength, type Token } from './token.ts';
import type { ValueLine } from './valueLines.ts';

/** Hangul starts here. Most later characters, such as CJK and emoji, are wider than one column. */
const firstWideCharacter = '\u1100';
/** Tokens up to this length move to the next row as a whole. It fits a 64-bit integer with its sign. */
const maxUnsplitLength = 20;

export function* wrapLines(lines: Iterable<ValueLine>, maxColumns: number): Generator<ValueLine> {
  for (const line of lines) {
    let { number } = line;
    for (const tokens of wrapTokens(line.tokens, maxColumns)) {
      yield { number, tokens };
      number = undefined;
    }
  }
}

function* wrapTokens(tokens: readonly Token[], maxColumns: number): Generator<readonly Token[]> {
  let row: Token[] = [];
  let columns = 0;
  for (const token of tokens) {
    const { length } = token.text;
    const startsRow = columns > 0 && length <= maxUnsplitLength && columns + length > maxColumns;
    if (startsRow) columns = maxColumns;
    let start = 0;
    let end = 0;
    for (const character of token.text) {
      const width = countColumns(character);
      if (columns + width > maxColumns) {
        yield appendPiece(row, token, start, end);
        row = [];
        start = end;
        columns = 0;
      }
      end += character.length;
      columns += width;
    }
    row = appendPiece(row, token, start, end);
  }
  yield row;
}

function appendPiece(row: Token[], token: Token, from: number, to: number): Token[] {
  if (from === to) return row;
  const start = token.start === undefined ? undefined : token.start + from * getUnitLength(token);
  return [...row, { ...token, text: token.text.slice(from, to), start }];
}

export function countColumns(character: string): number {
  return character === '\t' || character >= firstWideCharacter ? 2 : 1;
}
