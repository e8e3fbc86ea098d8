/**
 * Recognizes common typing variations: full-width letters, Unicode spaces and quotes, and "=" instead of
 * ":". The callers decide whether to report them.
 */

/** Replaces lookalike characters with their ASCII equivalents. Offsets do not change. */
export function normalizeLookalikes(text: string): string {
  return text.replace(
    /[\u00a0\u200b-\u200d\u2013\u2014\u2018-\u201f\u2060\u2236\u3000\ufe55\ufeff-\uff5e]/g,
    (character) => {
      if (character >= '\uff01') return String.fromCharCode(character.charCodeAt(0) - 0xfee0);
      if (/[\u2013\u2014]/.test(character)) return '-';
      if (/[\u2018-\u201b]/.test(character)) return "'";
      if (/[\u201c-\u201f]/.test(character)) return '"';
      return /[\u2236\ufe55]/.test(character) ? ':' : ' ';
    },
  );
}

/** A line that looks like `name: value`. */
export interface NamedLine {
  readonly name: string;
  readonly value: string;
  /** The offset after the separator. */
  readonly end: number;
}

const namedLine = /^\s*["'`]?([a-z][a-z0-9]*(?:[ _-][a-z]+)?)["'`]?\s*[:=]/i;

export function readNamedLine(line: string): NamedLine | undefined {
  const match = namedLine.exec(normalizeLookalikes(line.slice(0, 100)));
  const [matched, name] = match ?? [];
  if (matched === undefined || name === undefined) return undefined;
  return { name, value: line.slice(matched.length).trim(), end: matched.length };
}
