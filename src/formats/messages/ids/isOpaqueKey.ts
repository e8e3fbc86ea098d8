/** Detects a key that must stay, because a new one would contradict a value that Eddy cannot rewrite. */
import { getIdValue, maxCandidates, maxTextLength } from './findIds.ts';
import { isSameId, type Place, scanPlaces, toPlaceKey } from './places.ts';

const keyPrefix = /^[a-z]+[:_-](?=\d+$|[\da-f-]{36}$)/i;

/**
 * @param places the places of one ID
 * @param value null for bytes without a schema
 * @param candidates all editable places of the message
 */
export function isOpaqueKey(
  places: readonly Place[],
  value: string | null,
  candidates: readonly Place[],
): boolean {
  if (!places.some(({ field }) => field === 'key')) return false;
  // A Protobuf message can be valid UTF-8.
  if (value === null || /[^\P{Cc}\s]/u.test(value)) return true;
  const known = new Set(candidates.map(toPlaceKey));
  const isOpaque = (place: Place): boolean => {
    if (places.some((own) => isSameId(own, place))) return false;
    if (place.id === value || /^\s*[<{]/.test(place.id)) return true;
    if (Math.max(place.name.length, place.id.length) > maxTextLength) return true;
    return known.size >= maxCandidates && !known.has(toPlaceKey(place));
  };
  const scanned = scanPlaces(value);
  // The scan ends at its limits for size and depth.
  const texts = [...scanned.filter(isOpaque).map(({ id }) => id), value.slice(scanned.at(-1)?.end)];
  let id = getIdValue(places);
  // Without a field that shows the ID, the key `order-7` can belong to `<id>7</id>`.
  if (places.every(({ field }) => field !== 'value')) id = id.replace(keyPrefix, '');
  const literal = id.replace(/[^\w]/g, '\\$&');
  // A short number occurs by chance in a token, or in a tag such as `<h3>`.
  const adjacent = /^\d+$/.test(literal) ? '[0-9A-Za-z]' : '[0-9]';
  const occurrence = new RegExp(`(?<!${adjacent})${literal}(?!${adjacent})`);
  return texts.some((text) => occurrence.test(text));
}
