/**
 * A lossless JSON parser and printer. `JSON.parse` would lose the digits of large integers, the source
 * positions, and the order of numeric property names such as "10".
 */
import { type SchemaProblem, schemaLimits } from './schema.ts';

/**
 * The position of a value in the JSON text. Both offsets are 0 for nodes that were created by code instead of
 * being parsed.
 */
export interface JsonRange {
  readonly start: number;
  readonly end: number;
}

export type JsonNode = JsonNull | JsonBoolean | JsonNumber | JsonString | JsonArray | JsonObject;

export interface JsonNull extends JsonRange {
  readonly type: 'null';
}

export interface JsonBoolean extends JsonRange {
  readonly type: 'boolean';
  readonly value: boolean;
}

export interface JsonNumber extends JsonRange {
  readonly type: 'number';
  /** A bigint for an integer beyond 2^53, or else the nearest double. */
  readonly value: number | bigint;
  /** The exact source text. */
  readonly text: string;
}

export interface JsonString extends JsonRange {
  readonly type: 'string';
  readonly value: string;
}

export interface JsonArray extends JsonRange {
  readonly type: 'array';
  readonly items: readonly JsonNode[];
}

export interface JsonObject extends JsonRange {
  readonly type: 'object';
  /** The members in source order. Names may repeat. */
  readonly members: readonly JsonMember[];
}

export interface JsonMember {
  readonly name: JsonString;
  readonly value: JsonNode;
}

/** JSON as plain values. An object may have an own property named `__proto__`. */
export type JsonValue =
  null | boolean | number | bigint | string | readonly JsonValue[] | { readonly [name: string]: JsonValue };

export type ParsedJson =
  | { readonly node: JsonNode; readonly problem?: undefined }
  | { readonly node?: undefined; readonly problem: SchemaProblem };

/** The accepted syntax beyond standard JSON. */
export interface JsonExtensions {
  readonly comments?: boolean;
  readonly trailingCommas?: boolean;
}

/** Parses one JSON value. Invalid JSON yields the first problem. */
export function parseJson(text: string): ParsedJson {
  return parseExtendedJson(text, {});
}

/** Parses the syntax of VS Code's own configuration files, which allows comments and trailing commas. */
export function parseJsonWithComments(text: string): ParsedJson {
  return parseExtendedJson(text, { comments: true, trailingCommas: true });
}

export function parseExtendedJson(text: string, extensions: JsonExtensions): ParsedJson {
  try {
    return { node: new JsonParser(text, extensions).parse() };
  } catch (error) {
    if (error instanceof JsonSyntaxError) return { problem: error.problem };
    throw error;
  }
}

/** Prints JSON on one line, or on several lines with an indentation of two spaces. */
export function printJson(node: JsonNode, layout: 'line' | 'lines' = 'line'): string {
  // A table prints each cell separately, so these need no array.
  if (node.type === 'string') return JSON.stringify(node.value);
  if (node.type === 'number') return node.text;
  const parts: string[] = [];
  print(node, layout === 'line' ? undefined : '\n', parts);
  return parts.join('');
}

/** Converts a plain value to a node. Non-finite numbers become strings, such as "NaN" and "Infinity". */
export function toJsonNode(value: JsonValue): JsonNode {
  if (value === null) return { type: 'null', start: 0, end: 0 };
  if (typeof value === 'boolean') return { type: 'boolean', value, start: 0, end: 0 };
  if (typeof value === 'string') return stringNode(value);
  if (typeof value === 'number' || typeof value === 'bigint') return numberNode(value);
  if (isArray(value)) return arrayNode(value.map(toJsonNode));
  return objectNode(
    Object.entries(value).map(([name, member]) => ({ name: stringNode(name), value: toJsonNode(member) })),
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
  return { type: 'number', value: exactNumber(text, Number(value)), text, start: 0, end: 0 };
}

/** Converts a node to a plain value. For duplicate names the last one wins, as in `JSON.parse`. */
export function toPlainValue(node: JsonNode): JsonValue {
  switch (node.type) {
    case 'null':
      return null;
    case 'array':
      return node.items.map(toPlainValue);
    case 'object':
      return Object.fromEntries(node.members.map(({ name, value }) => [name.value, toPlainValue(value)]));
    default:
      return node.value;
  }
}

/** Returns the value of an object member. Returns undefined if it is missing or the node is not an object. */
export function getMember(node: JsonNode, name: string): JsonNode | undefined {
  if (node.type !== 'object') return undefined;
  return node.members.findLast((member) => member.name.value === name)?.value;
}

/** @param approximation The nearest double. */
function exactNumber(text: string, approximation: number): number | bigint {
  return Number.isSafeInteger(approximation) || /[.eE]/.test(text) ? approximation : BigInt(text);
}

/** A type guard, because `Array.isArray` does not narrow readonly arrays. */
function isArray(value: JsonValue): value is readonly JsonValue[] {
  return Array.isArray(value);
}

/** @param newLine A line break followed by the current indentation, or undefined to print on one line. */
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
      printItems('[]', node.items, newLine, parts, (item, innerNewLine) => print(item, innerNewLine, parts));
      return;
    case 'object':
      printItems('{}', node.members, newLine, parts, ({ name, value }, innerNewLine) => {
        parts.push(JSON.stringify(name.value), innerNewLine === undefined ? ':' : ': ');
        print(value, innerNewLine, parts);
      });
  }
}

function printItems<T>(
  brackets: '[]' | '{}',
  items: readonly T[],
  newLine: string | undefined,
  parts: string[],
  printItem: (item: T, newLine: string | undefined) => void,
): void {
  const innerNewLine = newLine === undefined ? undefined : `${newLine}  `;
  parts.push(brackets.charAt(0));
  items.forEach((item, index) => {
    if (index > 0) parts.push(',');
    if (innerNewLine !== undefined) parts.push(innerNewLine);
    printItem(item, innerNewLine);
  });
  if (newLine !== undefined && items.length > 0) parts.push(newLine);
  parts.push(brackets.charAt(1));
}

/** Aborts the parser at the first problem. */
class JsonSyntaxError extends Error {
  readonly problem: SchemaProblem;

  constructor(problem: SchemaProblem) {
    super(problem.message);
    this.problem = problem;
  }
}

/** Longer numbers are too slow to convert to a bigint. */
const maxDigits = 1000;

class JsonParser {
  readonly #text: string;
  readonly #extensions: JsonExtensions;
  #position = 0;
  #nodeCount = 0;

  constructor(text: string, extensions: JsonExtensions) {
    this.#text = text;
    this.#extensions = extensions;
  }

  parse(): JsonNode {
    const node = this.#parseValue(0);
    this.#skipSpace();
    if (this.#position < this.#text.length) this.#fail('the end of the text', this.#text.length);
    return node;
  }

  #parseValue(depth: number): JsonNode {
    this.#skipSpace();
    if (depth > schemaLimits.depth) this.#fail(`at most ${schemaLimits.depth} levels`);
    if (++this.#nodeCount > schemaLimits.nodes) this.#fail(`at most ${schemaLimits.nodes} values`);
    const start = this.#position;
    switch (this.#text[start]) {
      case '{':
        return this.#parseObject(depth);
      case '[':
        return this.#parseArray(depth);
      case '"':
        return this.#parseString();
      case 'n':
      case 't':
      case 'f':
        return this.#parseKeyword(start) ?? this.#parseNumber(start);
      default:
        return this.#parseNumber(start);
    }
  }

  #parseObject(depth: number): JsonObject {
    const start = this.#position++;
    const members: JsonMember[] = [];
    while (!this.#consumeCloseOrComma('}', members.length)) {
      this.#skipSpace();
      if (this.#text[this.#position] !== '"') this.#fail('a name in double quotes');
      const name = this.#parseString();
      this.#skipSpace();
      if (this.#text[this.#position] !== ':') this.#fail('a colon after the name');
      this.#position++;
      members.push({ name, value: this.#parseValue(depth + 1) });
    }
    return { type: 'object', members, start, end: this.#position };
  }

  #parseArray(depth: number): JsonArray {
    const start = this.#position++;
    const items: JsonNode[] = [];
    while (!this.#consumeCloseOrComma(']', items.length)) items.push(this.#parseValue(depth + 1));
    return { type: 'array', items, start, end: this.#position };
  }

  /**
   * Consumes the closing bracket and returns true, or consumes the comma before the next item and returns
   * false.
   */
  #consumeCloseOrComma(bracket: string, count: number): boolean {
    this.#skipSpace();
    const character = this.#text[this.#position];
    if (character === bracket) {
      this.#position++;
      return true;
    }
    if (count === 0) return false;
    if (character !== ',') this.#fail(`a comma or ${bracket}`);
    this.#position++;
    return this.#extensions.trailingCommas === true && this.#consumeCloseOrComma(bracket, 0);
  }

  #parseString(): JsonString {
    const start = this.#position++;
    let hasEscapes = false;
    for (;;) {
      const code = this.#text.charCodeAt(this.#position);
      if (code === 0x22) break;
      if (code === 0x5c) {
        hasEscapes = true;
        this.#skipEscape();
      } else if (code >= 0x20) {
        this.#position++;
      } else if (Number.isNaN(code) || code === 0x0a || code === 0x0d) {
        this.#fail('a double quote that ends the text', this.#position, start);
      } else {
        this.#fail(`\\u${code.toString(16).padStart(4, '0')} for this character`);
      }
    }
    const end = ++this.#position;
    const value = hasEscapes
      ? (JSON.parse(this.#text.slice(start, end)) as string)
      : this.#text.slice(start + 1, end - 1);
    return { type: 'string', value, start, end };
  }

  #skipEscape(): void {
    const length = escapePattern.exec(this.#text.slice(this.#position, this.#position + 6))?.[0].length;
    if (length === undefined) {
      this.#fail('an escaped backslash, or an escape such as \\n or \\u00e9', this.#position + 2);
    }
    this.#position += length;
  }

  #parseKeyword(start: number): JsonNull | JsonBoolean | undefined {
    const word = keywordPattern.exec(this.#text.slice(start, start + 6))?.[0];
    if (word === undefined) return undefined;
    const end = start + word.length;
    this.#position = end;
    return word === 'null'
      ? { type: 'null', start, end }
      : { type: 'boolean', value: word === 'true', start, end };
  }

  #parseNumber(start: number): JsonNumber {
    numberPattern.lastIndex = start;
    if (!numberPattern.test(this.#text)) {
      this.#fail(
        'a JSON value: text in double quotes, a number, true, false, null, [ or {',
        this.#endOfWord(),
      );
    }
    const end = numberPattern.lastIndex;
    const text = this.#text.slice(start, end);
    if (text.length > maxDigits) this.#fail(`a number of at most ${maxDigits} digits`, end);
    this.#position = end;
    return { type: 'number', value: exactNumber(text, Number(text)), text, start, end };
  }

  #skipSpace(): void {
    for (;;) {
      const code = this.#text.charCodeAt(this.#position);
      if (code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09) this.#position++;
      else if (code !== 0x2f || !this.#extensions.comments || !this.#skipComment()) return;
    }
  }

  #skipComment(): boolean {
    commentPattern.lastIndex = this.#position;
    const length = commentPattern.exec(this.#text)?.[0].length ?? 0;
    if (length === 0 && this.#text[this.#position + 1] === '*')
      this.#fail('*/ at the end of this comment', this.#position + 2);
    this.#position += length;
    return length > 0;
  }

  #endOfWord(): number {
    const word = /^[\w.+-]+/.exec(this.#text.slice(this.#position, this.#position + maxDigits))?.[0];
    return this.#position + (word?.length ?? 1);
  }

  /**
   * Throws a syntax error. If the error is at the end of the text, its range is the last character, so that
   * an editor can underline it.
   */
  #fail(expected: string, end = this.#position + 1, start = this.#position): never {
    const { length } = this.#text;
    const from = Math.max(0, Math.min(start, length - 1));
    const to = Math.max(from, Math.min(end, length));
    throw new JsonSyntaxError({ start: from, end: to, message: `Invalid JSON: expected ${expected}.` });
  }
}

const commentPattern = /\/\/[^\r\n]*|\/\*.*?\*\//sy;
const escapePattern = /^\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/;
const keywordPattern = /^(?:null|true|false)(?!\w)/;
const numberPattern = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.+-])/y;
