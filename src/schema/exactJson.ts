/**
 * JSON with every digit and with places: text becomes a tree that knows where each value stands, and a tree
 * becomes text again. `JSON.parse` would lose digits of a long, the places, and the order of names such as
 * "10".
 */
import { limits, type SchemaProblem } from './schema.ts';

/** Where a value stands in its text. Of values that were made, not read, both are 0. */
export interface JsonPlace {
  readonly start: number;
  readonly end: number;
}

export type JsonNode = JsonNull | JsonBoolean | JsonNumber | JsonString | JsonArray | JsonObject;

export interface JsonNull extends JsonPlace {
  readonly type: 'null';
}

export interface JsonBoolean extends JsonPlace {
  readonly type: 'boolean';
  readonly value: boolean;
}

export interface JsonNumber extends JsonPlace {
  readonly type: 'number';
  /** A bigint where it is whole and beyond 2^53; else the nearest double. */
  readonly value: number | bigint;
  /** All its digits. */
  readonly text: string;
}

export interface JsonString extends JsonPlace {
  readonly type: 'string';
  readonly value: string;
}

export interface JsonArray extends JsonPlace {
  readonly type: 'array';
  readonly items: readonly JsonNode[];
}

export interface JsonObject extends JsonPlace {
  readonly type: 'object';
  /** In the order of the text; a name may be there twice. */
  readonly members: readonly JsonMember[];
}

export interface JsonMember {
  readonly name: JsonString;
  readonly value: JsonNode;
}

/** The same as plain values. Objects may have a property `__proto__` of their own. */
export type JsonValue =
  | null
  | boolean
  | number
  | bigint
  | string
  | readonly JsonValue[]
  | { readonly [name: string]: JsonValue };

export type ParsedJson =
  | { readonly node: JsonNode; readonly problem?: undefined }
  | { readonly node?: undefined; readonly problem: SchemaProblem };

/** Reads one value; a text that is no JSON gives the first problem. */
export function parseJson(text: string): ParsedJson {
  try {
    return { node: new Parser(text).parse() };
  } catch (error) {
    if (error instanceof JsonFault) return { problem: error.problem };
    throw error;
  }
}

/** JSON text on one line, or set out over several with two spaces for each level. */
export function printJson(node: JsonNode, layout: 'line' | 'lines' = 'line'): string {
  const parts: string[] = [];
  print(node, layout === 'line' ? undefined : '\n', parts);
  return parts.join('');
}

/** For `printJson`. Numbers that JSON does not have become text: "NaN", "Infinity". */
export function nodeOf(value: JsonValue): JsonNode {
  if (value === null) return { type: 'null', start: 0, end: 0 };
  if (typeof value === 'boolean') return { type: 'boolean', value, start: 0, end: 0 };
  if (typeof value === 'string') return stringNode(value);
  if (typeof value === 'number' || typeof value === 'bigint') return numberNode(value);
  if (isArray(value)) return arrayNode(value.map(nodeOf));
  return objectNode(
    Object.entries(value).map(([name, of]) => ({ name: stringNode(name), value: nodeOf(of) })),
  );
}

export function arrayNode(items: readonly JsonNode[]): JsonArray {
  return { type: 'array', items, start: 0, end: 0 };
}

export function objectNode(members: readonly JsonMember[]): JsonObject {
  return { type: 'object', members, start: 0, end: 0 };
}

export function stringNode(value: string): JsonString {
  return { type: 'string', value, start: 0, end: 0 };
}

export function numberNode(value: number | bigint): JsonNumber | JsonString {
  if (typeof value === 'number' && !Number.isFinite(value)) return stringNode(String(value));
  const text = Object.is(value, -0) ? '-0.0' : String(value);
  return { type: 'number', value: numberOf(text, Number(value)), text, start: 0, end: 0 };
}

/** Plain values; of a name that is there twice the last one counts, as in `JSON.parse`. */
export function plainValue(node: JsonNode): JsonValue {
  switch (node.type) {
    case 'null':
      return null;
    case 'array':
      return node.items.map(plainValue);
    case 'object':
      return Object.fromEntries(node.members.map(({ name, value }) => [name.value, plainValue(value)]));
    default:
      return node.value;
  }
}

/** The value of a name in an object; undefined in all else. */
export function memberOf(node: JsonNode, name: string): JsonNode | undefined {
  if (node.type !== 'object') return undefined;
  return node.members.findLast((member) => member.name.value === name)?.value;
}

/** @param near the nearest double */
function numberOf(text: string, near: number): number | bigint {
  return Number.isSafeInteger(near) || /[.eE]/.test(text) ? near : BigInt(text);
}

/** `Array.isArray` does not know arrays that are readonly. */
function isArray(value: JsonValue): value is readonly JsonValue[] {
  return Array.isArray(value);
}

/** @param newLine the line break with the indent of the node's own line; undefined for all on one line */
function print(node: JsonNode, newLine: string | undefined, parts: string[]): void {
  switch (node.type) {
    case 'null':
      parts.push('null');
      return;
    case 'boolean':
      parts.push(String(node.value));
      return;
    case 'number':
      parts.push(node.text);
      return;
    case 'string':
      parts.push(JSON.stringify(node.value));
      return;
    case 'array':
      printAll('[]', node.items, newLine, parts, (item, inner) => print(item, inner, parts));
      return;
    case 'object':
      printAll('{}', node.members, newLine, parts, ({ name, value }, inner) => {
        parts.push(JSON.stringify(name.value), inner === undefined ? ':' : ': ');
        print(value, inner, parts);
      });
  }
}

function printAll<T>(
  brackets: '[]' | '{}',
  all: readonly T[],
  newLine: string | undefined,
  parts: string[],
  printOne: (one: T, newLine: string | undefined) => void,
): void {
  const inner = newLine === undefined ? undefined : `${newLine}  `;
  parts.push(brackets.charAt(0));
  all.forEach((one, index) => {
    if (index > 0) parts.push(',');
    if (inner !== undefined) parts.push(inner);
    printOne(one, inner);
  });
  if (newLine !== undefined && all.length > 0) parts.push(newLine);
  parts.push(brackets.charAt(1));
}

/** Leaves the parser at the first problem. */
class JsonFault extends Error {
  readonly problem: SchemaProblem;

  constructor(problem: SchemaProblem) {
    super(problem.message);
    this.problem = problem;
  }
}

/** To turn more digits into a bigint would take long. */
const maxDigits = 1000;

class Parser {
  readonly #text: string;
  #at = 0;
  #nodes = 0;

  constructor(text: string) {
    this.#text = text;
  }

  parse(): JsonNode {
    const node = this.#value(0);
    this.#skipSpace();
    if (this.#at < this.#text.length) this.#fail('the end of the text', this.#text.length);
    return node;
  }

  #value(depth: number): JsonNode {
    this.#skipSpace();
    if (depth > limits.depth) this.#fail(`at most ${limits.depth} levels`);
    if (++this.#nodes > limits.nodes) this.#fail(`at most ${limits.nodes} values`);
    const start = this.#at;
    switch (this.#text[start]) {
      case '{':
        return this.#object(depth);
      case '[':
        return this.#array(depth);
      case '"':
        return this.#string();
      default:
        return this.#word(start) ?? this.#number(start);
    }
  }

  #object(depth: number): JsonObject {
    const start = this.#at++;
    const members: JsonMember[] = [];
    while (!this.#closes('}', members.length)) {
      this.#skipSpace();
      if (this.#text[this.#at] !== '"') this.#fail('a name in double quotes');
      const name = this.#string();
      this.#skipSpace();
      if (this.#text[this.#at] !== ':') this.#fail('a colon after the name');
      this.#at++;
      members.push({ name, value: this.#value(depth + 1) });
    }
    return { type: 'object', members, start, end: this.#at };
  }

  #array(depth: number): JsonArray {
    const start = this.#at++;
    const items: JsonNode[] = [];
    while (!this.#closes(']', items.length)) items.push(this.#value(depth + 1));
    return { type: 'array', items, start, end: this.#at };
  }

  /** Goes past the bracket that closes, or past the comma before the next one. */
  #closes(bracket: string, count: number): boolean {
    this.#skipSpace();
    const found = this.#text[this.#at];
    if (found === bracket) {
      this.#at++;
      return true;
    }
    if (count === 0) return false;
    if (found !== ',') this.#fail(`a comma or ${bracket}`);
    this.#at++;
    return false;
  }

  #string(): JsonString {
    const start = this.#at++;
    let escapes = false;
    for (;;) {
      const code = this.#text.charCodeAt(this.#at);
      if (code === 0x22) break;
      if (code === 0x5c) {
        escapes = true;
        this.#escape();
      } else if (code >= 0x20) {
        this.#at++;
      } else if (Number.isNaN(code) || code === 0x0a || code === 0x0d) {
        this.#fail('a double quote that ends the text', this.#at, start);
      } else {
        this.#fail(`\\u${code.toString(16).padStart(4, '0')} for this character`);
      }
    }
    const end = ++this.#at;
    const value = escapes
      ? (JSON.parse(this.#text.slice(start, end)) as string)
      : this.#text.slice(start + 1, end - 1);
    return { type: 'string', value, start, end };
  }

  #escape(): void {
    const length = escapePattern.exec(this.#text.slice(this.#at, this.#at + 6))?.[0].length;
    if (length === undefined) {
      this.#fail('two backslashes for one, or an escape such as \\n or \\u00e9', this.#at + 2);
    }
    this.#at += length;
  }

  #word(start: number): JsonNull | JsonBoolean | undefined {
    const word = wordPattern.exec(this.#text.slice(start, start + 6))?.[0];
    if (word === undefined) return undefined;
    const end = start + word.length;
    this.#at = end;
    return word === 'null'
      ? { type: 'null', start, end }
      : { type: 'boolean', value: word === 'true', start, end };
  }

  #number(start: number): JsonNumber {
    numberPattern.lastIndex = start;
    const text = numberPattern.exec(this.#text)?.[0];
    const end = start + (text?.length ?? 0);
    if (text === undefined || /[\w.+-]/.test(this.#text.charAt(end))) {
      this.#fail(
        'a JSON value: text in double quotes, a number, true, false, null, [ or {',
        this.#endOfWord(),
      );
    }
    if (text.length > maxDigits) this.#fail(`a number of at most ${maxDigits} digits`, end);
    this.#at = end;
    return { type: 'number', value: numberOf(text, Number(text)), text, start, end };
  }

  #skipSpace(): void {
    for (;;) {
      const code = this.#text.charCodeAt(this.#at);
      if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) return;
      this.#at++;
    }
  }

  #endOfWord(): number {
    const word = /^[\w.+-]+/.exec(this.#text.slice(this.#at, this.#at + maxDigits))?.[0];
    return this.#at + (word?.length ?? 1);
  }

  /** At the end of the text the problem stands on the last character, so that an editor can show it. */
  #fail(expected: string, end = this.#at + 1, start = this.#at): never {
    const { length } = this.#text;
    const from = Math.max(0, Math.min(start, length - 1));
    const to = Math.max(from, Math.min(end, length));
    throw new JsonFault({ start: from, end: to, message: `Invalid JSON: expected ${expected}.` });
  }
}

const escapePattern = /^\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/;
const wordPattern = /^(?:null|true|false)(?!\w)/;
const numberPattern = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
