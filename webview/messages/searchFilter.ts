/** Changes the filter so that a mode that Eddy chose ends with its search, and the user's mode stays. */
import type { MessageFilter } from '../../src/views/dashboard/dashboardProtocol.ts';

export type FilterOptions = Omit<MessageFilter, 'text'>;

export interface SearchFilter extends MessageFilter {
  /** The options for the next search. Set only while a suggested or saved filter overrides them. */
  readonly userOptions?: FilterOptions;
}

/** Returns the filter of a new search, with the options that the user chose. */
export function replaceSearch(current: SearchFilter, text: string): SearchFilter {
  return { text, ...getUserOptions(current) };
}

/** Applies a suggested or saved filter for one search. */
export function overrideSearch(current: SearchFilter, offered: Partial<MessageFilter>): SearchFilter {
  return { ...current, ...offered, userOptions: getUserOptions(current) };
}

/** Applies the user's change. An empty text ends the search. */
export function editSearch(current: SearchFilter, change: Partial<MessageFilter>): SearchFilter {
  const { text, ...options } = change;
  if (text === '') return { ...replaceSearch(current, ''), ...options };
  if (current.userOptions === undefined) return { ...current, ...change };
  return { ...current, ...change, userOptions: { ...current.userOptions, ...options } };
}

function getUserOptions({ mode, matchCase, userOptions }: SearchFilter): FilterOptions {
  return userOptions ?? { mode, matchCase };
}
