/** The edit distance of two names, for the detection of typing errors. */

/**
 * Returns true if at most `maxEdits` edits turn `a` into `b`. An edit adds, removes or replaces a character,
 * or swaps two adjacent ones. The time is linear in the length, and grows fourfold with each allowed edit.
 */
export function isWithinEdits(a: string, b: string, maxEdits: number): boolean {
  if (a === b) return true;
  if (maxEdits < 1 || Math.abs(a.length - b.length) > maxEdits) return false;
  let at = 0;
  while (a[at] === b[at]) at += 1;
  const matchesAfter = (skippedInA: number, skippedInB: number): boolean =>
    isWithinEdits(a.slice(at + skippedInA), b.slice(at + skippedInB), maxEdits - 1);
  const isSwapped = a[at] === b[at + 1] && a[at + 1] === b[at];
  return matchesAfter(1, 1) || matchesAfter(1, 0) || matchesAfter(0, 1) || (isSwapped && matchesAfter(2, 2));
}
