/**
 * Measures, truncates and pads text for a terminal, where a Hangul syllable takes two columns and a combining
 * accent takes none. Pure.
 */

/**
 * Characters that move the cursor, change colors or change the text direction. If a message contains them,
 * they must not be printed to a terminal.
 */
const unprintable = /[\p{Cc}\p{Zl}\p{Zp}\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;
const printableAscii = /^[\x20-\x7e]*$/;
const wide =
  /[\u1100-\u115f\u2e80-\u303e\u3041-\ua4cf\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}]|\p{Emoji_Presentation}/u;
const zeroWidth = /[\p{Mn}\p{Me}\p{Cf}]/u;

const escapes: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Replaces line breaks and other unprintable characters with JSON escapes. */
export function escapeUnprintable(text: string): string {
  return text.replace(
    unprintable,
    (char) => escapes[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

export function displayWidth(text: string): number {
  if (printableAscii.test(text)) return text.length;
  let width = 0;
  for (const char of text) width += charWidth(char);
  return width;
}

/** Truncates the text to at most `columns` columns, including the ellipsis. */
export function truncateToWidth(text: string, columns: number): string {
  if (text.length <= columns && displayWidth(text) <= columns) return text;
  let width = 0;
  let prefix = '';
  for (const char of text) {
    width += charWidth(char);
    if (width > columns - 1) break;
    prefix += char;
  }
  return columns < 1 ? '' : `${prefix}…`;
}

export function padToWidth(text: string, columns: number): string {
  return text + ' '.repeat(Math.max(0, columns - displayWidth(text)));
}

function charWidth(char: string): number {
  return wide.test(char) ? 2 : zeroWidth.test(char) ? 0 : 1;
}
