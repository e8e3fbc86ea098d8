/** Indents a JSON value. Only white space changes, so numbers, escapes and templates stay exact. */
import type { PlaceEdit } from '../../src/formats/messages/ids/places.ts';
import { maxEditableLength } from './largeValue.ts';
import { maskTemplates } from './templates.ts';
import { classifyValue } from './valueHint.ts';

const jsonTokens = /"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:]+/g;

/** Returns no edits if the value is not JSON, is already formatted, or would become too long to edit. */
export function listFormatEdits(value: string): readonly PlaceEdit[] {
  if (classifyValue(value).kind !== 'json') return [];
  const edits: PlaceEdit[] = [];
  let formattedLength = 0;
  let depth = 0;
  let previous = '';
  let from = 0;
  for (const { 0: token, index: to } of maskTemplates(value).matchAll(jsonTokens)) {
    if (isClosing(token)) depth--;
    const insert = getSeparator(previous, token, depth);
    if (value.slice(from, to).replace('\r\n', '\n') !== insert) edits.push({ from, to, insert });
    // The editor can write each line ending as CRLF.
    formattedLength += insert.replace('\n', '\r\n').length + token.length;
    if (formattedLength > maxEditableLength) return [];
    if (isOpening(token)) depth++;
    previous = token;
    from = to + token.length;
  }
  return edits;
}

function getSeparator(previous: string, token: string, depth: number): string {
  if (isOpening(previous) && isClosing(token)) return '';
  if (isOpening(previous) || isClosing(token) || previous === ',') return `\n${'  '.repeat(depth)}`;
  return previous === ':' ? ' ' : '';
}

function isOpening(token: string): boolean {
  return token === '{' || token === '[';
}

function isClosing(token: string): boolean {
  return token === '}' || token === ']';
}
