/** Gives the references of many copies the values of recent messages, because a consumer may look them up. */
import { isDeepStrictEqual } from 'node:util';
import type { MessageText } from '../../../formats/kafkaFile/variables/scope.ts';
import { isEntityId, isMessageId } from '../../../formats/messages/shape/freshExample.ts';
import { isIncidentalHeader } from '../../../formats/messages/shape/headerKinds.ts';
import { scalarText } from '../../../formats/messages/shape/keyField.ts';
import { removeQuotes } from '../../../formats/messages/shape/sampleKey.ts';
import { selectTypeShape } from '../../../formats/messages/shape/selectTypeShape.ts';
import {
  type JsonField,
  listValueFields,
  type RecentIds,
  type TopicShape,
} from '../../../formats/messages/shape/topicShape.ts';
import { idNamePattern } from './listCopyNotes.ts';
import type { Draft, PlacedId } from './publishRequests.ts';
import { replaceValueIds } from './replaceIds.ts';

interface Rotation {
  /** The references that the user has not changed, including the kept ones. */
  readonly ids: readonly PlacedId[];
  apply(text: MessageText): MessageText;
}

/** Returns the fields and headers such as `customerId`. A nested `id` belongs to the data around it. */
export function listForeignIds({ value, headers }: Draft): readonly PlacedId[] {
  const isReference = (name: string): boolean =>
    idNamePattern.test(name) && !isMessageId(name) && !/type|schema/i.test(name);
  const inValue = listFields(value)
    .filter(({ name, path }) => isReference(name) && !path.includes('[]'))
    .map((field): PlacedId => ({ field: 'value', name: field.path, id: scalarText(field) ?? '' }));
  const inHeaders = headers
    .filter(({ key, format }) => isReference(key) && !isIncidentalHeader(key) && !format)
    .map((header): PlacedId => ({ field: 'headers', name: header.key, id: header.value }));
  return [...inValue, ...inHeaders]
    .filter(({ id }) => id !== '')
    .map((placed) => ({ ...placed, isForeign: true }));
}

/**
 * Each copy takes all its references from one message, so that an order stays with its customer.
 * @param shown the draft with rendered templates
 * @param renewed the IDs that get new values instead
 */
export function planRotation(
  draft: Draft,
  shown: MessageText,
  shape: TopicShape | undefined,
  renewed: readonly PlacedId[],
): Rotation {
  const { suggestedIds = [] } = draft;
  const references = suggestedIds.filter(
    (placed) => placed.isCopied && !includesPlace(renewed, placed) && readId(shown, placed) !== undefined,
  );
  // A typed or composite key stays, and so must the IDs that it contains.
  const hasFixedKey = !suggestedIds.some(
    (placed) => placed.field === 'key' && readId(shown, placed) === placed.id,
  );
  const isInKey = (id: string): boolean => hasFixedKey && toWords(shown.key ?? '').includes(toWords(id));
  const ids = references.filter((placed) => readId(shown, placed) === placed.id && !isInKey(placed.id));
  const rotated = ids.filter(({ isKept }) => !isKept);
  const numberPlaces = listFields(shown.value)
    .filter(({ node }) => node.type === 'number')
    .map(({ path }) => `value ${path}`);
  const fits = (recent: RecentIds, placed: PlacedId): boolean => {
    const id = recent.get(toPlace(placed));
    if (id === undefined) return false;
    if (!rotated.includes(placed)) return id === readId(shown, placed);
    return !numberPlaces.includes(toPlace(placed)) || /^-?(?:0|[1-9]\d*)$/.test(id);
  };
  const rows = selectRecentIds(shown, shape)
    .filter((recent) => references.every((placed) => fits(recent, placed)))
    .map((recent) => rotated.map((placed) => ({ ...placed, id: recent.get(toPlace(placed)) ?? '' })));
  // Several events of one new order must all have the same customer.
  const repeatsEntity = suggestedIds.some(
    (placed) =>
      placed.field === 'value' &&
      !placed.isCopied &&
      isEntityId(placed.name.replace(/.*\./, '')) &&
      (placed.isKept || !includesPlace(renewed, placed)),
  );
  const turns = repeatsEntity ? [] : [...new Map(rows.map((row) => [JSON.stringify(row), row])).values()];
  // The first copy has the values that the form shows.
  let count = Math.max(
    0,
    turns.findIndex((row) => isDeepStrictEqual(row, rotated)),
  );
  return {
    ids: ids.filter(({ isForeign, isKept }) => !isForeign || isKept || turns.length > 0),
    apply: (text) => writeIds(text, turns[count++ % turns.length] ?? []),
  };
}

export function includesPlace(ids: readonly PlacedId[], placed: PlacedId): boolean {
  return ids.some((other) => toPlace(other) === toPlace(placed));
}

function selectRecentIds(text: MessageText, shape: TopicShape | undefined): readonly RecentIds[] {
  if (shape === undefined) return [];
  const headers = text.headers.map(({ key, value }) => ({ key, value: Buffer.from(value ?? '') }));
  return selectTypeShape({ value: Buffer.from(text.value ?? ''), headers }, shape, 1).recentIds ?? [];
}

function readId(text: MessageText, { field, name }: PlacedId): string | undefined {
  if (field === 'key') return removeQuotes(text.key ?? '') || undefined;
  if (field === 'headers') return text.headers.findLast(({ key }) => key === name)?.value ?? undefined;
  const found = listFields(text.value).find(({ path }) => path === name);
  return found && scalarText(found);
}

function writeIds(text: MessageText, ids: readonly PlacedId[]): MessageText {
  if (ids.length === 0) return text;
  const findId = (place: string): string | undefined => ids.find((placed) => toPlace(placed) === place)?.id;
  let { key, value } = text;
  const keyId = findId('key key');
  // A key with a schema is quoted.
  if (keyId !== undefined) key = key?.startsWith('"') ? JSON.stringify(keyId) : keyId;
  const changes = ids.map((placed) => ({ ...placed, id: readId(text, placed) ?? '', nextId: placed.id }));
  value &&= replaceValueIds(value, changes);
  const headers = text.headers.map((header) => ({
    ...header,
    value: findId(`headers ${header.key}`) ?? header.value,
  }));
  return { key, value, headers };
}

function toPlace({ field, name }: PlacedId): string {
  return `${field} ${name}`;
}

function toWords(text: string): string {
  return ` ${text} `.replace(/[^\p{L}\d]+/gu, ' ');
}

function listFields(value: string | null): readonly JsonField[] {
  return listValueFields({ value: Buffer.from(value ?? '') });
}
