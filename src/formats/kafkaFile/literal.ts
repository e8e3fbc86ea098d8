/**
 * Escapes template syntax with literals: the literal `{{'{{name}}'}}` renders as `{{name}}`. Escaping is
 * needed when an existing message is published again. The braces to escape are written between the quotes.
 * The quoted text never contains `'}}`, because that ends the literal.
 */
import type { Span } from './syntax.ts';

/** The maximum length of one literal. Longer text is escaped in pieces. */
const maxLiteralLength = 300;

/**
 * Matches a call without its opening braces, such as `string.uuid}}`. The pattern matches `}}` first and then
 * checks the name with a lookbehind. This order is fast for nested JSON.
 */
export const callWithoutOpeningBraces =
  /\}\}(?<=(?<![\w.$-])([a-z]\w{0,99}\.[a-z]\w{0,99}(?:\([^{}]{0,500}\))?|\$timestamp|\$date\.(?:now|iso|unix))\}\})/g;

/** Matches a whole call if possible, or else only its braces. */
const braces = new RegExp(
  String.raw`\{\{(?:(?:[^{}'\r\n]|'(?!\}\})){0,200}\}\})?|${callWithoutOpeningBraces.source}`,
  'g',
);

/** Returns a template that renders as exactly `text`. */
export function escapeTemplate(text: string): string {
  return text.replace(braces, "{{'$&'}}");
}

/** Returns the literal that starts at the `{{` at offset `open`, if there is one. */
export function literalAt(text: string, open: number): (Span & { readonly text: string }) | undefined {
  const contentStart = open + 3;
  if (!/^\{\{'(?:\{\{|\}\})/.test(text.slice(open, contentStart + 2))) return undefined;
  const length = text.slice(contentStart + 2, contentStart + maxLiteralLength).indexOf("'}}");
  if (length === -1) return undefined;
  const close = contentStart + 2 + length;
  return { text: text.slice(contentStart, close), start: open, end: close + 3 };
}
