/** Selects the IDs that get new values, in the form and in its copies. The user's input stays. */
import { addTo } from '../../../base/multimap.ts';
import type { ProducerPlan } from '../../../formats/kafkaFile/plan.ts';
import { renderSeededText } from '../../../formats/kafkaFile/render.ts';
import type { TemplateFunctions } from '../../../formats/kafkaFile/template.ts';
import type { MessageText } from '../../../formats/kafkaFile/variables/scope.ts';
import { createId, endsWithUuid } from '../../../formats/messages/shape/createId.ts';
import type { DeclaredPayload } from '../../../formats/messages/shape/declaredPayload.ts';
import {
  findOwnIds,
  isEntityId,
  isMessageId,
  isProcessId,
} from '../../../formats/messages/shape/freshExample.ts';
import { hasIdName, listEqualFields, readKey, scalarText } from '../../../formats/messages/shape/keyField.ts';
import { removeQuotes } from '../../../formats/messages/shape/sampleKey.ts';
import {
  type JsonField,
  type KeyField,
  listShapes,
  listValueFields,
  type TopicShape,
} from '../../../formats/messages/shape/topicShape.ts';
import type { DashboardHost } from '../host/dashboardHost.ts';
import { createIdRaiser } from './createIdRaiser.ts';
import { IdCounters, type IdPlace, type RaiseId } from './idCounters.ts';
import { type Draft, draftLimits, type PlacedId } from './publishRequests.ts';
import { type IdChange, isSameId, replaceValueIds } from './replaceIds.ts';
import { includesPlace, listForeignIds, planRotation } from './rotateReferences.ts';

export interface Original {
  readonly draft: Draft;
  readonly plan: ProducerPlan;
  readonly functions: TemplateFunctions | undefined;
}

/** The constant IDs of a message. */
interface MessageIds {
  readonly key: string | undefined;
  readonly fields: readonly JsonField[];
  readonly headers: Draft['headers'];
}

export interface Variation {
  /** The IDs that get new values, or recent ones if they have `isCopied`, unless the user keeps them. */
  readonly ids: readonly PlacedId[];
  apply(text: MessageText): MessageText;
}

export type GetPayloads = (topic: string) => readonly DeclaredPayload[];

export class CopyVariation {
  readonly counters: IdCounters;
  readonly #getPayloads: GetPayloads;

  constructor(workspaceState: DashboardHost['state'], getPayloads: GetPayloads = () => []) {
    this.#getPayloads = getPayloads;
    this.counters = new IdCounters(workspaceState);
  }

  /** Marks the suggested IDs as used. Skips typed IDs, because they can be the maximum of their type. */
  advanceCounters(original: Original, shape: TopicShape | undefined): void {
    const { topic, suggestedIds } = original.draft;
    // A reference belongs to the application's counter, which the form must not continue.
    const references = listCopiedIds(suggestedIds);
    const found = suggestedIds && findIds(original, shape, findTypedIds(original, shape), references);
    if (found === undefined) return;
    this.counters.refresh();
    for (const [id, places] of groupPlacesById(found, shape)) this.counters.markUsed(topic, id, places);
  }

  /** Returns the next values of the suggested IDs, for display in the form. References and kept IDs stay. */
  listChanges(original: Original, shape: TopicShape | undefined, scope: 'all' | 'used'): readonly IdChange[] {
    const { draft } = original;
    const { topic, tombstone, suggestedIds = [] } = draft;
    if (tombstone || suggestedIds.length === 0) return [];
    const found = findIds(original, shape, findTypedIds(original, shape), listReferences(draft));
    if (found === undefined) return [];
    this.counters.refresh();
    const renewed = withoutKeptIds(found, draft);
    const renewedIds = selectSuggested(draft, renewed);
    const raise = createIdRaiser(original, toPlacedIds(renewed), this.#getPayloads(topic));
    return [...groupPlacesById(renewed, shape)].flatMap(([id, places]) => {
      const equalIds = renewedIds.filter((placed) => placed.id === id);
      if (scope === 'used' && !this.#isUsed(topic, id, places, renewedIds)) return [];
      const nextId = this.counters.createNext(topic, id, places, raise);
      return nextId === id ? [] : equalIds.map((placed) => ({ ...placed, nextId }));
    });
  }

  /**
   * Plans the copies. Returns undefined for a tombstone, because new keys would delete other messages.
   * @param start With `shown`, the first copy has the form's IDs, unless they are used.
   */
  plan(
    original: Original,
    shape: TopicShape | undefined,
    start: 'shown' | 'next' = 'next',
  ): Variation | undefined {
    const { draft } = original;
    if (draft.tombstone) return undefined;
    const references =
      draft.copies === 1
        ? listReferences(draft)
        : listCopiedIds(draft.suggestedIds?.filter(({ isNew }) => !isNew));
    const found = findIds(original, shape, findTypedIds(original, shape), references);
    if (found === undefined) return undefined;
    this.counters.refresh();
    const renewed = withoutKeptIds(found, draft);
    const { key, headers } = renewed;
    const placesById = groupPlacesById(renewed, shape);
    const raise = createIdRaiser(original, toPlacedIds(renewed), this.#getPayloads(draft.topic));
    const headerNames = headers.map((header) => header.key);
    const renewedIds = selectSuggested(draft, renewed);
    let usesShown = start === 'shown';
    const takeId = (id: string, places: readonly IdPlace[]): string => {
      if (!usesShown || this.#isUsed(draft.topic, id, places, renewedIds))
        return this.#createId(draft.topic, id, places, raise);
      this.counters.markUsed(draft.topic, id, places);
      return id;
    };
    const apply = (text: MessageText): MessageText => {
      const next = new Map([...placesById].map(([id, places]) => [id, takeId(id, places)]));
      usesShown = false;
      const renew = (id: string | null): string => next.get(id ?? '') ?? id ?? '';
      const changes = toPlacedIds(renewed).map((placed) => ({ ...placed, nextId: renew(placed.id) }));
      return {
        key: key === undefined ? text.key : (text.key ?? '').replace(key, () => renew(key)),
        value: text.value && replaceValueIds(text.value, changes),
        headers: text.headers.map((header) =>
          headerNames.includes(header.key)
            ? { ...header, value: renew(header.value) || header.value }
            : header,
        ),
      };
    };
    const ids = toPlacedIds(found);
    if (draft.copies === 1) return { ids, apply };
    const shown = renderSeededText(original.plan, 1, 0, original.functions);
    if ('problem' in shown) return undefined;
    const rotation = planRotation(draft, shown.value, shape, ids);
    return { ids: [...ids, ...rotation.ids], apply: (text) => rotation.apply(apply(text)) };
  }

  #isUsed(topic: string, id: string, places: readonly IdPlace[], renewedIds: readonly PlacedId[]): boolean {
    if (renewedIds.some((placed) => placed.id === id && mayExistInTopic(placed))) return true;
    return places.some(({ name }) => this.counters.isUsed(topic, name, id));
  }

  #createId(topic: string, id: string, places: readonly IdPlace[], raise: RaiseId): string {
    // A key such as `anna` gets a counter.
    return this.counters.takeNext(topic, isRenewable(id) ? id : `${id}-0`, places, raise);
  }
}

function selectSuggested({ suggestedIds = [] }: Draft, ids: MessageIds): readonly PlacedId[] {
  return suggestedIds.filter((placed) => toPlacedIds(ids).some((other) => isSameId(placed, other)));
}

/** Version 0.7 recorded neither the origin of an ID nor the random IDs that it had published. */
function mayExistInTopic({ isCopied }: PlacedId): boolean {
  return isCopied ?? true;
}

/** Returns the IDs that a consumer may look up. */
function listReferences(draft: Draft): readonly string[] {
  const ids = listCopiedIds(draft.suggestedIds);
  // A key such as `anna` was not generated.
  return isRenewable(draft.key) ? ids : [...ids, draft.key];
}

/** Omits the ID of a process, which is new whenever its entity is new. */
function listCopiedIds(ids: readonly PlacedId[] = []): readonly string[] {
  return ids
    .filter(({ isCopied, isForeign }) => isCopied && !isForeign)
    .filter(({ name }) => !isProcessId(name.slice(name.lastIndexOf('.') + 1)))
    .map(({ id }) => id);
}

function withoutKeptIds({ key, fields, headers }: MessageIds, { suggestedIds = [] }: Draft): MessageIds {
  const isKept = (field: PlacedId['field'], name: string): boolean =>
    suggestedIds.some((placed) => placed.isKept && placed.field === field && placed.name === name);
  return {
    key: isKept('key', 'key') ? undefined : key,
    fields: fields.filter(({ path }) => !isKept('value', path)),
    headers: headers.filter((header) => !isKept('headers', header.key)),
  };
}

/** Returns the IDs of a suggested message, within the limits of a draft. */
export function listSuggestedIds(sample: Original, shape: TopicShape | undefined): readonly PlacedId[] {
  const copiedTexts = new Set(listShapes(shape).flatMap(listCopiedTexts));
  const ids = listAllIds(sample, shape);
  const foreignIds = listForeignIds(sample.draft).filter(
    (placed) => !includesPlace(ids, placed) && copiedTexts.has(`${placed.name} ${placed.id}`),
  );
  return [...ids, ...foreignIds]
    .filter(({ name, id }) => Math.max(name.length, id.length) <= draftLimits.idLength)
    .slice(0, draftLimits.suggestedIds)
    .map((placed) => ({ ...placed, isCopied: copiedTexts.has(`${placed.name} ${placed.id}`) }));
}

/** Returns the constant IDs of any message, except those that the topic's messages use as references. */
export function listOwnIds(original: Original, shape: TopicShape | undefined): readonly PlacedId[] {
  if (original.draft.tombstone) return [];
  const copiedTexts = listShapes(shape).flatMap(listCopiedTexts);
  const suggestedIds = listSuggestedIds(original, shape).map((placed) => ({
    ...placed,
    isCopied: copiedTexts.some((text) => text.startsWith(`${placed.name} `)),
  }));
  const found = findIds(original, shape, new Set(), listReferences({ ...original.draft, suggestedIds }));
  const ownIds = found === undefined ? [] : toPlacedIds(found);
  return suggestedIds.filter((placed) => ownIds.some((other) => isSameId(placed, other)));
}

/** Returns the references that can get new values, if the user requests them. */
export function listReferenceIds(
  original: Original,
  shape: TopicShape | undefined,
  ownIds: readonly PlacedId[],
): readonly PlacedId[] {
  if (original.draft.tombstone) return [];
  return listSuggestedIds(original, shape).filter(
    (placed) => !placed.isForeign && isRenewable(placed.id) && !includesPlace(ownIds, placed),
  );
}

/** Returns `NAME TEXT` for the key and for each field and header that the example has not renewed. */
function listCopiedTexts({ example, renewedIds }: TopicShape): readonly string[] {
  if (renewedIds === undefined) return [];
  const key = removeQuotes(example.key);
  return toPlacedIds({ key, fields: listFields(example.value), headers: example.headers })
    .filter(({ name }) => !renewedIds.includes(name))
    .map(({ name, id }) => `${name} ${id}`);
}

/** A typed ID stays in every place that repeats it, so that the key still equals its field. */
function findTypedIds(original: Original, shape: TopicShape | undefined): ReadonlySet<string> {
  const { suggestedIds = [] } = original.draft;
  const isSuggested = (placed: PlacedId): boolean =>
    suggestedIds.some((other) => !other.isForeign && isSameId(placed, other));
  const typed = listAllIds(original, shape).filter((placed) => !isSuggested(placed));
  return new Set(typed.map(({ id }) => id));
}

function listAllIds(original: Original, shape: TopicShape | undefined): readonly PlacedId[] {
  const found = findIds(original, shape, new Set());
  return found === undefined ? [] : toPlacedIds(found);
}

function toPlacedIds({ key, fields, headers }: MessageIds): readonly PlacedId[] {
  const ids: PlacedId[] = [];
  if (key !== undefined) ids.push({ field: 'key', name: 'key', id: key });
  for (const field of fields) ids.push({ field: 'value', name: field.path, id: scalarText(field) ?? '' });
  for (const header of headers) ids.push({ field: 'headers', name: header.key, id: header.value });
  return ids;
}

function groupPlacesById(
  { key, fields, headers }: MessageIds,
  shape: TopicShape | undefined,
): ReadonlyMap<string, readonly IdPlace[]> {
  const places = new Map<string, IdPlace[]>();
  if (key !== undefined) addTo(places, key, { name: 'key', recentId: shape?.example.key });
  const recentFields = listFields(shape?.example.value ?? null);
  for (const field of fields) {
    const recent = recentFields.find(({ path }) => path === field.path);
    addTo(places, scalarText(field) ?? '', {
      name: `value.${field.path}`,
      recentId: recent && scalarText(recent),
    });
  }
  for (const header of headers) {
    const recent = shape?.example.headers.findLast((other) => other.key === header.key);
    addTo(places, header.value, { name: `header.${header.key}`, recentId: recent?.value });
  }
  return places;
}

/** Takes the key from the rendered value, because a template can give each of them a different text. */
export function withKeyFromField(text: MessageText, keyField: KeyField | undefined): MessageText {
  const key = keyField && readKey(listFields(text.value), keyField);
  return key === undefined ? text : { ...text, key };
}

function findIds(
  { draft, plan, functions }: Original,
  shape: TopicShape | undefined,
  typedIds: ReadonlySet<string>,
  references: readonly string[] = [],
): MessageIds | undefined {
  // An event ID can equal a reference by chance.
  const isFixed = (name: string, id = ''): boolean =>
    typedIds.has(id) || (references.includes(id) && isEntityId(name));
  // A text that differs between two renderings comes from a template, and stays as the template renders it.
  const first = renderSeededText(plan, 1, 0, functions);
  const second = renderSeededText(plan, 2, Date.UTC(2001, 1, 2), functions);
  if ('problem' in first || 'problem' in second) return undefined;
  const secondTexts = listFields(second.value.value).map(scalarText);
  const fields = listFields(first.value.value).filter(
    (field, index) => scalarText(field) === secondTexts[index],
  );
  const keyId = plan.keyFormat.name === 'schema' ? removeQuotes(draft.key) : draft.key;
  const isWord = plan.keyFormat.name === 'string' && /^[A-Za-z][\w-]{0,60}$/.test(keyId);
  const variesKey = !isBytes(draft.keyFormat) && (isRenewable(keyId) || isWord) && !keyId.includes('{{');
  const ownIds = findOwnIds(fields, draft.topic).filter((field) => isRenewable(scalarText(field) ?? ''));
  const equalFields = variesKey ? listEqualFields(fields, keyId) : [];
  const isTopicKey = ({ path }: JsonField): boolean => path === shape?.keyField?.path;
  const equalIds = equalFields.filter(isIdLike);
  const keyField =
    equalIds.find(isTopicKey) ?? equalIds.find((field) => ownIds.includes(field)) ?? equalIds[0];
  // A country such as `US` has no valid variants, and the key must still equal it.
  // A number can equal the key by chance.
  const repeatsData =
    keyField === undefined && equalFields.some((field) => isTopicKey(field) || field.node.type === 'string');
  const key = variesKey && !repeatsData && !isFixed('key', keyId) ? keyId : undefined;
  const untypedFields = fields.filter((field) => !isFixed(field.name, scalarText(field)));
  const varied = untypedFields.filter((field) => field === keyField || ownIds.includes(field));
  // A new order starts a new saga. A reply that only gets a new event ID still belongs to the existing one.
  const hasNewEntity = varied.some(({ name }) => isEntityId(name));
  const isNewProcess = (name: string, id = ''): boolean =>
    hasNewEntity && isProcessId(name) && isRenewable(id);
  const isVaried = (field: JsonField): boolean =>
    varied.includes(field) || (!field.path.includes('[]') && isNewProcess(field.name, scalarText(field)));
  const headers = draft.headers.filter(({ key: name, value, format }) => {
    if (isBytes(format) || value.includes('{{') || isFixed(name, value)) return false;
    const repeatsKey = value === key && /(?:id|key)$/i.test(name);
    return repeatsKey || isNewProcess(name, value) || (isMessageId(name) && isRenewable(value));
  });
  return { key, fields: untypedFields.filter(isVaried), headers };
}

function isIdLike(field: JsonField): boolean {
  if (hasIdName(field) || endsWithUuid(scalarText(field) ?? '')) return true;
  return /(?:key|number|identifier|ref|reference|[_-]no)$/i.test(field.name) || field.name.endsWith('No');
}

function isRenewable(id: string): boolean {
  return createId(id, [], (length) => '?'.repeat(length)) !== id;
}

function isBytes(format = ''): boolean {
  return ['string(base64)', 'string(hex)', 'empty', 'null'].includes(format);
}

function listFields(value: string | null): readonly JsonField[] {
  return listValueFields({ value: Buffer.from(value ?? '') });
}
