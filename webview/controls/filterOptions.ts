/** Filters the options of a combobox by the typed text. */
import { splitTopicList } from '../../src/base/kafka/topicList.ts';
import { isPattern, matchesPattern } from '../../src/base/text/wildcard.ts';

/** If more options match, the user must type more text to narrow the list. */
export const maxShownOptions = 100;

export interface FilteredOptions {
  readonly shown: readonly string[];
  /** The number of matches that are not shown. */
  readonly more: number;
}

/** Returns the options that contain every word of the text, ignoring case and preserving their order. */
export function filterOptions(options: readonly string[], text: string): FilteredOptions {
  const words = text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  const matches = options.filter((option) => {
    const lower = option.toLowerCase();
    return words.every((word) => lower.includes(word));
  });
  return limitOptions(matches);
}

/** Filters by the last entry of a comma-separated list, which can be a pattern. Omits the earlier entries. */
export function filterListOptions(options: readonly string[], text: string): FilteredOptions {
  const { prefix, entry } = splitLastEntry(text);
  const earlier = splitTopicList(prefix);
  const remaining = options.filter((option) => !earlier.includes(option));
  return isPattern(entry)
    ? limitOptions(remaining.filter((option) => matchesPattern(entry, option)))
    : filterOptions(remaining, entry);
}

/** Splits a comma-separated list into the entry that is being typed and the text before it. */
export function splitLastEntry(text: string): { readonly prefix: string; readonly entry: string } {
  const start = text.lastIndexOf(',') + 1;
  return { prefix: text.slice(0, start), entry: text.slice(start).trim() };
}

function limitOptions(matches: readonly string[]): FilteredOptions {
  return { shown: matches.slice(0, maxShownOptions), more: Math.max(0, matches.length - maxShownOptions) };
}
