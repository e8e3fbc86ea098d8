/**
 * Spreads the copies of a message whose key is a reference over the recent keys. Each copy takes all unedited
 * data from one recent message, so that a product retains its name and its price.
 */
import { escapeTemplate } from '../../../formats/kafkaFile/literal.ts';
import type { MessageText } from '../../../formats/kafkaFile/variables/scope.ts';
import {
  applyPlaceEdits,
  isSameId,
  listPlaces,
  type ScannedPlace,
  scanPlaces,
  toPlaceKey,
  writePlaces,
} from '../../../formats/messages/ids/places.ts';
import type { Draft } from './publishRequests.ts';
import { isRenewed, listUneditedIds } from './replaceIds.ts';

type AdjustCopy = (shown: MessageText) => MessageText;

/** Yields one function for each other recent key whose message can take the user's edits. */
export function* spreadCopies(draft: Draft, recent: readonly MessageText[]): Generator<AdjustCopy> {
  const unedited = listUneditedIds(draft);
  const { mode, isResent, source } = unedited.find(({ field }) => field === 'key') ?? {};
  if (draft.copies === 1 || mode !== 'existing' || isResent || source?.key !== draft.key) return;
  const shownPlaces = listPlaces(draft);
  const renewedNames = unedited.filter(isRenewed).map(({ name }) => name);
  const changedNames = listChangedFields(draft.value, source.value ?? '');
  // The items of another message's array do not correspond to the edited ones.
  if (!changedNames?.every((name) => !name.includes('[]') || renewedNames.includes(name))) return;
  // Several events of one order must all have the same customer.
  const fixed = (draft.suggestedIds ?? [])
    .filter((placed) => placed.mode === 'same' || !unedited.includes(placed))
    .flatMap((placed) => shownPlaces.find((place) => toPlaceKey(place) === toPlaceKey(placed)) ?? []);
  const headerIds = unedited.filter((placed) => placed.field === 'headers' && placed.mode === 'existing');
  const keys = new Set<string | null>([source.key]);
  for (const other of recent) {
    if (keys.has(other.key)) continue;
    const places = listPlaces(other);
    const targets = places.filter(({ field, name }) => field === 'value' && changedNames.includes(name));
    if (new Set(targets.map(({ name }) => name)).size < changedNames.length) continue;
    if (!fixed.every((place) => places.some((own) => isSameId(own, place)))) continue;
    const headerChanges = headerIds.map((placed) => ({
      ...placed,
      nextId: places.find((own) => toPlaceKey(own) === toPlaceKey(placed))?.id ?? '',
    }));
    if (headerChanges.some(({ nextId }) => nextId === '')) continue;
    keys.add(other.key);
    yield (shown) => {
      const value = copyFields(shown.value ?? '', other.value ?? '', targets);
      if (value === undefined) return shown;
      const headers = writePlaces(shown, headerChanges).headers.map((header, index) => {
        const [original, own] = [source, other].map((message) =>
          message.headers.filter(({ key }) => key === header.key),
        );
        const isUnedited = original?.length === 1 && original[0]?.value === shown.headers[index]?.value;
        return { ...header, value: (isUnedited && own?.[0]?.value) || header.value };
      });
      return { key: other.key, value, headers };
    };
  }
}

/** Returns undefined if the user has also added or removed something. */
function listChangedFields(value: string, source: string): readonly string[] | undefined {
  const [places, originals] = [scanPlaces(value), scanPlaces(source)];
  if (printStructure(value, places) !== printStructure(source, originals)) return undefined;
  const changed = places.filter(
    ({ id, quoteDepth }, index) =>
      id !== escapeTemplate(originals[index]?.id ?? '') || quoteDepth !== originals[index]?.quoteDepth,
  );
  return [...new Set(changed.map(({ name }) => name))];
}

function printStructure(value: string, places: readonly ScannedPlace[]): string {
  const edits = places.map(({ start, end }) => ({ from: start, to: end, insert: '0' }));
  return applyPlaceEdits(value, edits).replace(/\s/g, '');
}

/** Takes the fields from the rendered value, because an edit can be a template. */
function copyFields(rendered: string, other: string, targets: readonly ScannedPlace[]): string | undefined {
  if (targets.length === 0) return other;
  const jsonByName = new Map(
    scanPlaces(rendered).map(({ name, start, end }) => [name, rendered.slice(start, end)]),
  );
  // A template that renders an array or an object changes the structure.
  if (targets.some(({ name }) => !jsonByName.has(name))) return undefined;
  const edits = targets.map(({ name, start, end }) => ({
    from: start,
    to: end,
    insert: jsonByName.get(name) ?? '',
  }));
  return applyPlaceEdits(other, edits);
}
