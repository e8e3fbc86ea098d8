/**
 * The words of a `.proto` text with their places, and the one way in which its reader stops: a problem at a
 * place.
 */
import { limits, SchemaError, type SchemaProblem } from '../schema.ts';

export interface Place {
  readonly start: number;
  readonly end: number;
}

export interface Token extends Place {
  readonly kind: 'name' | 'number' | 'string' | 'sign' | 'end';
  readonly text: string;
}

/** Leaves the reader at the first problem. */
export class ProtoFault extends SchemaError {
  readonly problem: SchemaProblem;

  constructor(problem: SchemaProblem, text: string) {
    super(`Line ${lineOf(text, problem.start)}: ${problem.message}`);
    this.problem = problem;
  }

  static override [Symbol.hasInstance](value: unknown): boolean {
    return value instanceof SchemaError && 'problem' in value;
  }
}

export function lineOf(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}

const space = /(?:[\s\uFEFF]+|\/\/[^\n]*|\/\*[\s\S]*?\*\/)*/y;
const word =
  /([A-Za-z_]\w*)|(0[xX][0-9a-fA-F]+|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)(?![\w.])|("(?:[^"\\\n]|\\[^\n])*"|'(?:[^'\\\n]|\\[^\n])*')|((?!\/\*)[{}[\]()<>=;,:/+.-])/y;

export class Tokens {
  readonly #text: string;
  /** The one that is next. */
  now: Token;
  /** Where the last one that was taken ended. */
  end = 0;

  constructor(text: string) {
    this.#text = text;
    this.now = this.#read(0);
  }

  take(): Token {
    const taken = this.now;
    this.end = taken.end;
    if (taken.kind !== 'end') this.now = this.#read(taken.end);
    return taken;
  }

  /** Whether this word or sign is next; a text in quotes never is one. */
  at(...wanted: readonly string[]): boolean {
    return (this.now.kind === 'name' || this.now.kind === 'sign') && wanted.includes(this.now.text);
  }

  /** Goes past this word or sign where it is next. */
  skip(wanted: string): boolean {
    const found = this.at(wanted);
    if (found) this.take();
    return found;
  }

  expect(wanted: string): Token {
    return this.at(wanted) ? this.take() : this.fail(`"${wanted}"`);
  }

  name(what = 'a name'): Token {
    return this.now.kind === 'name' ? this.take() : this.fail(what);
  }

  /** Such as `shop.Order` or `.shop.Order`. */
  fullName(what: string): Token {
    const { start } = this.now;
    const parts = this.skip('.') ? [''] : [];
    parts.push(this.name(what).text);
    while (this.skip('.')) parts.push(this.name().text);
    const place = { start, end: this.end };
    if (parts.length > limits.depth) this.refuse(place, `A name has at most ${limits.depth} parts.`);
    return { kind: 'name', text: parts.join('.'), ...place };
  }

  /** Texts that follow one another are one. Its bytes, since escapes may name single ones. */
  string(): Uint8Array {
    if (this.now.kind !== 'string') this.fail('a text in quotes');
    const bytes: number[] = [];
    while (this.now.kind === 'string') for (const byte of unescaped(this.take().text)) bytes.push(byte);
    return Uint8Array.from(bytes);
  }

  text(): string {
    return new TextDecoder().decode(this.string());
  }

  integer(): number {
    const { start } = this.now;
    const sign = this.skip('-') ? -1 : 1;
    const value = this.now.kind === 'number' ? integerOf(this.now.text) : undefined;
    if (value === undefined) this.fail('a whole number');
    const { end } = this.take();
    if (value > 0xffffffffn) this.refuse({ start, end }, 'This number is too large.');
    return sign * Number(value);
  }

  fail(expected: string): never {
    const { kind, text } = this.now;
    this.refuse(this.now, `Expected ${expected}, found ${kind === 'end' ? 'the end of the text' : text}.`);
  }

  refuse({ start, end }: Place, message: string): never {
    throw new ProtoFault({ start, end, message }, this.#text);
  }

  #read(from: number): Token {
    space.lastIndex = from;
    const start = from + (space.exec(this.#text)?.[0].length ?? 0);
    if (start === this.#text.length) return { kind: 'end', text: '', start, end: start };
    word.lastIndex = start;
    const found = word.exec(this.#text);
    if (found === null) return this.#refuseCharacter(start);
    const [text, name, number, string] = found;
    const kind = name ? 'name' : number ? 'number' : string ? 'string' : 'sign';
    return { kind, text, start, end: start + text.length };
  }

  #refuseCharacter(start: number): never {
    const [found = ''] = /^(?:\/\*|["']|[\w.]+|.)/su.exec(this.#text.slice(start, start + 100)) ?? [];
    const place = { start, end: start + found.length };
    if (found === '/*') this.refuse(place, 'This comment has no end: */ is missing.');
    if (found === '"' || found === "'")
      this.refuse(place, `This text does not end on its line: ${found} is missing.`);
    this.refuse(place, `${found} has no meaning here.`);
  }
}

/** Decimal, hexadecimal with 0x, octal with 0; undefined for what is not whole. */
export function integerOf(text: string): bigint | undefined {
  if (/^0[0-7]+$/.test(text)) return BigInt(`0o${text.slice(1)}`);
  return /^(?:0[xX][0-9a-fA-F]{1,16}|0|[1-9]\d{0,19})$/.test(text) ? BigInt(text) : undefined;
}

const escapes: Readonly<Record<string, number>> = { a: 7, b: 8, f: 12, n: 10, r: 13, t: 9, v: 11 };
const piece = /\\(?:x([0-9a-fA-F]{1,2})|([0-7]{1,3})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|(.))|[^\\]+/gsu;

function unescaped(quoted: string): number[] {
  const encoder = new TextEncoder();
  return [...quoted.slice(1, -1).matchAll(piece)].flatMap(([all, hex, octal, short, long, single]) => {
    if (hex !== undefined) return Number.parseInt(hex, 16);
    if (octal !== undefined) return Number.parseInt(octal, 8) & 0xff;
    const code = short ?? long;
    if (code !== undefined) {
      const point = Number.parseInt(code, 16);
      return [...encoder.encode(String.fromCodePoint(point > 0x10ffff ? 0xfffd : point))];
    }
    return single === undefined ? [...encoder.encode(all)] : (escapes[single] ?? [...encoder.encode(single)]);
  });
}
