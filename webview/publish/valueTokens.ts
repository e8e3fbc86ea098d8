/**
 * Splits a value into tokens for highlighting. JSON syntax is highlighted in JSON values, and templates are
 * highlighted in all values. The tokens are drawn over the text, so together they must equal the original
 * text exactly, including whitespace.
 */
import type { Token } from '../token.ts';
import { literalPattern, templatePattern } from './templates.ts';

export interface ValueToken {
  readonly kind: Token['kind'] | 'template';
  readonly text: string;
}

/** Longer texts are not highlighted, because every keystroke tokenizes them again. */
const maxHighlightedLength = 32 * 1024;

/** A string ends at its closing quote or at the end of the line. Quotes inside a template do not end it. */
const jsonToken = new RegExp(
  String.raw`(${templatePattern})|("(?:${literalPattern}|${templatePattern}|\\.|[^"\\\n])*"?)|(-?\d[\d.eE+-]*)|([A-Za-z_$]+)`,
  'g',
);
const templates = new RegExp(`(${literalPattern})|${templatePattern}`, 'g');
const keywords: ReadonlySet<string> = new Set(['true', 'false', 'null']);

/** Returns the tokens, or undefined if the text is too long to highlight. */
export function tokenizeValue(text: string): readonly ValueToken[] | undefined {
  if (text.length > maxHighlightedLength) return undefined;
  const isJson = /^\s*[[{"]/.test(text) && !/^\s*\{\{/.test(text);
  return isJson ? tokenizeJson(text) : tokenizeTemplates(text, 'plain');
}

function tokenizeJson(text: string): readonly ValueToken[] {
  const tokens: ValueToken[] = [];
  let end = 0;
  for (const match of text.matchAll(jsonToken)) {
    const [matched, template, quoted, digits] = match;
    if (match.index > end) tokens.push({ kind: 'plain', text: text.slice(end, match.index) });
    end = match.index + matched.length;
    if (template !== undefined) tokens.push({ kind: 'template', text: matched });
    else if (quoted !== undefined)
      tokens.push(...tokenizeTemplates(matched, isKey(text, end) ? 'key' : 'string'));
    else if (digits !== undefined) tokens.push({ kind: 'number', text: matched });
    else tokens.push({ kind: keywords.has(matched) ? 'word' : 'plain', text: matched });
  }
  if (end < text.length) tokens.push({ kind: 'plain', text: text.slice(end) });
  return tokens;
}

/** Returns true if the string that ends at `end` is followed by a colon. */
function isKey(text: string, end: number): boolean {
  const colon = /\s*:/y;
  colon.lastIndex = end;
  return colon.test(text);
}

function tokenizeTemplates(text: string, kind: ValueToken['kind']): readonly ValueToken[] {
  const tokens: ValueToken[] = [];
  let end = 0;
  for (const match of text.matchAll(templates)) {
    if (match.index > end) tokens.push({ kind, text: text.slice(end, match.index) });
    tokens.push({ kind: match[1] === undefined ? 'template' : kind, text: match[0] });
    end = match.index + match[0].length;
  }
  if (end < text.length) tokens.push({ kind, text: text.slice(end) });
  return tokens;
}
