/**
 * A tolerant tokenizer for JSON that is incomplete or contains templates. It returns the names and values
 * with their paths.
 */
import type { SchemaField } from '../../schema/schema.ts';
import type { TextSpan } from '../syntax.ts';

export interface JsonToken extends TextSpan {
  readonly isName: boolean;
  /**
   * The names of the enclosing fields, without array indexes. The path of a value ends with its own field
   * name.
   */
  readonly path: readonly string[];
  /** The start offset of the enclosing object or array. */
  readonly parent: number;
}

const tokenPattern = /\{\{[^\s"{}][^\r\n]{0,500}?\}\}|"(?:[^"\\\r\n]|\\.)*"?|[{}[\]:,]|[^\s"{}[\]:,]+/g;
/** Limits that keep multi-megabyte values fast. */
const maxLength = 500_000;
const maxDepth = 50;

/** Tokenizes JSON. An object or array yields a value token whose text is the opening bracket. */
export function tokenizeJson(json: string): readonly JsonToken[] {
  const result: JsonToken[] = [];
  const openBrackets: { readonly start: number; readonly path: readonly string[] }[] = [];
  let name = '';
  let previousToken = '';
  for (const { index: start, 0: text } of json.slice(0, maxLength).matchAll(tokenPattern)) {
    if (text === '}' || text === ']') openBrackets.pop();
    else if (text !== ':' && text !== ',') {
      const { start: parent = -1, path: parentPath = [] } = openBrackets.at(-1) ?? {};
      const isName = json[parent] === '{' && previousToken !== ':';
      const path = previousToken === ':' ? [...parentPath, name] : parentPath;
      result.push({ text, start, end: start + text.length, isName, path, parent });
      if (isName) name = unquote(text);
      if ((text === '{' || text === '[') && openBrackets.push({ start, path }) > maxDepth) break;
    }
    previousToken = text;
  }
  return result;
}

/**
 * Infers the fields at a path from sample messages. Samples have no type information, so `type` holds the
 * first value seen for the field. `symbols` holds its string values, except those with a template.
 */
export function inferFields(texts: readonly string[], parentPath: readonly string[]): readonly SchemaField[] {
  const values = texts
    .flatMap(tokenizeJson)
    .filter(
      ({ isName, path }) =>
        !isName &&
        path.length === parentPath.length + 1 &&
        parentPath.every((name, index) => name === path[index]),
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
