/**
 * Reads JSON that is half typed or holds templates: its names and values, each with the names that lead to
 * it.
 */
import type { SchemaField } from '../../schema/schema.ts';
import type { TextSpan } from '../syntax.ts';

export interface JsonToken extends TextSpan {
  readonly isName: boolean;
  /** The names above it; arrays do not count. That of a value ends with its own name. */
  readonly path: readonly string[];
  /** Where the object or array around it opens. */
  readonly parent: number;
}

const tokenPattern = /\{\{[^\s"{}][^\r\n]{0,500}?\}\}|"(?:[^"\\\r\n]|\\.)*"?|[{}[\]:,]|[^\s"{}[\]:,]+/g;
/** Bounds for values of megabytes. */
const maxLength = 500_000;
const maxDepth = 50;

/** An object or array is a value, too, whose text is its bracket. */
export function tokenizeJson(json: string): readonly JsonToken[] {
  const result: JsonToken[] = [];
  const open: { readonly start: number; readonly path: readonly string[] }[] = [];
  let name = '';
  let last = '';
  for (const { index: start, 0: text } of json.slice(0, maxLength).matchAll(tokenPattern)) {
    if (text === '}' || text === ']') open.pop();
    else if (text !== ':' && text !== ',') {
      const { start: parent = -1, path: parentPath = [] } = open.at(-1) ?? {};
      const isName = json[parent] === '{' && last !== ':';
      const path = last === ':' ? [...parentPath, name] : parentPath;
      result.push({ text, start, end: start + text.length, isName, path, parent });
      if (isName) name = unquote(text);
      if ((text === '{' || text === '[') && open.push({ start, path }) > maxDepth) break;
    }
    last = text;
  }
  return result;
}

/**
 * The fields that these texts have at a path. Their first value stands for the type, and their strings for
 * symbols.
 */
export function inferFields(texts: readonly string[], at: readonly string[]): readonly SchemaField[] {
  const values = texts
    .flatMap(tokenizeJson)
    .filter(
      ({ isName, path }) =>
        !isName && path.length === at.length + 1 && at.every((name, index) => name === path[index]),
    );
  const fields = new Map<string, SchemaField & { readonly symbols: string[] }>();
  for (const { path, text } of values) {
    const name = path.at(-1) ?? '';
    const field = fields.get(name) ?? {
      name,
      type: text === '{' ? '{…}' : text === '[' ? '[…]' : text,
      symbols: [],
    };
    if (text.startsWith('"') && !text.includes('{{')) field.symbols.push(unquote(text));
    fields.set(name, field);
  }
  return [...fields.values()];
}

export function unquote(text: string): string {
  try {
    return String(JSON.parse(text));
  } catch {
    return text.replaceAll('"', '');
  }
}
