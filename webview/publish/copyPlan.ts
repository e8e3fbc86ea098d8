/** Decides what differs between the copies of the form's message. The request and all hints use this plan. */
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { getVariedIds } from './adviceState.ts';
import * as state from './publishState.ts';

/** Templates are not part of the plan, because they always get new values. */
interface CopyPlan {
  readonly varies: boolean;
  /** The IDs that get new values. undefined until the host has checked the message. */
  readonly ids: Draft['suggestedIds'];
  readonly key: 'stays' | 'varies' | 'unknown';
}

export function getCopyPlan(): CopyPlan {
  const draft = state.draft.value;
  if (!canVary(draft) || state.sendsIdentical.value) return { varies: false, ids: [], key: 'stays' };
  const ids = getVariedIds();
  const mayVaryKey = (ids ?? draft.suggestedIds)?.some(({ field }) => field === 'key');
  if (!mayVaryKey) return { varies: true, ids, key: 'stays' };
  return { varies: true, ids, key: ids === undefined ? 'unknown' : 'varies' };
}

/** A schedule and a tombstone repeat the message as it is. */
export function canVary({ copies, every, tombstone, suggestedIds = [] }: Draft): boolean {
  return copies > 1 && every === '' && !tombstone && suggestedIds.length > 0;
}
