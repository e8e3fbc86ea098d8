/**
 * Distributes the parts of a name over the segments of a template, in order. A segment can be optional or
 * take several parts. Unlike the heuristics for suggestions, this does not depend on what the words mean.
 */
import type { NamePart } from './extract.ts';
import type { NameTemplate, SegmentRule } from './nameTemplate.ts';

type Alignment = readonly (readonly [SegmentRule, NamePart])[];

/**
 * Returns the part of each segment that is present, or undefined if no distribution fits. Each pair of a
 * segment and a start position is tried once, so `fits` is called at most segments × parts² times.
 */
export function alignSegments(
  parts: readonly NamePart[],
  { segments, separator }: NameTemplate,
  fits: (rule: SegmentRule, text: string) => boolean,
): ReadonlyMap<SegmentRule, NamePart> | undefined {
  const results = new Map<number, Alignment | undefined>();
  const align = (segmentIndex: number, from: number): Alignment | undefined => {
    const state = segmentIndex * (parts.length + 1) + from;
    if (!results.has(state)) results.set(state, search(segmentIndex, from));
    return results.get(state);
  };
  const search = (segmentIndex: number, from: number): Alignment | undefined => {
    const rule = segments[segmentIndex];
    if (rule === undefined) return from === parts.length ? [] : undefined;
    const candidates = parts.slice(from, rule.spansParts ? undefined : from + 1);
    let merged: NamePart | undefined;
    for (const [index, part] of candidates.entries()) {
      merged = merged ? { ...merged, text: merged.text + separator + part.text, end: part.end } : part;
      const rest = align(segmentIndex + 1, from + index + 1);
      if (rest !== undefined && fits(rule, merged.text)) return [[rule, merged], ...rest];
    }
    return rule.isOptional ? align(segmentIndex + 1, from) : undefined;
  };
  const alignment = align(0, 0);
  return alignment && new Map(alignment);
}
