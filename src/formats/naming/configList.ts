/**
 * Inserts strings into a list in `.eddy/naming.json` in alphabetical order, and removes them. Other text and
 * comments stay in place. The JSON library's `modify` would move comments to a neighboring element.
 */

import {
  applyEdits,
  createScanner,
  type Edit,
  findNodeAtLocation,
  modify,
  type Node,
  parseTree,
} from 'jsonc-parser';
import { addTo } from '../../base/collections/multimap.ts';

/** Returns the file text with the missing strings added to the list at `key`. */
export function addToConfigList(text: string, key: string, newItems: readonly string[]): string {
  const list = findConfigList(text, key);
  const elements = list?.children ?? [];
  const missingItems = [...new Set(newItems)]
    .filter((item) => !elements.some(({ value }) => value === item))
    .sort();
  if (list !== undefined && missingItems.length === 0) return text;
  if (
    list !== undefined &&
    elements.length === 0 &&
    text.slice(list.offset, list.offset + list.length).includes('/')
  ) {
    // The list contains only comments, which `modify` would delete.
    const content = missingItems.map((item) => JSON.stringify(item)).join(', ');
    return applyEdits(text, [{ offset: list.offset + 1, length: 0, content }]);
  }
  if (list === undefined || elements.length === 0) {
    const formattingOptions = { insertSpaces: true, tabSize: 2, eol: detectEol(text) };
    return applyEdits(text, modify(text, [key], missingItems, { formattingOptions }));
  }
  const itemsByNextElement = new Map<Node | undefined, string[]>();
  for (const item of missingItems) {
    const next = elements.find(({ value }) => value > item);
    addTo(itemsByNextElement, next, item);
  }
  const edits = [...itemsByNextElement].flatMap(([next, texts]) =>
    next === undefined ? appendEdits(text, list, texts) : [insertBefore(text, list, next, texts)],
  );
  return applyEdits(text, edits);
}

/** Returns the file text without the strings in the list at `key`. */
export function removeFromConfigList(text: string, key: string, items: readonly string[]): string {
  const removedItems = new Set(items);
  const elements = findConfigList(text, key)?.children ?? [];
  const lastRetained = elements.findLast(({ value }) => !removedItems.has(value));
  const last = elements.at(-1);
  const hasTrailingComma = last !== undefined && findCommaAfter(text, last) !== undefined;
  // JSON text cannot contain NUL, so it marks the deleted characters until their whitespace is removed too.
  const edits = elements.flatMap((element): Edit[] => {
    const comma = findCommaAfter(text, element);
    const isRemoved = removedItems.has(element.value);
    const elementEdits = isRemoved ? [{ offset: element.offset, length: element.length, content: '\0' }] : [];
    const losesComma = isRemoved || (element === lastRetained && !hasTrailingComma);
    if (comma === undefined || !losesComma) return elementEdits;
    return [...elementEdits, { offset: comma, length: 1, content: isRemoved ? '\0' : '' }];
  });
  return applyEdits(text, edits)
    .replaceAll(/^[ \t]*\0[ \t\0]*\r?\n/gm, '')
    .replaceAll(/ ?\0[ \0]*(?=\])/g, '')
    .replaceAll(/\0[ \0]*/g, '');
}

export function findConfigList(text: string, key: string): Node | undefined {
  const root = parseTree(text, [], { allowTrailingComma: true });
  return root === undefined ? undefined : findNodeAtLocation(root, [key]);
}

/** Returns the offset of the comma that follows an element. Comments may come between them. */
function findCommaAfter(text: string, element: Node): number | undefined {
  const scanner = createScanner(text, true);
  scanner.setPosition(element.offset + element.length);
  scanner.scan();
  const offset = scanner.getTokenOffset();
  return text[offset] === ',' ? offset : undefined;
}

function insertBefore(text: string, list: Node, next: Node, newItems: readonly string[]): Edit {
  const separator = elementSeparator(text, list);
  const content = newItems.map((item) => `${JSON.stringify(item)},${separator}`).join('');
  return { offset: next.offset, length: 0, content };
}

/** Appends after the last element and its comments. The element may already have a trailing comma. */
function appendEdits(text: string, list: Node, newItems: readonly string[]): readonly Edit[] {
  const last = list.children?.at(-1);
  if (last === undefined) return [];
  const from = last.offset + last.length;
  const rest = text.slice(from, list.offset + list.length - 1);
  const separator = elementSeparator(text, list);
  const content = newItems.map((item) => `${separator}${JSON.stringify(item)}`).join(',');
  const hasComma = rest.replaceAll(/\/\/.*|\/\*[\s\S]*?\*\//g, '').includes(',');
  return [
    ...(hasComma ? [] : [{ offset: from, length: 0, content: ',' }]),
    { offset: from + rest.trimEnd().length, length: 0, content },
  ];
}

/** Returns a newline with the indentation of the first element, or a space for a single-line list. */
function elementSeparator(text: string, list: Node): string {
  const first = list.children?.[0];
  const listText = first === undefined ? '' : text.slice(list.offset, list.offset + list.length);
  if (first === undefined || !listText.includes('\n')) return ' ';
  const line = text.slice(text.lastIndexOf('\n', first.offset) + 1, first.offset);
  return detectEol(text) + (/^\s*$/.test(line) ? line : '    ');
}

function detectEol(text: string): '\n' | '\r\n' {
  return text.includes('\r\n') ? '\r\n' : '\n';
}
