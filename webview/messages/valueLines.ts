/**
 * A value as numbered lines: as it is, or JSON set out so that it can be read. Lines come one at a time, so
 * that who shows a huge value can stop in between. Pure.
 */
import type { Token } from '../token.ts';

export interface ValueLine {
  /** undefined = goes on from the line above. */
  readonly number: number | undefined;
  readonly tokens: readonly Token[];
}

/** Characters of a line that is shown as one. */
const maxLineLength = 1_000;
/** A list or object without another in it stays on one line when it is no longer than this. */
const maxInlineLength = 72;
const indent = '  ';

export function* rawLines(text: string): Generator<ValueLine> {
  let number = 1;
  for (let start = 0; start <= text.length; number++) {
    const newline = text.indexOf('\n', start);
    const end = newline === -1 ? text.length : newline;
    yield* wrapLine(number, [{ kind: 'plain', text: text.slice(start, end).replace(/\r$/, '') }]);
    start = end + 1;
  }
}

/**
 * JSON with a line for each item. It takes what is cut off or not quite JSON as it comes, and changes no
 * digit.
 */
export function* prettyLines(text: string): Generator<ValueLine> {
  const lexer = new Lexer(text);
  let number = 1;
  let depth = 0;
  let line: Token[] = [];
  for (let token = lexer.next(); token !== undefined; token = lexer.next()) {
    const { text: tokenText } = token;
    const opens = tokenText === '{' || tokenText === '[';
    const closes = tokenText === '}' || tokenText === ']';
    const inlineEnd = opens && depth > 0 ? findInlineEnd(text, lexer.at) : undefined;
    if (closes) {
      if (line.length > 0) {
        yield* wrapLine(number++, line);
        line = [];
      }
      depth = Math.max(0, depth - 1);
    }
    if (line.length === 0 && depth > 0) {
      line.push({ kind: 'plain', text: indent.repeat(Math.min(depth, 50)) });
    }
    if (inlineEnd !== undefined) {
      line.push(...formatInline(text.slice(lexer.at - 1, inlineEnd), lexer.at));
      lexer.at = inlineEnd;
      continue;
    }
    pushToken(line, token);
    depth += opens ? 1 : 0;
    if (opens || tokenText === ',') {
      yield* wrapLine(number++, line);
      line = [];
    }
  }
  if (line.length > 0) {
    yield* wrapLine(number, line);
  }
}

/** Adds a token; a string before a colon is a key. */
function pushToken(line: Token[], token: Token): void {
  const last = line.at(-1);
  if (token.text === ':' && last?.kind === 'string') {
    line[line.length - 1] = { ...last, kind: 'key' };
  }
  line.push(token.text === ':' ? { kind: 'plain', text: ': ' } : token);
}

const stringPattern = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"?`;
const numberPattern = String.raw`-?\d[\d.eE+-]*`;
const punctuationPattern = String.raw`[{}[\],:]`;
const wordPattern = String.raw`[^\s"{}[\],:]+`;
const lexeme = new RegExp(
  String.raw`\s*(?:(${stringPattern})|(${numberPattern})|(${punctuationPattern})|(${wordPattern}))`,
  'gsy',
);

/** `start` is where the text begins in the value. */
export class Lexer {
  readonly #text: string;
  readonly #start: number;
  readonly #lexeme = new RegExp(lexeme);

  constructor(text: string, start = 0) {
    this.#text = text;
    this.#start = start;
  }

  /** Where the last token ends; what is set here is passed over. */
  get at(): number {
    return this.#lexeme.lastIndex;
  }

  set at(at: number) {
    this.#lexeme.lastIndex = at;
  }

  next(): Token | undefined {
    const match = this.#lexeme.exec(this.#text);
    if (match === null) {
      return undefined;
    }
    const [, quoted] = match;
    return quoted === undefined
      ? createToken(match[2], match[3], match[4])
      : { kind: 'string', text: quoted, at: this.#start + this.at - quoted.length };
  }
}

function createToken(
  digits: string | undefined,
  punctuation: string | undefined,
  word: string | undefined,
): Token {
  if (digits !== undefined) {
    return { kind: 'number', text: digits };
  }
  const isKeyword = word === 'true' || word === 'false' || word === 'null';
  return { kind: isKeyword ? 'word' : 'plain', text: punctuation ?? word ?? '' };
}

/** Where a group that began before `start` ends, if it is short and holds no other. */
function findInlineEnd(text: string, start: number): number | undefined {
  let inString = false;
  for (let at = start; at < text.length && at - start < maxInlineLength; at++) {
    const character = text[at];
    if (inString) {
      at += character === '\\' ? 1 : 0;
      inString = character !== '"';
    } else if (character === '"') {
      inString = true;
    } else if (character === '{' || character === '[') {
      return undefined;
    } else if (character === '}' || character === ']') {
      return at + 1;
    }
  }
  return undefined;
}

/** `{ "sku": "TS-1180-M", "qty": 2 }`, `[1, 2]`. */
function formatInline(group: string, start: number): readonly Token[] {
  const lexer = new Lexer(group.slice(1, -1), start);
  const inside: Token[] = [];
  for (let token = lexer.next(); token !== undefined; token = lexer.next()) {
    pushToken(inside, token.text === ',' ? { kind: 'plain', text: ', ' } : token);
  }
  const space = group.startsWith('{') && inside.length > 0 ? ' ' : '';
  const open: Token = { kind: 'plain', text: `${group[0]}${space}` };
  return [open, ...inside, { kind: 'plain', text: `${space}${group.at(-1)}` }];
}

/** A line, and as many more as it is too long for. */
function* wrapLine(number: number, tokens: readonly Token[]): Generator<ValueLine> {
  let line: Token[] = [];
  let length = 0;
  let lineNumber: number | undefined = number;
  for (const token of tokens) {
    for (let at = 0; at === 0 || at < token.text.length; ) {
      if (length >= maxLineLength) {
        yield { number: lineNumber, tokens: line };
        lineNumber = undefined;
        line = [];
        length = 0;
      }
      const piece = token.text.slice(at, at + maxLineLength - length);
      line.push({ ...token, text: piece });
      length += piece.length;
      at += Math.max(1, piece.length);
    }
  }
  yield { number: lineNumber, tokens: line };
}
