/** Filters the options of a combobox by the typed text. */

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
  return { shown: matches.slice(0, maxShownOptions), more: Math.max(0, matches.length - maxShownOptions) };
}
