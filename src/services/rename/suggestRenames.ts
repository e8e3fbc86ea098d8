/** Selects the new name of every topic that violates the convention. */
import { isCompleteSuggestion, type NameVerdict } from '../../formats/naming/check.ts';
import type { NamingFinding } from '../../formats/naming/convention.ts';
import { findDerivedTopics } from '../../formats/naming/derivedTopics.ts';
import type { Renames } from './renamePlan.ts';

interface CheckedName {
  readonly name: string;
  /** True if the name appears in documentation. */
  readonly mention: boolean;
  readonly verdict: NameVerdict;
  readonly findings: readonly NamingFinding[];
}

interface SuggestedRenames {
  /** Retry and dead-letter topics are omitted, because the plan renames them with their topic. */
  readonly renames: Renames;
  /** The names without a suggestion that is complete and unused. */
  readonly unresolved: readonly string[];
}

export function suggestRenames(occurrences: readonly CheckedName[]): SuggestedRenames {
  const inCode = occurrences.filter(({ mention }) => !mention);
  const usedNames = new Set(inCode.map(({ name }) => name));
  const derived = findDerivedTopics(usedNames, new Set());
  const renames = new Map<string, string>();
  const violating = new Set<string>();
  for (const { name, verdict, findings } of inCode) {
    // These names can have findings too, such as a topic that is never read.
    if (verdict === 'conforming' || verdict === 'ignored') continue;
    const violations = findings.filter(({ level }) => level === 'convention' || level === 'illegal');
    if (violations.length === 0 || derived.has(name) || renames.has(name)) continue;
    violating.add(name);
    const [newName] = violations.flatMap(({ suggestion }) => suggestion ?? []);
    if (newName === undefined || !isCompleteSuggestion(newName) || usedNames.has(newName)) continue;
    renames.set(name, newName);
    usedNames.add(newName);
  }
  return { renames, unresolved: [...violating].filter((name) => !renames.has(name)) };
}
