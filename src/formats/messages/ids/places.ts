/**
 * Reads and writes the places of a message: its key, headers and fields, also in arrays and in JSON inside a
 * string. The webview uses it while the user is typing, so it accepts templates and unfinished edits.
 */
import { tokenizeJson } from '../../kafkaFile/service/looseJson.ts';
import type { MessageText } from '../../kafkaFile/variables/scope.ts';

export interface Place {
  readonly field: 'key' | 'value' | 'headers';
  /** `key`, a header's name, or a path such as `items[].sku`. The items of an array share one name. */
  readonly name: string;
  /** The text in the place, without quotes and escapes. */
  readonly id: string;
}

export interface PlaceChange extends Place {
  readonly nextId: string;
}

/** A place and its position. `start` and `end` include the quotes, and `from` and `to` exclude them. */
export interface ScannedPlace extends Place {
  readonly start: number;
  readonly from: number;
  readonly to: number;
  readonly end: number;
  /** The number of JSON strings around the text. */
  readonly quoteDepth: number;
}

export interface PlaceEdit {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

const maxQuoteDepth = 3;
const escapeSequences = /\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/g;

export function listPlaces({ key, value, headers }: MessageText): readonly ScannedPlace[] {
  return [
    ...scanPlaces(key ?? '', 'key', 'key'),
    ...scanPlaces(value ?? ''),
    ...headers.flatMap((header) => scanPlaces(header.value ?? '', 'headers', header.key)),
  ];
}

/** Changes only the places that still contain the expected text. */
export function writePlaces<Message extends MessageText>(
  message: Message,
  changes: readonly PlaceChange[],
): Message {
  const write = (text: string | null, field: Place['field'], name: string): string | null =>
    text && applyPlaceEdits(text, listPlaceEdits(text, changes, field, name));
  return {
    ...message,
    key: write(message.key, 'key', 'key'),
    value: write(message.value, 'value', ''),
    headers: message.headers.map((header) => ({
      ...header,
      value: write(header.value, 'headers', header.key),
    })),
  };
}

export function listPlaceEdits(
  text: string,
  changes: readonly PlaceChange[],
  field: Place['field'] = 'value',
  name = '',
): readonly PlaceEdit[] {
  if (!changes.some((change) => change.field === field)) return [];
  return scanPlaces(text, field, name).flatMap((place) => {
    let insert = changes.find((change) => isSameId(change, place))?.nextId;
    if (insert === undefined) return [];
    for (let depth = 0; depth < place.quoteDepth; depth++) insert = JSON.stringify(insert).slice(1, -1);
    return { from: place.from, to: place.to, insert };
  });
}

/** @param edits in document order */
export function applyPlaceEdits(text: string, edits: readonly PlaceEdit[]): string {
  const parts = edits.map(({ from, insert }, index) => text.slice(edits[index - 1]?.to ?? 0, from) + insert);
  return parts.join('') + text.slice(edits.at(-1)?.to ?? 0);
}

export function isSameId(left: Place, right: Place): boolean {
  return left.field === right.field && left.name === right.name && left.id === right.id;
}

/** Returns a name that is unique in the message. It is part of the stored counters, so it must not change. */
export function toPlaceKey({ field, name }: Omit<Place, 'id'>): string {
  if (field === 'key') return name;
  return field === 'value' ? `value.${name}` : `header.${name}`;
}

/** Returns the scalars of a JSON text, or else the whole text. */
export function scanPlaces(
  text: string,
  field: Place['field'] = 'value',
  rootName = '',
  quoteDepth = 0,
): readonly ScannedPlace[] {
  const toPlace = (name: string, id: string, start: number): ScannedPlace => {
    const end = start + id.length;
    return { field, name: name || field, id, start, from: start, to: end, end, quoteDepth };
  };
  if (quoteDepth >= maxQuoteDepth || !/^\s*(?:\{\s*"|\[\s*[{"\d].*\]\s*$|".*"$)/s.test(text))
    return [toPlace(rootName, text, 0)];
  const containerNames = new Map<number, string>();
  return tokenizeJson(text).flatMap(({ text: token, start, end, isName, path, parent }) => {
    if (isName) return [];
    let name = containerNames.get(parent) ?? rootName;
    if (text[parent] === '[') name += '[]';
    if (text[parent] === '{') name += (name && '.') + (path.at(-1) ?? '');
    if (token === '{' || token === '[') {
      containerNames.set(start, name);
      return [];
    }
    if (!token.startsWith('"')) return toPlace(name, token, start);
    const content = token.slice(1).replace(/"$/, '');
    const inner = scanPlaces(unescapeJson(content), field, name, quoteDepth + 1);
    const places = toEscapedPositions(inner, content, start + 1);
    return places.map((place) => (place.name === (name || field) ? { ...place, start, end } : place));
  });
}

/** Converts positions in the unescaped content of a string to positions in the text around the string. */
function toEscapedPositions(
  places: readonly ScannedPlace[],
  content: string,
  contentStart: number,
): readonly ScannedPlace[] {
  const escapes = content.matchAll(escapeSequences);
  let next = escapes.next().value;
  let shift = 0;
  // The positions must be converted in ascending order.
  const convert = (position: number): number => {
    for (; next !== undefined && next.index < position + shift; next = escapes.next().value)
      shift += next[0].length - 1;
    return contentStart + position + shift;
  };
  return places.map((place) => ({
    ...place,
    start: convert(place.start),
    from: convert(place.from),
    to: convert(place.to),
    end: convert(place.end),
  }));
}

/** Python and .NET escape all characters outside ASCII, and PHP escapes slashes. */
function unescapeJson(text: string): string {
  return text.replace(escapeSequences, (sequence) => JSON.parse(`"${sequence}"`));
}
