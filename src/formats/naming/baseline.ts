/**
 * Updates the baseline in `.eddy/naming.json`: the existing names that are exempt from the convention. The
 * editor and the command line both use it. It does not read or write files.
 */
import type { NameVerdict } from './check.ts';
import { removeFromConfigList } from './configList.ts';
import { addToBaseline } from './teamConfig.ts';

/** The names that a scan found. */
interface ScannedNames<Name = { readonly name: string }> {
  readonly names: readonly Name[];
  /** True if the scan analyzed the whole project. Otherwise, a missing name may still be in use. */
  readonly isComplete: boolean;
}

export interface BaselineUpdate {
  /** The new text of the file. */
  readonly text: string;
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

/** Returns true if a skipped file belongs to the project, but its analysis failed or did not finish. */
export function mayHideNames({ reason }: { readonly reason: string }): boolean {
  return reason === 'failed' || reason === 'incomplete' || reason === 'unreadable';
}

/** Returns the baseline entries that no file contains, in alphabetical order. */
export function findUnusedEntries(baseline: ReadonlySet<string>, scan: ScannedNames): readonly string[] {
  if (!scan.isComplete) return [];
  const usedNames = new Set(scan.names.map(({ name }) => name));
  return [...baseline].filter((name) => !usedNames.has(name)).sort();
}

/**
 * Adds the names that violate the convention, and removes the unused entries. Invalid names and collisions
 * are not added, because a baseline does not exempt them.
 */
export function updateBaseline(
  text: string,
  baseline: ReadonlySet<string>,
  scan: ScannedNames<{ readonly name: string; readonly verdict: NameVerdict }>,
): BaselineUpdate {
  const violations = scan.names.filter(
    ({ name, verdict }) => verdict === 'convention' && !baseline.has(name),
  );
  const added = [...new Set(violations.map(({ name }) => name))].sort();
  const removed = findUnusedEntries(baseline, scan);
  return { text: removeFromConfigList(addToBaseline(text, added), 'baseline', removed), added, removed };
}
