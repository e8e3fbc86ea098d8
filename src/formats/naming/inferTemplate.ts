/**
 * Infers a template from the topic names that use one separator. It finds the segments that nearly all names
 * have at their start and end, and then describes the parts between them by their number.
 */
import type { NamingConvention } from './convention.ts';
import { isEnvironment } from './environments.ts';
import { withoutFailureMarker } from './matchTemplate.ts';
import { isAction } from './verbs.ts';

/** The keys of `.eddy/naming.json` that define the form of a name. */
export type TemplateKeys = Pick<NamingConvention, 'template'> &
  Partial<Pick<NamingConvention, 'types' | 'segments'>>;

/** The parts of each name that no segment describes yet. */
type Rows = readonly (readonly string[])[];

/** The share of the names that must have a feature for the template to require it. */
const requiredShare = 0.9;

/** A few names with the same first part often belong to one domain, so that part is not fixed. */
const minPrefixNames = 5;

const versionPattern = /^v[1-9]\d*$/;
const typePattern = /^(?:events?|evt|commands?|cmd|logs?|quer(?:y|ies)|fct|cdc|sys)$/;

/** The names of the free segments, by their number. */
const freeNames = [
  ['domain'],
  ['domain', 'name'],
  ['domain', 'entity', 'name'],
  ['system', 'domain', 'entity', 'name'],
  ['org', 'system', 'domain', 'entity', 'name'],
];

/**
 * Returns a template with at least two required segments, or undefined if the names do not have that many.
 */
export function inferTemplate(names: readonly string[], separator: string): TemplateKeys | undefined {
  let rows: Rows = [...new Set(names.map(withoutFailureMarker))]
    .filter((name) => !/[A-Z]/.test(name) && (separator === '.' || !name.includes('.')))
    .map((name) => name.split(separator))
    .filter((parts) => parts.length > 1);
  // In `create_user`, the first word is not a domain.
  if (rows.length === 0 || (separator !== '.' && getShare(rows, ([first = '']) => isAction(first)) > 0.5))
    return undefined;
  const head: string[] = [];
  const tail: string[] = [];
  /** Removes the first or last part of the rows in which it matches. The last remaining part stays. */
  const take = (index: 0 | -1, matches: (part: string) => boolean, segment: string): void => {
    (index === 0 ? head : tail).push(segment);
    rows = rows.map((row) =>
      row.length > 1 && matches(row.at(index) ?? '') ? row.toSpliced(index, 1) : row,
    );
  };
  for (const [index, matches, name] of [
    [0, isEnvironment, 'environment'],
    [-1, isEnvironment, 'env'],
    [-1, (part: string) => versionPattern.test(part), 'version'],
  ] as const) {
    const share = getShare(rows, (row) => row.length > 1 && matches(row.at(index) ?? ''));
    if (share >= requiredShare) take(index, matches, `{${name}}`);
    else if (name === 'version' && share > 0) take(index, matches, '{version?}');
  }
  while (rows.length >= minPrefixNames) {
    // `order` in `order.paid` is a domain, and the next topic may have another. A prefix needs two more
    // parts.
    const prefix = findFixedPart(rows, 0, 3);
    if (prefix === undefined || head.includes(prefix)) break;
    take(0, (part) => part === prefix, prefix);
  }
  const suffix = findFixedPart(rows, -1, 2);
  if (suffix !== undefined && !head.includes(suffix)) take(-1, (part) => part === suffix, suffix);
  const { segments, types } = describeMiddle(rows, separator);
  const all = [...head, ...segments, ...tail.reverse()];
  if (all.filter((segment) => !/[?*]/.test(segment)).length < 2) return undefined;
  const template = all.join(separator);
  return types === undefined ? { template } : { template, types };
}

function getShare(rows: Rows, matches: (row: readonly string[]) => boolean): number {
  return rows.filter(matches).length / rows.length;
}

/**
 * Returns the text that nearly all rows have at a position, if these rows have at least `minLength` parts.
 */
function findFixedPart(rows: Rows, index: number, minLength: number): string | undefined {
  // A text that most rows have is also the median.
  const text = rows.map((row) => row.at(index)).sort()[rows.length >> 1];
  const share = getShare(rows, (row) => row.length >= minLength && row.at(index) === text);
  return share >= requiredShare ? text : undefined;
}

/** Describes the remaining parts as free segments, one of which may be the type. */
function describeMiddle(
  rows: Rows,
  separator: string,
): { readonly segments: readonly string[]; readonly types?: readonly string[] } {
  const lengths = rows.map((row) => row.length).sort((a, b) => a - b);
  // Unusually short and long names do not widen the template.
  const outlierCount = Math.floor((rows.length * (1 - requiredShare)) / 2);
  const min = Math.min(lengths[outlierCount] ?? 1, freeNames.length);
  const max = lengths.at(-1 - outlierCount) ?? min;
  const segments = (freeNames[min - 1] ?? []).map((name) => `{${name}}`);
  const isType = (index: number) =>
    getShare(rows, (row) => typePattern.test(row.at(index) ?? '')) >= requiredShare;
  // The position of the type counts from the start, or else it is the last part.
  const typeIndex = min < 2 ? undefined : [...segments.keys(), -1].find(isType);
  if (typeIndex === undefined) {
    // Hyphens and underscores also separate the words of one segment, so their number is not a rule.
    const hasFreeWords = separator !== '.' && (min < 3 || max > min);
    return { segments: widen(segments, min - 1, hasFreeWords ? Infinity : max - min) };
  }
  const types = [...new Set(rows.map((row) => row.at(typeIndex) ?? ''))].filter((part) =>
    typePattern.test(part),
  );
  const openIndex = typeIndex === -1 ? min - 2 : min - 1;
  return { segments: widen(segments.with(typeIndex, '{type}'), openIndex, max - min), types: types.sort() };
}

/** Allows `extraCount` more parts after the segment at `index`. */
function widen(segments: readonly string[], index: number, extraCount: number): readonly string[] {
  if (extraCount === 0) return segments;
  if (extraCount === 1) return segments.toSpliced(index + 1, 0, '{detail?}');
  const segment = segments[index] ?? '';
  if (segment === '{type}') return segments.toSpliced(index + 1, 0, '{detail*}');
  return segments.with(index, segment.replace('}', '+}'));
}
