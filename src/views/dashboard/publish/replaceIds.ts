/** Finds and replaces IDs in the text of a draft. The webview uses it too, while the user is typing. */
import type { Draft, PlacedId } from './publishRequests.ts';

export interface IdChange extends PlacedId {
  readonly nextId: string;
}

/** The position of an ID in a value, without its quotes. */
interface IdRange<Id> {
  readonly from: number;
  readonly to: number;
  readonly placed: Id;
}

/** Matches a string with an optional colon, a number, or a bracket. An unclosed string ends with its line. */
const tokens = /"([^"\\\n]*(?:\\.[^"\\\n]*)*)"?(\s*:)?|-?\d[\w.+-]*|[{}[\]]/g;

/** Matches a field of the JSON inside a string. The groups are its name and its unquoted value. */
const embeddedFields = /\\"([^"\\]+)\\" ?: ?(?:\\")?([^"\\,}]+)/g;

/** Unlike a JSON parser, it accepts templates and unfinished edits. It skips the content of arrays. */
export function findIdRanges<Id extends PlacedId>(value: string, ids: readonly Id[]): readonly IdRange<Id>[] {
  const valueIds = ids.filter(({ field }) => field === 'value');
  if (valueIds.length === 0) return [];
  const ranges: IdRange<Id>[] = [];
  const path: string[] = [];
  for (const match of value.matchAll(tokens)) {
    const [token, content, colon] = match;
    const text = content ?? token;
    if (token === '{' || token === '[') path.push(token);
    else if (token === '}' || token === ']') path.pop();
    else if (colon !== undefined) path.splice(-1, 1, unescapeJson(text));
    else {
      const scalar = unescapeJson(text);
      const placed = valueIds.find(({ name, id }) => id === scalar && name === path.join('.'));
      const from = content === undefined ? match.index : match.index + 1;
      if (placed !== undefined) ranges.push({ from, to: from + text.length, placed });
      else if (text.startsWith('{')) ranges.push(...findEmbeddedRanges(text, from, valueIds));
    }
  }
  return ranges;
}

/** An envelope can repeat its IDs in a payload that is a JSON string. */
function findEmbeddedRanges<Id extends PlacedId>(
  text: string,
  offset: number,
  ids: readonly Id[],
): readonly IdRange<Id>[] {
  return [...text.matchAll(embeddedFields)].flatMap((match) => {
    const [token, name, id] = match;
    const placed = ids.find((other) => other.name === name && other.id === id);
    // The payload's own `id` can equal the envelope's by chance.
    if (placed === undefined || name === 'id') return [];
    const to = offset + match.index + token.length;
    return { from: to - placed.id.length, to, placed };
  });
}

export function listIdEdits(
  value: string,
  changes: readonly IdChange[],
): readonly { readonly from: number; readonly to: number; readonly insert: string }[] {
  return findIdRanges(value, changes).map(({ from, to, placed }) => ({
    from,
    to,
    insert: escapeJson(placed.nextId),
  }));
}

export function replaceValueIds(value: string, changes: readonly IdChange[]): string {
  return listIdEdits(value, changes).reduceRight(
    (text, { from, to, insert }) => text.slice(0, from) + insert + text.slice(to),
    value,
  );
}

/** An ID that the user has edited or kept stays in all places, so that a key still equals its field. */
export function replaceIds(draft: Draft, offered: readonly IdChange[]): Draft {
  const fixedIds = offered.filter((change) => !isReplaceable(draft, change)).map(({ id }) => id);
  const changes = [...offered, ...listRepeats(draft, offered)].filter(({ id }) => !fixedIds.includes(id));
  if (changes.length === 0) return draft;
  const findNext = (placed: PlacedId): string | undefined =>
    changes.find((change) => isSameId(change, placed))?.nextId;
  const keyChange = changes.find(({ field }) => field === 'key');
  return {
    ...draft,
    key: keyChange === undefined ? draft.key : draft.key.replace(keyChange.id, () => keyChange.nextId),
    value: replaceValueIds(draft.value, changes),
    headers: draft.headers.map((header) => ({
      ...header,
      value: findNext({ field: 'headers', name: header.key, id: header.value }) ?? header.value,
    })),
    suggestedIds: draft.suggestedIds?.map((placed) => {
      const id = findNext(placed);
      return id === undefined ? placed : { ...placed, id, isCopied: false };
    }),
  };
}

export function isSameId(left: PlacedId, right: PlacedId): boolean {
  return left.field === right.field && left.name === right.name && left.id === right.id;
}

/** The host finds no fields in invalid JSON. They must still follow the key or header that they repeat. */
function listRepeats(draft: Draft, offered: readonly IdChange[]): readonly IdChange[] {
  if (offered.some(({ field }) => field === 'value')) return [];
  return (draft.suggestedIds ?? [])
    .filter(({ field, isCopied }) => field === 'value' && !isCopied)
    .flatMap((placed) => {
      const nextId = offered.find(({ id }) => id === placed.id)?.nextId;
      return nextId === undefined ? [] : [{ ...placed, nextId }];
    })
    .filter((change) => isReplaceable(draft, change));
}

function isReplaceable(draft: Draft, change: IdChange): boolean {
  const { field, name, id } = change;
  if (!draft.suggestedIds?.some((placed) => isSameId(placed, change) && !placed.isKept)) return false;
  // A key with a schema is quoted.
  if (field === 'key') return draft.key === id || draft.key === `"${id}"`;
  if (field === 'headers') return draft.headers.some(({ key, value }) => key === name && value === id);
  return findIdRanges(draft.value, [change]).length > 0;
}

/** Python and .NET escape all characters outside ASCII, and PHP escapes slashes. */
function unescapeJson(text: string): string {
  return text.replace(/\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/g, (sequence) => JSON.parse(`"${sequence}"`));
}

function escapeJson(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}
