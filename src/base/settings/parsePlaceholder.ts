/** Parses Spring's `${key:default}`. The callers decide where values come from, and how to treat secrets. */

export interface Placeholder {
  /** The text between the braces. */
  readonly content: string;
  /** The key and the default are not trimmed, and may contain further placeholders. */
  readonly key: string;
  readonly fallback: string | undefined;
  /** The index after the closing brace. */
  readonly end: number;
}

/** Returns undefined if no placeholder begins at `start`, or if it is not closed. */
export function parsePlaceholder(text: string, start = 0): Placeholder | undefined {
  if (!text.startsWith('${', start)) return undefined;
  const closingBrace = findOutsideBraces(text, '}', start + 2);
  if (closingBrace === undefined) return undefined;
  const content = text.slice(start + 2, closingBrace);
  const colon = findOutsideBraces(content, ':', 0);
  const fallback = colon === undefined ? undefined : content.slice(colon + 1);
  return { content, key: content.slice(0, colon), fallback, end: closingBrace + 1 };
}

function findOutsideBraces(text: string, character: string, start: number): number | undefined {
  let depth = 0;
  for (let index = start; index < text.length; index++) {
    if (depth === 0 && text[index] === character) return index;
    if (text[index] === '{') depth++;
    if (text[index] === '}') depth--;
  }
  return undefined;
}
