/** Writes new IDs into the form. The host never changes the IDs of a single message while it sends. */
import type { DashboardUpdate, Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { isSameId, replaceIds } from '../../src/views/dashboard/publish/replaceIds.ts';
import { post } from '../page/host.ts';
import { getIdCheck } from './adviceState.ts';
import { getCopyPlan } from './copyPlan.ts';
import { updateIds } from './keepIds.ts';
import * as state from './publishState.ts';
import { isSamePlace, type SuggestedIds, withSuggestedIds } from './suggestedIds.ts';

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
  const { suggestedIds = [] } = state.draft.value;
  const { ids } = getCopyPlan();
  if (ids.some(({ isResent }) => isResent))
    return suggestedIds.map(({ isResent, ...placed }) => (isResent ? { ...placed, isKept: false } : placed));
  if (!isCopy() || ids.length > 0) return [];
  return getIdCheck()?.ownIds ?? [];
}

function isCopy(): boolean {
  return state.copiedDraft.value?.topic === state.draft.value.topic && state.sampleTopic.value === '';
}

/** Returns the references that every send repeats. Omits an ID that the user has typed in any place. */
export function listFixedReferences(): SuggestedIds {
  const { suggestedIds = [] } = state.draft.value;
  const { ids } = getCopyPlan();
  const references = (getIdCheck()?.referenceIds ?? []).filter(
    (placed) => !ids.some((other) => isSamePlace(placed, other)),
  );
  if (isCopy()) return references;
  const typed = references.filter((placed) => !suggestedIds.some((other) => isSameId(placed, other)));
  return references.filter(({ id }) => !typed.some((other) => other.id === id));
}

/** Turns references into IDs that are new in each message. A copied message also gets its other new IDs. */
export function renewReferences(references: SuggestedIds): void {
  const renewable = listRenewableIds();
  const ids = renewable.length > 0 ? renewable : (state.draft.value.suggestedIds ?? []);
  const others = ids.filter((placed) => !references.some((other) => isSamePlace(placed, other)));
  state.draft.value = withSuggestedIds(state.draft.value, [...references, ...others]);
  updateIds(references, { isCopied: false });
  post({ type: 'renewIds', draft: state.draft.value });
}

export function requestNewIds(): void {
  state.draft.value = withSuggestedIds(state.draft.value, listRenewableIds());
  post({ type: 'renewIds', draft: state.draft.value });
}
