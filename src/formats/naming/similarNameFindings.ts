/** Reports the names in use that resemble a topic name: other spellings and other versions. */
import type { NameContext, NamingFinding } from './convention.ts';
import { isMisspellingOf, mayBeTypoOf, rateMisspelling } from './misspellings.ts';
import { type Sentence, sentence } from './sentence.ts';
import { findNearDuplicates, findOtherVersion } from './similarNames.ts';
import { differByTypo, normalizeSpelling } from './typos.ts';
import { createNote } from './usage.ts';

/** @param suggestion the name in the format of the convention */
export function similarNameFindings(
  name: string,
  suggestion: string,
  context: NameContext,
): readonly NamingFinding[] {
  const findings = spellingFindings(name, suggestion, context);
  const otherVersion = context.existing && findOtherVersion(name, context.existing);
  if (otherVersion === undefined) return findings;
  const text = sentence('Another version of "{1}" is also in use: "{0}".', otherVersion, name);
  return [...findings, createNote(name, 'several-versions', text)];
}

function spellingFindings(name: string, suggestion: string, context: NameContext): readonly NamingFinding[] {
  const { existing = [], origin } = context;
  const duplicates = findNearDuplicates(name, existing);
  // The finding about the convention already refers to that name.
  if (duplicates[0] === suggestion) return [];
  const intended = [...duplicates, origin?.similarTopic].find(
    (other) => other !== undefined && isMisspellingOf(name, other, context),
  );
  if (intended !== undefined) {
    const misspelling = rateMisspelling(name, intended, context);
    return [{ ...duplicateFinding(name, intended), misspelling }];
  }
  const duplicate = duplicates.find((other) => !isMisspellingOf(other, name, context));
  if (duplicate === undefined) return [];
  const finding = duplicateFinding(name, duplicate);
  return [mayBeTypoOf(name, duplicate, context) ? { ...finding, misspelling: 'possible' } : finding];
}

function duplicateFinding(name: string, existingName: string): NamingFinding {
  return { ...createNote(name, 'near-duplicate', describeDifference(name, existingName)), existingName };
}

function describeDifference(name: string, other: string): Sentence {
  if (normalizeSpelling(other) === normalizeSpelling(name))
    return sentence('"{0}" differs from "{1}" only in separators or case. Use one spelling.', name, other);
  if (differByTypo(name, other))
    return sentence('"{0}" differs from "{1}" by one character. Check for a typo.', name, other);
  return sentence('"{0}" was probably meant to be "{1}". Check for a typo.', name, other);
}
