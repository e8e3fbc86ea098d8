/**
 * Recognizes common typing variations: full-width letters, Unicode spaces and quotes, wrong case, "=" instead
 * of ":", and typos. The callers decide whether to report them.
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

/**
 * Finds the name that the user probably intended. `isCertain` is true if only the case or the separators
 * differ.
 */
export function findSimilarName<Name extends string>(
  input: string,
  names: readonly Name[],
): { readonly name: Name; readonly isCertain: boolean } | undefined {
  const normalize = (text: string): string => text.toLowerCase().replace(/[ _-]/g, '');
  const typed = normalize(input);
  const exactMatch = names.find((name) => normalize(name) === typed);
  if (exactMatch !== undefined) return { name: exactMatch, isCertain: true };
  const typoMatch = names.find((name) => isTypo(typed, normalize(name)));
  return typoMatch === undefined ? undefined : { name: typoMatch, isCertain: false };
}

/**
 * Returns true if one letter was added, removed or replaced, or if two adjacent letters were swapped. For
 * short names, only a swap counts as a typo, because the other edits often produce a different real word.
 */
function isTypo(typed: string, name: string): boolean {
  let at = 0;
  while (at < name.length && typed[at] === name[at]) at += 1;
  const [rest, expected] = [typed.slice(at), name.slice(at)];
  const isSwapped =
    rest[0] === expected[1] &&
    rest[1] === expected[0] &&
    rest.length > 1 &&
    rest.slice(2) === expected.slice(2);
  const isOneEditAway =
    rest.slice(1) === expected.slice(1) || rest.slice(1) === expected || rest === expected.slice(1);
  return isSwapped || (isOneEditAway && name.length > 4);
}
