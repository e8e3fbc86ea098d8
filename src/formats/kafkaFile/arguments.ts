/**
 * Parses the arguments of a template call. The syntax is JSON plus single quotes and unquoted keys, so the
 * argument in `{{helpers.arrayElement(['a','b'])}}` is an array, not a string.
 */

export interface ParsedArguments {
  readonly values: readonly unknown[];
  /** The offset after the closing parenthesis. */
  readonly end: number;
}

const maxDepth = 32;

/**
 * Parses from the offset after "(" to the matching ")". Returns undefined if the arguments are not valid
 * literals.
 */
export function readArguments(text: string, start: number): ParsedArguments | undefined {
  const list = readList({ text, at: start, depth: 0 }, ')');
  return list === undefined ? undefined : { values: list.values, end: list.at };
}

/** A position in the text. `depth` limits nesting, because templates are untrusted input. */
interface Cursor {
  readonly text: string;
  readonly at: number;
  readonly depth: number;
}

interface ParsedValue {
  readonly value: unknown;
  readonly at: number;
}

const whitespace = /[ \t\r\n]*/y;
const scalar = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.])|true\b|false\b|null\b/y;
const quoted = /"(?:[^"\\]|\\[\s\S])*"|'(?:[^'\\]|\\[\s\S])*'/y;
const bareKey = /[A-Za-z_$][\w$]*/y;

function readValue(cursor: Cursor): ParsedValue | undefined {
  if (cursor.depth > maxDepth) {
    return undefined;
  }
  const { text, at, depth } = skipWhitespace(cursor);
  const inner = { text, at: at + 1, depth: depth + 1 };
  switch (text[at]) {
    case '[': {
      const list = readList(inner, ']');
      return list === undefined ? undefined : { value: list.values, at: list.at };
    }
    case '{':
      return readObject(inner);
    case '"':
    case "'":
      return readString({ text, at, depth });
    default: {
      const match = matchAt(scalar, text, at);
      return match === undefined ? undefined : { value: JSON.parse(match), at: at + match.length };
    }
  }
}

function readList(
  start: Cursor,
  close: string,
): { readonly values: readonly unknown[]; readonly at: number } | undefined {
  const values: unknown[] = [];
  let cursor = skipWhitespace(start);
  while (cursor.text[cursor.at] !== close) {
    const value = readValue(cursor);
    const next = value === undefined ? undefined : skipSeparator({ ...cursor, at: value.at }, close);
    if (value === undefined || next === undefined) {
      return undefined;
    }
    values.push(value.value);
    cursor = next;
  }
  return { values, at: cursor.at + 1 };
}

function readObject(start: Cursor): ParsedValue | undefined {
  const entries: [string, unknown][] = [];
  let cursor = skipWhitespace(start);
  while (cursor.text[cursor.at] !== '}') {
    const key = readKey(cursor);
    const colon = key === undefined ? undefined : skipWhitespace({ ...cursor, at: key.at });
    const value = colon?.text[colon.at] === ':' ? readValue({ ...colon, at: colon.at + 1 }) : undefined;
    const next = value === undefined ? undefined : skipSeparator({ ...cursor, at: value.at }, '}');
    if (key === undefined || value === undefined || next === undefined) {
      return undefined;
    }
    entries.push([String(key.value), value.value]);
    cursor = next;
  }
  return { value: Object.fromEntries(entries), at: cursor.at + 1 };
}

function readKey(cursor: Cursor): ParsedValue | undefined {
  const bare = matchAt(bareKey, cursor.text, cursor.at);
  return bare === undefined ? readString(cursor) : { value: bare, at: cursor.at + bare.length };
}

function readString({ text, at }: Cursor): ParsedValue | undefined {
  const match = matchAt(quoted, text, at);
  return match === undefined
    ? undefined
    : { value: unescapeString(match.slice(1, -1)), at: at + match.length };
}

const escapes: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' };

export function unescapeString(text: string): string {
  return text.replace(
    /\\(?:u([0-9a-fA-F]{4})|([\s\S]))/g,
    (_, code: string | undefined, character: string) =>
      code === undefined ? (escapes[character] ?? character) : String.fromCharCode(Number.parseInt(code, 16)),
  );
}

/**
 * Skips the comma after an item, or stops at the closing bracket. Returns undefined for any other character.
 */
function skipSeparator(cursor: Cursor, close: string): Cursor | undefined {
  const next = skipWhitespace(cursor);
  if (next.text[next.at] === ',') {
    return skipWhitespace({ ...next, at: next.at + 1 });
  }
  return next.text[next.at] === close ? next : undefined;
}

function skipWhitespace(cursor: Cursor): Cursor {
  return { ...cursor, at: cursor.at + (matchAt(whitespace, cursor.text, cursor.at)?.length ?? 0) };
}

function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}
