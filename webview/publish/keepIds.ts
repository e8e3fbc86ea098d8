/** Keeps suggested IDs at the values that were sent last, for another event of the same entity. */
import { batch } from '@preact/signals-core';
import { nanoid } from 'nanoid';
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { post } from '../page/host.ts';
import { pageLifetime } from '../page/lifetime.ts';
import * as state from './publishState.ts';
import { isSamePlace, type SuggestedIds, withSuggestedIds } from './suggestedIds.ts';

/** The last `keepIds` request. Its response must not replace a later edit. */
const lastKeep = pageLifetime.variable({ id: '', draft: state.initialDraft });

/** A choice counts as input, so that the next suggestion does not replace it. */
export function updateIds(ids: SuggestedIds, choice: Partial<SuggestedIds[number]>): void {
  const draft = state.draft.value;
  const updated = (draft.suggestedIds ?? []).map((placed) =>
    ids.some((other) => isSamePlace(placed, other)) ? { ...placed, ...choice } : placed,
  );
  batch(() => {
    // An edited value also retains the key and the headers of its suggestion.
    state.editedFields.value = new Set([...state.editedFields.value, 'value']);
    state.draft.value = withSuggestedIds(draft, updated);
  });
}

export function keepIds(ids: SuggestedIds, isKept: boolean): void {
  updateIds(ids, { isKept, isResent: false });
  if (!isKept) return;
  lastKeep.value = { id: nanoid(), draft: state.draft.value };
  post({ type: 'keepIds', ...lastKeep.value, ids });
}

export function showKeptIds(id: string, draft: Draft): void {
  if (id === lastKeep.value.id && state.draft.value === lastKeep.value.draft) state.draft.value = draft;
}
