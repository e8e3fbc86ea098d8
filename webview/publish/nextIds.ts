/** Writes new IDs into the form. The host never changes the IDs of a single message while it sends. */

import { batch } from '@preact/signals-core';
import type { DashboardUpdate, Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { replaceIds } from '../../src/views/dashboard/publish/replaceIds.ts';
import { post } from '../page/host.ts';
import { getIdCheck } from './adviceState.ts';
import { getCopyPlan } from './copyPlan.ts';
import * as state from './publishState.ts';
import { type IdMode, type SuggestedIds, withSuggestedIds } from './suggestedIds.ts';

/** New IDs do not count as input, so an untouched form still follows the suggestion. */
export function showNextIds(message: DashboardUpdate): void {
  const draft = state.draft.value;
  if (message.type === 'nextIds' && message.topic === draft.topic)
    state.draft.value = replaceIds(draft, message.changes);
  // A restored draft can have IDs that were already sent. A running send reports its next IDs when it ends.
  const isIdle = state.sending.value === null && state.schedule.value?.topic !== draft.topic;
  const check = getIdCheck();
  if (message.type === 'draftWarnings' && isIdle && check?.draft === draft)
    state.draft.value = replaceIds(draft, check.idChanges ?? []);
}

/** Keeps the IDs of a sent message, until the user selects New IDs. */
export function withResentIds(draft: Draft): Draft {
  return withSuggestedIds(draft, markResent(draft.suggestedIds));
}

/** Returns the IDs of the menu. Those of a message that was copied from a topic stay, like resent ones. */
export function listShownIds(): SuggestedIds {
  const { ids } = getCopyPlan();
  const isCopy = state.copiedDraft.value?.topic === state.draft.value.topic && state.sampleTopic.value === '';
  return isCopy && ids.length === 0 ? markResent(getIdCheck()?.foundIds) : ids;
}

export function requestNewIds(): void {
  updateIds((placed) => (placed.isResent ? { ...placed, isResent: false, isUsed: true } : placed));
  post({ type: 'renewIds', draft: state.draft.value });
}

export function chooseIdMode(group: number, mode: IdMode): void {
  updateIds((placed) => {
    if (placed.group !== group) return placed;
    const { isUndecided: _isUndecided, ...chosen } = placed;
    return { ...chosen, mode, isResent: false, isUsed: placed.isUsed || placed.isResent === true };
  });
  post({ type: 'renewIds', draft: state.draft.value, chosenGroup: group });
}

/** A choice counts as input, so that the next suggestion does not replace the message. */
function updateIds(update: (placed: SuggestedIds[number]) => SuggestedIds[number]): void {
  const draft = state.draft.value;
  const ids = getCopyPlan().ids.length > 0 ? (draft.suggestedIds ?? []) : listShownIds();
  batch(() => {
    // An edited value also retains the key and the headers of its suggestion.
    state.editedFields.value = new Set([...state.editedFields.value, 'value']);
    state.draft.value = withSuggestedIds(draft, ids.map(update));
  });
}

function markResent(ids: SuggestedIds = []): SuggestedIds {
  return ids.map((placed) => ({ ...placed, isResent: true }));
}
