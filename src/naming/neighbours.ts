/**
 * What a name's neighbours on the cluster say about it: one that is most likely meant to be the same, or the
 * same name in another version. Both may be meant, so they are worth a word and no more.
 */
import { toMetricName } from './legality.ts';
import { differByTypo, normalizeSpelling } from './typos.ts';

const minComparableLength = 5;

/**
 * A name that differs by a typo, or only in separators and case; those that collide in metrics are told of as
 * such.
 */
export function findNearDuplicate(name: string, others: readonly string[]): string | undefined {
  if (name.length < minComparableLength) return undefined;
  return others.find(
    (other) =>
      other !== name &&
      toMetricName(other) !== toMetricName(name) &&
      (normalizeSpelling(other) === normalizeSpelling(name) || differByTypo(name, other)),
  );
}

/** The same name in another version: `….created.v2` beside `….created.v1`. */
export function findOtherVersion(name: string, others: readonly string[]): string | undefined {
  const stem = versionStem(name);
  return stem === undefined
    ? undefined
    : others.find((other) => other !== name && versionStem(other) === stem);
}

/** A name without its version; undefined when it has none. */
export function versionStem(name: string): string | undefined {
  return /^(.+[._-])v\d+$/.exec(name)?.[1];
}
