/** Selects the one new name that addresses the most important cause among the findings of a name. */
import { isCompleteSuggestion } from './check.ts';
import type { NamingFinding } from './convention.ts';
import { getIntendedName } from './misspellings.ts';

export interface NameFix {
  readonly newName: string;
  /** True if the new name is already in use, so that the two topics become one. */
  readonly isExisting: boolean;
  /** True if the fix is complete and probably correct. A merge still needs a confirmation. */
  readonly isPreferred: boolean;
}

/** Two names for one topic lose messages, so they come before the convention. */
export function selectFix(findings: readonly NamingFinding[]): NameFix | undefined {
  const intended = getIntendedName(findings);
  if (intended !== undefined) return { newName: intended, isExisting: true, isPreferred: true };
  const [otherName] = findings.flatMap((finding) => getOtherNameOfTopic(finding) ?? []);
  const [suggestion] = findings.flatMap((finding) => finding.suggestion ?? []);
  if (otherName === undefined && suggestion !== undefined && isCompleteSuggestion(suggestion))
    return { newName: suggestion, isExisting: false, isPreferred: true };
  const existingName = otherName ?? findings.flatMap((finding) => finding.existingName ?? [])[0];
  if (existingName !== undefined) return { newName: existingName, isExisting: true, isPreferred: false };
  if (suggestion === undefined) return undefined;
  return { newName: suggestion, isExisting: false, isPreferred: false };
}

function getOtherNameOfTopic({
  code,
  misspelling,
  existingName,
  counterpart,
}: NamingFinding): string | undefined {
  return misspelling !== undefined || code === 'other-default' ? existingName : counterpart?.name;
}
