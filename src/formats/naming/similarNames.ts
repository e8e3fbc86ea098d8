/**
 * Finds names that resemble a topic name: probable duplicates and other versions. Both can be intentional, so
 * they are only reported as information.
 */

import { differByTypo, normalizeSpelling } from './typos.ts';
import { toMetricName } from './validity.ts';

const minComparableLength = 5;

/**
 * Finds the names that differ by a typo, or only in separators and case. Collisions are excluded because they
 * are reported separately.
 */
export function findNearDuplicates(name: string, others: readonly string[]): readonly string[] {
  if (name.length < minComparableLength) return [];
  return others.filter(
    (other) =>
      other !== name &&
      toMetricName(other) !== toMetricName(name) &&
      (normalizeSpelling(other) === normalizeSpelling(name) || differByTypo(name, other)),
  );
}

/** Finds another version of the name, such as `….created.v2` for `….created.v1`. */
export function findOtherVersion(name: string, others: readonly string[]): string | undefined {
  const stem = versionStem(name);
  return stem === undefined
    ? undefined
    : others.find((other) => other !== name && versionStem(other) === stem);
}

/** Returns the name without its version, or undefined if it has none. */
export function versionStem(name: string): string | undefined {
  return /^(.+[._-])v\d+$/.exec(name)?.[1];
}
