/** Locates the matches of a filter in a displayed text, including escaped and decomposed ones. */
import { RE2JS } from 're2js';
import type { MessageFilter } from './filter.ts';
import { type MatchRange, parseJsonFragment } from './jsonFragment.ts';
import { maxNestingLevels, mayBeEscaped } from './prefilter/jsonEscapes.ts';
import { toSearchCase } from './searchedForms.ts';

/**
 * Returns the first matches in ascending order. They are not empty, and do not overlap.
 * @param shouldStop is called between the matches of a regular expression. A pattern such as `a.*z|a` scans
 * the rest of the text for each match, so even RE2 needs quadratic time for all of them.
 */
export type MatchFinder = (
  text: string,
  maxCount: number,
  shouldStop: () => boolean,
) => readonly MatchRange[];

const jsonEscape = /\\u[\da-fA-F]{4}|\\["\\/bfnrt]/g;
const decomposedLetter = /[\u1100-\u115f][\u1160-\u11ff]{1,2}|\P{M}\p{M}{1,8}/gu;

/** The filter must be valid. Returns undefined for an expression, which matches no particular text. */
export function createMatchFinder({ text, mode, matchCase }: MessageFilter): MatchFinder | undefined {
  if (mode === 'expression' || text.trim() === '') return undefined;
  let find = mode === 'regex' ? createRegexFinder(text, matchCase) : createTextFinder(text, matchCase);
  if (text.normalize() !== text.normalize('NFD'))
    find = alsoRewritten(find, find, decomposedLetter, (letter) => letter.normalize());
  if (mode === 'text' && !mayBeEscaped(text)) return find;
  let findEscaped = find;
  for (let level = 0; level < maxNestingLevels; level++)
    findEscaped = alsoRewritten(find, findEscaped, jsonEscape, (sequence) => JSON.parse(`"${sequence}"`));
  return findEscaped;
}

/** Normalization replaces some characters, such as compatibility Hanja, so the typed form is searched too. */
function createTextFinder(typed: string, matchCase: boolean): MatchFinder {
  const finders = [...new Set([typed.normalize(), typed])].map((form) => createFormFinder(form, matchCase));
  return (text, maxCount, shouldStop) =>
    removeOverlaps(finders.flatMap((find) => find(text, maxCount, shouldStop))).slice(0, maxCount);
}

function createFormFinder(form: string, matchCase: boolean): MatchFinder {
  // "İ" is the only letter whose lower case is longer, which would shift the offsets.
  const fold = (text: string): string => (matchCase ? text : toSearchCase(text.replaceAll('İ', 'i')));
  const searched = fold(form);
  const fragment = parseJsonFragment(searched);
  return (text, maxCount) => {
    const folded = fold(text);
    if (fragment !== undefined) return removeOverlaps(fragment.locate(folded, maxCount));
    const ranges: MatchRange[] = [];
    let start = folded.indexOf(searched);
    while (start >= 0 && ranges.length < maxCount) {
      const end = start + searched.length;
      ranges.push({ start, end });
      start = folded.indexOf(searched, end);
    }
    return ranges;
  };
}

function createRegexFinder(pattern: string, matchCase: boolean): MatchFinder {
  const regex = RE2JS.compile(pattern, matchCase ? 0 : RE2JS.CASE_INSENSITIVE);
  return (text, maxCount, shouldStop) => {
    // A test is much faster than a search for positions.
    if (!regex.test(text)) return [];
    const matcher = regex.matcher(text);
    const ranges: MatchRange[] = [];
    while (ranges.length < maxCount && matcher.find()) {
      if (matcher.end() > matcher.start()) ranges.push({ start: matcher.start(), end: matcher.end() });
      if (shouldStop()) break;
    }
    return ranges;
  };
}

/** Adds the matches that `findRewritten` locates after each occurrence of the pattern has been replaced. */
function alsoRewritten(
  find: MatchFinder,
  findRewritten: MatchFinder,
  pattern: RegExp,
  replace: (found: string) => string,
): MatchFinder {
  return (text, maxCount, shouldStop) => {
    const direct = find(text, maxCount, shouldStop);
    const rewritten = text.replace(pattern, replace);
    if (rewritten === text) return direct;
    const occurrences = text.matchAll(pattern);
    let next = occurrences.next().value;
    let shift = 0;
    // The offsets ascend, so one pass over the occurrences converts all of them.
    const restore = (offset: number): number => {
      while (next !== undefined && next.index < offset + shift) {
        shift += next[0].length - replace(next[0]).length;
        next = occurrences.next().value;
      }
      return offset + shift;
    };
    const restored = findRewritten(rewritten, maxCount, shouldStop).map(({ start, end }) => ({
      start: restore(start),
      end: restore(end),
    }));
    return removeOverlaps([...direct, ...restored]).slice(0, maxCount);
  };
}

function removeOverlaps(ranges: readonly MatchRange[]): readonly MatchRange[] {
  const separate: MatchRange[] = [];
  for (const range of ranges.toSorted((a, b) => a.start - b.start)) {
    if (range.start >= (separate.at(-1)?.end ?? 0)) separate.push(range);
  }
  return separate;
}
