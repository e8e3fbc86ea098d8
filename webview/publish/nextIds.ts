/** Writes new IDs into the form. The host never changes the IDs of a single message while it sends. */
import type { DashboardUpdate, Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { replaceIds } from '../../src/views/dashboard/publish/replaceIds.ts';
import { post } from '../page/host.ts';
import { getIdCheck } from './adviceState.ts';
import { getCopyPlan } from './copyPlan.ts';
import * as state from './publishState.ts';
import { type SuggestedIds, withSuggestedIds } from './suggestedIds.ts';

/** New IDs do not count as input, so an untouched form still follows the suggestion. */
export function showNextIds(message: DashboardUpdate): void {
  const draft = state.draft.value;
  // A tombstone with a new key would delete another message.
  if (draft.tombstone) return;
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
  if (draft.suggestedIds === undefined) return draft;
  const ids = draft.suggestedIds.map((placed) =>
    placed.isKept ? placed : { ...placed, isKept: true, isResent: true },
  );
  return withSuggestedIds(draft, ids);
}

/** Returns the draft's `suggestedIds` after New IDs. An empty list hides that action. */
export function listRenewableIds(): SuggestedIds {
  const { topic, suggestedIds = [] } = state.draft.value;
  const { ids } = getCopyPlan();
  if (ids.some(({ isResent }) => isResent))
    return suggestedIds.map(({ isResent, ...placed }) => (isResent ? { ...placed, isKept: false } : placed));
  const isCopy = state.copiedDraft.value?.topic === topic && state.sampleTopic.value === '';
  if (!isCopy || ids.length > 0) return [];
  return getIdCheck()?.ownIds ?? [];
}

export function requestNewIds(): void {
  state.draft.value = withSuggestedIds(state.draft.value, listRenewableIds());
  post({ type: 'renewIds', draft: state.draft.value });
}
