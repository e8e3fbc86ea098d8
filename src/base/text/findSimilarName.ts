/** Finds the known name that a misspelled name is closest to, for "Did you mean" suggestions. */
import { isWithinEdits } from './isWithinEdits.ts';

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
  if (!isWithinEdits(typed, name, 1)) return false;
  const sortLetters = (text: string): string => [...text].sort().join('');
  return name.length > 4 || sortLetters(typed) === sortLetters(name);
}
