/** Replaces the suggested IDs of a draft, and retains the user's input. The webview uses it too. */
import { isSameId, listPlaces, type PlaceChange, writePlaces } from '../../../formats/messages/ids/places.ts';
import type { Draft, PlacedId } from './publishRequests.ts';

export type IdChange = PlacedId & PlaceChange;

/** Returns the places of the suggested IDs that the user has not changed. */
export function listUneditedIds(draft: Draft): readonly PlacedId[] {
  const { tombstone, suggestedIds = [] } = draft;
  // A tombstone with a new key would delete another message.
  if (tombstone || suggestedIds.length === 0) return [];
  const places = listPlaces(draft);
  const unedited = suggestedIds.filter((placed) => places.some((place) => isSameId(place, placed)));
  // A typed key stays, and so must the ID that it repeats.
  const typedKeys = places.filter(
    (place) => place.field === 'key' && !unedited.some((placed) => isSameId(place, placed)),
  );
  const repeated = unedited.filter(({ id }) => typedKeys.some((key) => key.id === id));
  // An ID that the user has typed into a field or header stops changing in all its places.
  const retyped = suggestedIds.filter(
    (placed) =>
      placed.field !== 'key' &&
      !unedited.includes(placed) &&
      places.some(({ field, name }) => field === placed.field && name === placed.name),
  );
  return withoutGroups(unedited, [...repeated, ...retyped]);
}

/** Returns the places of each ID. */
export function groupIds(ids: readonly PlacedId[]): readonly (readonly PlacedId[])[] {
  const groups = Map.groupBy(ids, (placed) => placed.group);
  return [...groups.values()];
}

export function isRenewed({ mode, isResent }: PlacedId): boolean {
  return mode === 'new' && !isResent;
}

/** Skips all places of an ID that the user has edited, or whose mode has changed, since the request. */
export function replaceIds(draft: Draft, offered: readonly IdChange[]): Draft {
  const unedited = listUneditedIds(draft).filter(({ isResent }) => !isResent);
  const outdated = offered.filter(
    (change) => !unedited.some((placed) => isSameId(placed, change) && placed.mode === change.mode),
  );
  const changes = withoutGroups(offered, outdated);
  if (changes.length === 0) return draft;
  const suggestedIds = draft.suggestedIds?.map((placed) => {
    const change = changes.find((other) => isSameId(other, placed));
    return change === undefined ? placed : { ...placed, id: change.nextId, isUsed: placed.mode !== 'new' };
  });
  return { ...writePlaces(draft, changes), suggestedIds };
}

function withoutGroups<Id extends PlacedId>(
  ids: readonly Id[],
  excluded: readonly PlacedId[],
): readonly Id[] {
  return ids.filter(({ group }) => !excluded.some((other) => other.group === group));
}
