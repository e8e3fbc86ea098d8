/**
 * Text that is no template, whatever stands in it: `{{'{{name}}'}}` is `{{name}}`. A message that is sent
 * again is written so. Between the quotes stand braces and what belongs to them, never `'}}`.
 */
import type { Span } from './syntax.ts';

/** The longest there is: what is longer is written in pieces. */
const maxLiteralLength = 300;

/**
 * `string.uuid}}` without its opening. Finds the braces first and then looks back, so that the many of nested
 * JSON cost nothing.
 */
export const unopenedCall =
  /\}\}(?<=(?<![\w.$-])([a-z]\w{0,99}\.[a-z]\w{0,99}(?:\([^{}]{0,500}\))?|\$timestamp|\$date\.(?:now|iso|unix))\}\})/g;

/** Whole calls where they can be, else the braces alone. */
const braces = new RegExp(
  String.raw`\{\{(?:(?:[^{}'\r\n]|'(?!\}\})){0,200}\}\})?|${unopenedCall.source}`,
  'g',
);

/** The text as a template that gives it back. */
export function escapeTemplate(text: string): string {
  return text.replace(braces, "{{'$&'}}");
}

/** The literal that begins at these `{{`; undefined when none does. */
export function literalAt(text: string, open: number): (Span & { readonly text: string }) | undefined {
  const inside = open + 3;
  if (!/^\{\{'(?:\{\{|\}\})/.test(text.slice(open, inside + 2))) return undefined;
  const length = text.slice(inside + 2, inside + maxLiteralLength).indexOf("'}}");
  if (length === -1) return undefined;
  const close = inside + 2 + length;
  return { text: text.slice(inside, close), start: open, end: close + 3 };
}
