/**
 * Reads JSON that is half typed or holds templates: its names and values, each with the names that lead to
 * it.
 */
import type { SchemaField } from '../../schema/schema.ts';
import type { Text } from '../syntax.ts';

export interface JsonWord extends Text {
  readonly isName: boolean;
  /** The names above it; arrays do not count. That of a value ends with its own name. */
  readonly path: readonly string[];
  /** Where the object or array around it opens. */
  readonly parent: number;
}

const tokens = /\{\{[^\s"{}][^\r\n]{0,500}?\}\}|"(?:[^"\\\r\n]|\\.)*"?|[{}[\]:,]|[^\s"{}[\]:,]+/g;
/** Bounds for values of megabytes. */
const longest = 500_000;
const deepest = 50;

/** An object or array is a value, too, whose text is its bracket. */
export function jsonWords(json: string): readonly JsonWord[] {
  const words: JsonWord[] = [];
  const open: { readonly start: number; readonly path: readonly string[] }[] = [];
  let name = '';
  let last = '';
  for (const { index: start, 0: text } of json.slice(0, longest).matchAll(tokens)) {
    if (text === '}' || text === ']') open.pop();
    else if (text !== ':' && text !== ',') {
      const { start: parent = -1, path: above = [] } = open.at(-1) ?? {};
      const isName = json[parent] === '{' && last !== ':';
      const path = last === ':' ? [...above, name] : above;
      words.push({ text, start, end: start + text.length, isName, path, parent });
      if (isName) name = unquoted(text);
      if ((text === '{' || text === '[') && open.push({ start, path }) > deepest) break;
    }
    last = text;
  }
  return words;
}

/**
 * The fields that these texts have at a path. Their first value stands for the type, and their strings for
 * symbols.
 */
export function fieldsSeen(texts: readonly string[], at: readonly string[]): readonly SchemaField[] {
  const values = texts
    .flatMap(jsonWords)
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
    if (text.startsWith('"') && !text.includes('{{')) field.symbols.push(unquoted(text));
    fields.set(name, field);
  }
  return [...fields.values()];
}

export function unquoted(text: string): string {
  try {
    return String(JSON.parse(text));
  } catch {
    return text.replaceAll('"', '');
  }
}
