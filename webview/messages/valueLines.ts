/**
 * Splits a value into numbered lines, either unchanged or as pretty-printed JSON. Lines are generated lazily,
 * so that the caller can pause while it processes a large value.
 */
import type { Token } from './token.ts';

export interface ValueLine {
  /** undefined for the continuation of a wrapped line. */
  readonly number: number | undefined;
  readonly tokens: readonly Token[];
}

/**
 * An array or object stays on one line if it has at most this length and contains no other array or object.
 */
const maxInlineLength = 72;
const indent = '  ';

export function* rawLines(text: string): Generator<ValueLine> {
  let number = 1;
  for (let start = 0; start <= text.length; number++) {
    const newline = text.indexOf('\n', start);
    const end = newline === -1 ? text.length : newline;
    yield { number, tokens: [{ kind: 'plain', text: text.slice(start, end).replace(/\r$/, ''), start }] };
    start = end + 1;
  }
}

/**
 * Pretty-prints JSON with one item per line. It tolerates truncated and invalid JSON, and preserves the
 * digits of numbers.
 */
export function* prettyLines(text: string): Generator<ValueLine> {
  const lexer = new Lexer(text);
  let number = 1;
  let depth = 0;
  let line: Token[] = [];
  for (let token = lexer.next(); token !== undefined; token = lexer.next()) {
    const { text: tokenText } = token;
    const isOpeningBracket = tokenText === '{' || tokenText === '[';
    const isClosingBracket = tokenText === '}' || tokenText === ']';
    const inlineEnd = isOpeningBracket && depth > 0 ? findInlineEnd(text, lexer.at) : undefined;
    if (isClosingBracket) {
      if (line.length > 0) {
        yield { number: number++, tokens: line };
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
    depth += isOpeningBracket ? 1 : 0;
    if (isOpeningBracket || tokenText === ',') {
      yield { number: number++, tokens: line };
      line = [];
    }
  }
  if (line.length > 0) {
    yield { number, tokens: line };
  }
}

/** Adds a token to the line. A colon turns the preceding string into a key. */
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

/** A tolerant JSON lexer. `start` is the offset of the text within the whole value. */
export class Lexer {
  readonly #text: string;
  readonly #start: number;
  readonly #lexeme = new RegExp(lexeme);

  constructor(text: string, start = 0) {
    this.#text = text;
    this.#start = start;
  }

  /** The end offset of the last token. Setting it skips text. */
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

/**
 * Returns the end of the array or object that opens just before `start`, if it is short and has no nested
 * ones.
 */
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

/** Formats an array or object on one line, such as `{ "sku": "TS-1180-M", "qty": 2 }` or `[1, 2]`. */
function formatInline(group: string, start: number): readonly Token[] {
  const lexer = new Lexer(group.slice(1, -1), start);
  const innerTokens: Token[] = [];
  for (let token = lexer.next(); token !== undefined; token = lexer.next()) {
    pushToken(innerTokens, token.text === ',' ? { kind: 'plain', text: ', ' } : token);
  }
  const space = group.startsWith('{') && innerTokens.length > 0 ? ' ' : '';
  const open: Token = { kind: 'plain', text: `${group[0]}${space}` };
  return [open, ...innerTokens, { kind: 'plain', text: `${space}${group.at(-1)}` }];
}
