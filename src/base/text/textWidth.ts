/**
 * Measures, truncates and pads text for a terminal, where a Hangul syllable takes two columns and a combining
 * accent takes none. Pure.
 */
import stringWidth from 'string-width';

/**
 * Characters that move the cursor, change colors or change the text direction. If a message contains them,
 * they must not be printed to a terminal.
 */
const unprintable = /[\p{Cc}\p{Zl}\p{Zp}\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;
const printableAscii = /^[\x20-\x7e]*$/;
let segmenter: Intl.Segmenter | undefined;

const escapes: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Replaces line breaks and other unprintable characters with JSON escapes. */
export function escapeUnprintable(text: string): string {
  return text.replace(
    unprintable,
    (char) => escapes[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

export function displayWidth(text: string): number {
  // Most commands print only ASCII, and loading the library takes about 20 ms.
  return printableAscii.test(text) ? text.length : stringWidth(text);
}

/** Truncates the text to at most `columns` columns, including the ellipsis. It never splits a character. */
export function truncateToWidth(text: string, columns: number): string {
  if (columns < 1) return '';
  if (printableAscii.test(text)) return text.length <= columns ? text : `${text.slice(0, columns - 1)}…`;
  segmenter ??= new Intl.Segmenter();
  let width = 0;
  let prefixLength = 0;
  for (const { segment } of segmenter.segment(text)) {
    width += displayWidth(segment);
    if (width > columns) return `${text.slice(0, prefixLength)}…`;
    if (width < columns) prefixLength += segment.length;
  }
  return text;
}

export function padToWidth(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - displayWidth(text)));
}
