/** Handles Enter in the filter field. */
import * as state from './messagesState.ts';
import { overrideSearch } from './searchFilter.ts';

/** Accepts the expression that the host suggests for the filter, now or when the suggestion arrives. */
export function submitFilter(): void {
  state.submittedFilter.value = state.filter.value;
  acceptSubmittedSuggestion();
}

export function acceptSubmittedSuggestion(): void {
  const filter = state.filter.value;
  const suggestion = state.records.value?.suggestion;
  // While the user types, the suggestion can belong to an earlier text.
  if (filter !== state.submittedFilter.value || suggestion?.text !== filter.text) return;
  state.filter.value = overrideSearch(filter, { text: suggestion.expression, mode: 'expression' });
}
