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

export interface SuspectedTypo {
  readonly name: string;
  readonly similarName: string;
  /** False if either name may have the typo. */
  readonly isProbable: boolean;
  /** True if either name violates the convention. */
  readonly hasViolation: boolean;
}

interface SuggestedRenames {
  /** Retry and dead-letter topics are omitted, because the plan renames them with their topic. */
  readonly renames: Renames;
  /** The names without a suggestion that is complete and unused. */
  readonly unresolved: readonly string[];
  /** Neither name of a pair is renamed, because that would keep the typo and hide its finding. */
  readonly typos: readonly SuspectedTypo[];
  /** The finding of each name that is renamed although it looks like a typo. */
  readonly renamedTypos: ReadonlyMap<string, NamingFinding>;
}

/** @param selectedName a name that the user has selected. A similar name does not prevent its rename. */
export function suggestRenames(occurrences: readonly CheckedName[], selectedName?: string): SuggestedRenames {
  const inCode = occurrences.filter(({ mention }) => !mention);
  const usedNames = new Set(inCode.map(({ name }) => name));
  const derived = findDerivedTopics(usedNames, new Set());
  const renames = new Map<string, string>();
  const renamedTypos = new Map<string, NamingFinding>();
  const violating = new Set<string>();
  const typos = findTypos(inCode.filter(({ name }) => !derived.has(name)))
    // A typo in the documentation loses no messages.
    .filter(({ similarName, isProbable }) => isProbable || usedNames.has(similarName));
  const skippedNames = new Set(typos.flatMap(({ name, similarName }) => [name, similarName]));
  for (const { name, verdict, findings } of inCode) {
    // Conforming and ignored names can have findings too, such as a topic that is never read.
    if (!isViolation(verdict) || (skippedNames.has(name) && name !== selectedName)) continue;
    const violations = findings.filter(({ level }) => level === 'convention' || level === 'illegal');
    if (violations.length === 0 || derived.has(name) || renames.has(name)) continue;
    violating.add(name);
    const [newName] = violations.flatMap(({ suggestion }) => suggestion ?? []);
    if (newName === undefined || !isCompleteSuggestion(newName) || usedNames.has(newName)) continue;
    renames.set(name, newName);
    usedNames.add(newName);
    const typo = findings.find(({ misspelling }) => misspelling !== undefined);
    if (typo !== undefined) renamedTypos.set(name, typo);
  }
  return {
    renames,
    unresolved: [...violating].filter((name) => !renames.has(name)),
    typos,
    renamedTypos,
  };
}

function findTypos(occurrences: readonly CheckedName[]): readonly SuspectedTypo[] {
  const violating = new Set(
    occurrences.filter(({ verdict }) => isViolation(verdict)).map(({ name }) => name),
  );
  const typos = new Map<string, SuspectedTypo>();
  for (const { name, findings } of occurrences) {
    const { existingName: similarName, misspelling } = findings.find((finding) => finding.misspelling) ?? {};
    if (similarName === undefined || misspelling === 'unlikely') continue;
    const isPairListed = typos.get(similarName)?.similarName === name;
    if (isPairListed) continue;
    const hasViolation = violating.has(name) || violating.has(similarName);
    typos.set(name, { name, similarName, isProbable: misspelling === 'probable', hasViolation });
  }
  return [...typos.values()];
}

function isViolation(verdict: NameVerdict): boolean {
  return verdict !== 'conforming' && verdict !== 'ignored';
}
