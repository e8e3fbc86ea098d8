/** Tokenizes a `.proto` text, and defines the error that stops the parser. */
import { SchemaError, type SchemaProblem, schemaLimits } from '../schema.ts';

export interface SourceRange {
  readonly start: number;
  readonly end: number;
}

export interface Token extends SourceRange {
  readonly kind: 'name' | 'number' | 'string' | 'sign' | 'end';
  readonly text: string;
}

/** Aborts the parser at the first problem. */
export class ProtoSyntaxError extends SchemaError {
  readonly problem: SchemaProblem;

  constructor(problem: SchemaProblem, text: string) {
    super(`Line ${lineNumber(text, problem.start)}: ${problem.message}`);
    this.problem = problem;
  }

  static override [Symbol.hasInstance](value: unknown): boolean {
    return value instanceof SchemaError && 'problem' in value;
  }
}

export function lineNumber(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}

const whitespaceAndComments = /(?:[\s\uFEFF]+|\/\/[^\n]*|\/\*[\s\S]*?\*\/)*/y;
const nameToken = /([A-Za-z_]\w*)/;
const numberToken = /(0[xX][0-9a-fA-F]+|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)(?![\w.])/;
const stringToken = /("(?:[^"\\\n]|\\[^\n])*"|'(?:[^'\\\n]|\\[^\n])*')/;
const symbolToken = /((?!\/\*)[{}[\]()<>=;,:/+.-])/;
/** Matches one token. It has one capture group for each kind. */
const tokenPattern = new RegExp(
  [nameToken, numberToken, stringToken, symbolToken].map(({ source }) => source).join('|'),
  'y',
);

export class ProtoTokenizer {
  readonly #text: string;
  /** The next token to consume. */
  current: Token;
  /** The end offset of the last consumed token. */
  end = 0;

  constructor(text: string) {
    this.#text = text;
    this.current = this.#read(0);
  }

  take(): Token {
    const token = this.current;
    this.end = token.end;
    if (token.kind !== 'end') this.current = this.#read(token.end);
    return token;
  }

  /** Returns true if the current token is one of these names or symbols. A quoted string never matches. */
  at(...expected: readonly string[]): boolean {
    return (
      (this.current.kind === 'name' || this.current.kind === 'sign') && expected.includes(this.current.text)
    );
  }

  /** Consumes the current token if it matches. */
  skip(expected: string): boolean {
    const isNext = this.at(expected);
    if (isNext) this.take();
    return isNext;
  }

  expect(expected: string): Token {
    return this.at(expected) ? this.take() : this.fail(`"${expected}"`);
  }

  name(description = 'a name'): Token {
    return this.current.kind === 'name' ? this.take() : this.fail(description);
  }

  /** Reads a name such as `shop.Order` or `.shop.Order`. */
  fullName(description: string): Token {
    const { start } = this.current;
    const parts = this.skip('.') ? [''] : [];
    parts.push(this.name(description).text);
    while (this.skip('.')) parts.push(this.name().text);
    const range = { start, end: this.end };
    if (parts.length > schemaLimits.depth)
      this.failAt(range, `A name can have at most ${schemaLimits.depth} parts.`);
    return { kind: 'name', text: parts.join('.'), ...range };
  }

  /**
   * Reads and concatenates adjacent string literals. It returns bytes, because escapes can specify single
   * bytes.
   */
  string(): Uint8Array {
    if (this.current.kind !== 'string') this.fail('a quoted string');
    const bytes: number[] = [];
    while (this.current.kind === 'string')
      for (const byte of unescapeString(this.take().text)) bytes.push(byte);
    return Uint8Array.from(bytes);
  }

  text(): string {
    return new TextDecoder().decode(this.string());
  }

  integer(): number {
    const { start } = this.current;
    const sign = this.skip('-') ? -1 : 1;
    const value = this.current.kind === 'number' ? parseIntegerLiteral(this.current.text) : undefined;
    if (value === undefined) this.fail('a whole number');
    const { end } = this.take();
    if (value > 0xffffffffn) this.failAt({ start, end }, 'This number is too large.');
    return sign * Number(value);
  }

  fail(expected: string): never {
    const { kind, text } = this.current;
    this.failAt(
      this.current,
      `Expected ${expected}, found ${kind === 'end' ? 'the end of the text' : text}.`,
    );
  }

  failAt({ start, end }: SourceRange, message: string): never {
    throw new ProtoSyntaxError({ start, end, message }, this.#text);
  }

  #read(from: number): Token {
    whitespaceAndComments.lastIndex = from;
    const start = from + (whitespaceAndComments.exec(this.#text)?.[0].length ?? 0);
    if (start === this.#text.length) return { kind: 'end', text: '', start, end: start };
    tokenPattern.lastIndex = start;
    const match = tokenPattern.exec(this.#text);
    if (match === null) return this.#failAtCharacter(start);
    const [text, name, number, string] = match;
    const kind = name ? 'name' : number ? 'number' : string ? 'string' : 'sign';
    return { kind, text, start, end: start + text.length };
  }

  #failAtCharacter(start: number): never {
    const [text = ''] = /^(?:\/\*|["']|[\w.]+|.)/su.exec(this.#text.slice(start, start + 100)) ?? [];
    const range = { start, end: start + text.length };
    if (text === '/*') this.failAt(range, 'Unterminated comment: */ is missing.');
    if (text === '"' || text === "'") this.failAt(range, `Unterminated string: ${text} is missing.`);
    this.failAt(range, `Unexpected ${text}.`);
  }
}

/** Parses a decimal, hexadecimal (0x) or octal (0) literal. Returns undefined if it is not an integer. */
export function parseIntegerLiteral(text: string): bigint | undefined {
  if (/^0[0-7]+$/.test(text)) return BigInt(`0o${text.slice(1)}`);
  return /^(?:0[xX][0-9a-fA-F]{1,16}|0|[1-9]\d{0,19})$/.test(text) ? BigInt(text) : undefined;
}

const escapes: Readonly<Record<string, number>> = { a: 7, b: 8, f: 12, n: 10, r: 13, t: 9, v: 11 };
const stringPiece =
  /\\(?:x([0-9a-fA-F]{1,2})|([0-7]{1,3})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|(.))|[^\\]+/gsu;

function unescapeString(quoted: string): number[] {
  const encoder = new TextEncoder();
  return [...quoted.slice(1, -1).matchAll(stringPiece)].flatMap(
    ([all, hex, octal, shortUnicode, longUnicode, escapedCharacter]) => {
      if (hex !== undefined) return Number.parseInt(hex, 16);
      if (octal !== undefined) return Number.parseInt(octal, 8) & 0xff;
      const code = shortUnicode ?? longUnicode;
      if (code !== undefined) {
        const codePoint = Number.parseInt(code, 16);
        return [...encoder.encode(String.fromCodePoint(codePoint > 0x10ffff ? 0xfffd : codePoint))];
      }
      return escapedCharacter === undefined
        ? [...encoder.encode(all)]
        : (escapes[escapedCharacter] ?? [...encoder.encode(escapedCharacter)]);
    },
  );
}
