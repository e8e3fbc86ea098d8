/** Decides which of two similar topic names is misspelled. */
import type { NameContext, NamingFinding } from './convention.ts';
import { differByTypo, lowerWords } from './typos.ts';
import { isImperative, toImperative } from './verbs.ts';

/**
 * Returns true if the evidence shows that `name` was meant to be the similar name `other`. A publisher alone
 * is no evidence, because the typo can be in the publisher.
 */
export function isMisspellingOf(name: string, other: string, { originOf }: NameContext): boolean {
  if (originOf === undefined) return false;
  const { hasBothSides, similarTopic } = originOf(name);
  const verbDifference = countKnownVerbs(other, name) - countKnownVerbs(name, other);
  if (hasBothSides || verbDifference < 0) return false;
  return originOf(other).hasBothSides === true || verbDifference > 0 || similarTopic === other;
}

/** Returns the likelihood that an apparent misspelling of `other` is a real one. */
export function rateMisspelling(
  name: string,
  other: string,
  context: NameContext,
): NonNullable<NamingFinding['misspelling']> {
  if (context.originOf?.(name).similarTopic === other || !differByTypo(name, other)) return 'probable';
  if (!areBothProvided(name, other, context))
    return mayBeSeparateTopic(name, other, context) ? 'possible' : 'probable';
  // A second publisher can have a typo too. That needs two signs: a wrong verb, and a listener of the
  // other name.
  const hasTwoSigns =
    countKnownVerbs(other, name) > countKnownVerbs(name, other) && context.originOf?.(other).hasBothSides;
  return hasTwoSigns ? 'possible' : 'unlikely';
}

/**
 * Returns true if an apparent misspelling may be a topic of its own, such as `tax-filed` and `tax-failed`. If
 * both names or neither have a publisher here, their other ends can be in another repository.
 */
function mayBeSeparateTopic(name: string, other: string, { originOf }: NameContext): boolean {
  return originOf?.(name).isPublished === originOf?.(other).isPublished;
}

function areBothProvided(name: string, other: string, { originOf }: NameContext): boolean {
  return [name, other].every((topic) => originOf?.(topic).isProvided);
}

/** Returns false for two real topics, such as `contact-created` and `contract-created`. */
export function mayBeTypoOf(name: string, other: string, context: NameContext): boolean {
  if (!differByTypo(name, other) || areBothProvided(name, other, context)) return false;
  return ![name, other].every((topic) => context.originOf?.(topic).hasBothSides);
}

/** Returns the correct spelling of a name, if its findings show that it is misspelled. */
export function getIntendedName(findings: readonly NamingFinding[]): string | undefined {
  return findings.find(({ misspelling }) => misspelling === 'probable')?.existingName;
}

/** Counts the known verbs of `name` that `other` has with a typo, such as `created` for `craeted`. */
function countKnownVerbs(name: string, other: string): number {
  const otherWords = lowerWords(other);
  return lowerWords(name)
    .filter((word) => otherWords.some((otherWord) => differByTypo(word, otherWord)))
    .filter((word) => isImperative(word, true) || toImperative(word) !== undefined).length;
}
