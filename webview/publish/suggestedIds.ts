/** Tracks which IDs of a draft came from a suggestion. All other content counts as the user's input. */
import type { Draft } from '../../src/views/dashboard/dashboardProtocol.ts';
import { asFields } from '../page/saved.ts';
import type { TrackedField } from './mergeSuggestion.ts';

export type SuggestedIds = NonNullable<Draft['suggestedIds']>;

/** The host's `draftLimits.suggestedIds`, which the webview cannot import. */
const maxIds = 100;

export function withSuggestedIds(draft: Draft, ids: SuggestedIds): Draft {
  const { suggestedIds: _previous, ...content } = draft;
  return ids.length === 0 ? content : { ...content, suggestedIds: ids.slice(0, maxIds) };
}

/** An edited field retains the IDs of the suggestion on which it is based. */
export function mergeSuggestedIds(draft: Draft, ids: SuggestedIds, edited: ReadonlySet<TrackedField>): Draft {
  const isEdited = (field: SuggestedIds[number]['field']): boolean =>
    edited.has(field) || (field !== 'headers' && edited.has(`${field}Format`));
  const retained = draft.suggestedIds?.filter(({ field }) => isEdited(field)) ?? [];
  return withSuggestedIds(draft, [...retained, ...ids.filter(({ field }) => !isEdited(field))]);
}

/** A typed key stays, even if it equals the suggested key. */
export function withTypedKey(draft: Draft): Draft {
  return withSuggestedIds(draft, draft.suggestedIds?.filter(({ field }) => field !== 'key') ?? []);
}

export function isSamePlace(left: SuggestedIds[number], right: SuggestedIds[number]): boolean {
  return left.field === right.field && left.name === right.name;
}

export function parseSuggestedIds(saved: unknown): SuggestedIds {
  if (!Array.isArray(saved)) return [];
  return saved.map(asFields).flatMap((fields): SuggestedIds => {
    const { field, name, id, isKept, isResent, isCopied, isForeign, isNew } = fields;
    if (field !== 'key' && field !== 'value' && field !== 'headers') return [];
    if (typeof name !== 'string' || typeof id !== 'string') return [];
    let placed: SuggestedIds[number] = { field, name, id };
    if (isKept === true) placed = { ...placed, isKept };
    if (isResent === true) placed = { ...placed, isResent };
    if (typeof isCopied === 'boolean') placed = { ...placed, isCopied };
    if (isForeign === true) placed = { ...placed, isForeign };
    if (isNew === true) placed = { ...placed, isNew };
    return [placed];
  });
}
