/** Decides which IDs of the form's message get new values. The request and all hints use this plan. */
import { getIdCheck } from './adviceState.ts';
import * as state from './publishState.ts';
import { isSamePlace, type SuggestedIds } from './suggestedIds.ts';

/** Templates are not part of the plan, because they always get new values. */
interface CopyPlan {
  readonly varies: boolean;
  /** The suggested IDs that the user has not changed, including the kept ones. */
  readonly ids: SuggestedIds;
  /** True until the host has checked the last edit. */
  readonly isPending: boolean;
  readonly key: 'stays' | 'varies' | 'unknown';
}

export function getCopyPlan(): CopyPlan {
  const draft = state.draft.value;
  const { tombstone, suggestedIds = [] } = draft;
  // A tombstone with a new key would delete another message.
  if (tombstone || suggestedIds.length === 0)
    return { varies: false, ids: [], isPending: false, key: 'stays' };
  const check = getIdCheck();
  const ids = suggestedIds.filter(
    (id) => check?.variedIds?.some((other) => isSamePlace(id, other)) ?? !id.isCopied,
  );
  const plan = { varies: true, ids, isPending: check?.draft !== draft };
  if (draft.copies === 1 && draft.every === '') return { ...plan, key: 'stays' };
  if (!ids.some(({ field, isKept }) => field === 'key' && !isKept)) return { ...plan, key: 'stays' };
  if (check?.draft.key !== draft.key) return { ...plan, key: 'unknown' };
  // The recent messages can all have the same key.
  if (ids.some((placed) => placed.field === 'key' && isRotated(placed))) return { ...plan, key: 'unknown' };
  return { ...plan, key: 'varies' };
}

/** Returns true if the copies take the ID from recent messages. */
export function isRotated(placed: SuggestedIds[number]): boolean {
  return getIdCheck()?.variedIds?.some((other) => other.isCopied && isSamePlace(placed, other)) ?? false;
}

/** Returns the IDs that the form replaces after a send. */
export function listUnderlinedIds(): SuggestedIds {
  return getCopyPlan().ids.filter(({ isKept, isCopied }) => !isKept && !isCopied);
}

export function isUnderlined(placed: SuggestedIds[number]): boolean {
  return listUnderlinedIds().some((other) => isSamePlace(placed, other) && placed.id.includes(other.id));
}
