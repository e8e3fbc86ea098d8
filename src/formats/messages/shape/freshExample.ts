/**
 * Turns a recent message into a new one. Its own IDs and its trace get fresh values, so that consumers do not
 * treat it as a duplicate. References such as `customerId` stay, because a consumer may look them up.
 */

import { addTo } from '../../../base/multimap.ts';
import { escapeTemplate } from '../../kafkaFile/literal.ts';
import type { HeaderText, ProducerText } from '../../kafkaFile/producerText.ts';
import { parseJson, printJson } from '../../schema/exactJson.ts';
import { asBuffer, decodeUtf8 } from '../bytes.ts';
import { isErrorHeader } from '../deadLetters/deadLetter.ts';
import { headerText } from '../decoded.ts';
import type { ReceivedRecord } from '../message.ts';
import { createId, endsWithUuid, type RandomHex, splitCounter } from './createId.ts';
import { isSchemaHeader, isTracingHeader } from './headerKinds.ts';
import { isLaterEvent } from './isLaterEvent.ts';
import { hasIdName, keyText, scalarText } from './keyField.ts';
import {
  getEncoding,
  type JsonField,
  listJsonFields,
  listValueFields,
  type TopicShape,
} from './topicShape.ts';

/** Words that, followed by "id", identify a message instead of referring to something. */
const messageIdWords =
  /^(?:x|ce|kafka)?(?:|uu|gu|event|message|msg|request|correlation|trace|transaction|idempotency)$/;

/** Words that, followed by "id", identify the process that handles one entity. */
const processIdWords =
  /^(?:x|ce)?(?:saga|workflow|process|orchestration|execution|conversation|command)(?:instance|run)?$/;

/**
 * Returns IDs outside the sample, which a new counter value must also exceed.
 * @param place `key`, `value.PATH` or `header.NAME`
 */
export type ListUsedIds = (place: string) => readonly string[];

interface ExampleSample {
  /** The decoded sample, which a new counter value must exceed. */
  readonly records: readonly ReceivedRecord[];
  /** The records that have the example's type. */
  readonly peers: readonly ReceivedRecord[];
  readonly typeName: string | undefined;
  readonly listUsedIds?: ListUsedIds | undefined;
}

/**
 * Picks the first message with the newest key, among those with the most common encodings. Later messages
 * with the same key are often the results of processing it.
 * @param records decoded records, newest first
 */
export function pickExampleRecord<Received extends ReceivedRecord>(
  records: readonly Received[],
): Received | undefined {
  const withValue = records.filter(({ value }) => value !== null);
  const groups = new Map<string, Received[]>();
  for (const record of withValue.length > 0 ? withValue : records)
    addTo(
      groups,
      [getEncoding(record, 'key'), getEncoding(record, 'value'), record.headers.length > 0].join(),
      record,
    );
  const [largest = []] = [...groups.values()].sort((left, right) => right.length - left.length);
  const [newest] = largest;
  const hasNewestKey = ({ key, decoded }: Received): boolean =>
    key !== null &&
    asBuffer(key).equals(newest?.key ?? new Uint8Array()) &&
    decoded?.value?.schema?.id === newest?.decoded?.value?.schema?.id;
  return largest.findLast(hasNewestKey) ?? newest;
}

/** @param text the editable text of `record` */
export function toFreshExample(
  text: ProducerText,
  record: ReceivedRecord,
  sample: ExampleSample,
  randomHex: RandomHex,
): Pick<TopicShape, 'example' | 'renewedIds' | 'copiedIds'> {
  const { records, listUsedIds = () => [] } = sample;
  const isEditable = (format: string | undefined): boolean =>
    format !== 'string(base64)' && format !== 'empty';
  const json = record.decoded?.value?.json ?? (record.value && decodeUtf8(record.value)) ?? '';
  const root = isEditable(text.valueFormat) && /^\s*[[{]/.test(json) ? parseJson(json).node : undefined;
  const pretty = root && printJson(root, 'lines');
  const fields = listJsonFields(pretty === undefined ? undefined : parseJson(pretty).node);
  const topicIds = findOwnIds(fields, record.topic);
  const ownIds = topicIds.filter((field) => !refersToExisting(field, record.topic, sample));
  // An ID that appears in the key, the value and a header gets the same new value in all of them.
  const replacements = new Map<string, string>();
  const renew = (place: string, id: string | undefined, others: readonly (string | undefined)[]): void => {
    if (id !== undefined && !replacements.has(id))
      replacements.set(id, createId(id, [...others, ...listUsedIds(place)], randomHex));
  };
  const [key, keys] = [keyText(record), records.map(keyText)];
  const sampleFields = records.flatMap(listValueFields);
  for (const field of ownIds) {
    const id = scalarText(field);
    renew(`value.${field.path}`, id, [
      ...sampleFields.filter(({ path }) => path === field.path).map(scalarText),
      ...(id === key ? keys : []),
    ]);
  }
  const isReference = fields.some((field) => hasIdName(field) && scalarText(field) === key);
  const endsWithReference = topicIds.some((field) => !ownIds.includes(field) && endsWithId(key, field));
  if (!isReference && !endsWithReference && new Set(keys).size === keys.length) renew('key', key, keys);
  const isRenewed = (id = ''): boolean => (replacements.get(id) ?? id) !== id;
  const renewedIds = ownIds.filter((field) => isRenewed(scalarText(field))).map(({ path }) => path);
  const copiedIds = ownIds
    .filter((field) => scalarText(field) && !isRenewed(scalarText(field)))
    .map(({ path }) => path);
  const headers = text.headers.flatMap((header, index): readonly HeaderText[] => {
    // The encoder puts the schema ID in front of the payload.
    if (isErrorHeader(header.key) || (isSchemaHeader(header.key) && isEditable(text.valueFormat))) return [];
    if (!isEditable(header.format)) return [header];
    if (isTracingHeader(header.key)) return [{ ...header, value: renewTrace(header.value, randomHex) }];
    const id = headerText(record, index) ?? undefined;
    if (id === undefined || !isMessageId(header.key)) return [header];
    renew(
      `header.${header.key}`,
      id,
      records.map(
        (other) =>
          headerText(
            other,
            other.headers.findIndex(({ key: name }) => name === header.key),
          ) ?? undefined,
      ),
    );
    if (isRenewed(id)) renewedIds.push(header.key);
    else copiedIds.push(header.key);
    return [{ ...header, value: escapeTemplate(replacements.get(id) ?? id) }];
  });
  const newKey = key === undefined || !isEditable(text.keyFormat) ? undefined : replacements.get(key);
  if (newKey !== undefined && newKey !== key) renewedIds.unshift('key');
  const example: ProducerText = {
    ...text,
    key:
      newKey === undefined
        ? text.key
        : escapeTemplate(text.key.startsWith('"') && !key?.startsWith('"') ? JSON.stringify(newKey) : newKey),
    value: pretty === undefined ? text.value : escapeTemplate(replaceFields(pretty, ownIds, replacements)),
    headers,
  };
  return { example, renewedIds: [...new Set(renewedIds)], copiedIds };
}

/** Returns true for the key `order-7` or `ORD-007` and the ID `7`, but not for `order-17`. */
function endsWithId(key: string | undefined, field: JsonField): boolean {
  const id = scalarText(field);
  if (key === undefined || !id) return false;
  if (/^\d+$/.test(id)) return splitCounter(key)?.value.toString() === id;
  return key.endsWith(id);
}

/** Returns true if the ID identifies something that existed before the message, such as a product. */
function refersToExisting(
  { name, path }: JsonField,
  topic: string,
  { records, peers, typeName }: ExampleSample,
): boolean {
  const isPlainId = getIdWord(name) === '';
  // A repeated event ID is a duplicate, which a consumer may drop.
  if (isMessageId(name) && !isPlainId) return false;
  // With a single type, a repeated `id` marks later states of an entity. The example is the first one.
  if (isPlainId && peers.length === records.length) return false;
  const ids = peers
    .flatMap(listValueFields)
    .filter((field) => field.path === path)
    .flatMap((field) => scalarText(field) ?? []);
  if (new Set(ids).size < ids.length) return true;
  // A few messages may have no repetition yet, but `ProductReserved` still needs an existing product.
  return !isPlainId && isLaterEvent(typeName, topic);
}

/**
 * Returns `id`, `eventId` and similar fields. Without a top-level `id`, the field that is named after the
 * topic counts too: `orderId`, but not `customerId`, in `customer-orders`. A nested `id` belongs to a part of
 * the message, such as its customer.
 */
export function findOwnIds(fields: readonly JsonField[], topic: string): readonly JsonField[] {
  const candidates = fields.filter(
    ({ name, path }) => !path.includes('[]') && (getIdWord(name) !== '' || path === name),
  );
  const positionInTopic = ({ name }: JsonField): number => {
    const word = getIdWord(name) ?? '';
    return word.length > 2 && !isMessageId(name) ? toLetters(topic).lastIndexOf(word) : -1;
  };
  const hasPlainId = candidates.some(({ name }) => getIdWord(name) === '');
  const lastPosition = hasPlainId ? -1 : Math.max(...candidates.map(positionInTopic));
  const entityIds = candidates.filter(
    (field) => lastPosition >= 0 && positionInTopic(field) === lastPosition,
  );
  // An envelope repeats the entity's ID, for example as `aggregateId`. Numbers can be equal by chance.
  const entityUuids = entityIds.flatMap((field) => scalarText(field) ?? []).filter(endsWithUuid);
  return candidates.filter(
    (field) =>
      isMessageId(field.name) || entityIds.includes(field) || entityUuids.includes(scalarText(field) ?? ''),
  );
}

export function isMessageId(name: string): boolean {
  return messageIdWords.test(getIdWord(name) ?? '-');
}

export function isEntityId(name: string): boolean {
  return /^_?id$/i.test(name) || !isMessageId(name);
}

export function isProcessId(name: string): boolean {
  return processIdWords.test(getIdWord(name) ?? '');
}

/** Returns `order` for `order_id`, and undefined for a name that is not an ID. */
function getIdWord(name: string): string | undefined {
  return /^(.*?)(?:id|(?<=idempotency)key)$/.exec(toLetters(name))?.[1];
}

function toLetters(text: string): string {
  return text.toLowerCase().replace(/[^a-z]/g, '');
}

/** Replaces the trace ID and the span ID, and keeps the version and the flags. */
function renewTrace(header: string, randomHex: RandomHex): string {
  return header.replace(/\b(?:[\da-f]{32}|[\da-f]{16})\b/g, (id) => randomHex(id.length));
}

export function replaceFields(
  json: string,
  fields: readonly JsonField[],
  replacements: ReadonlyMap<string, string>,
): string {
  return fields.reduceRight((text, field) => {
    const { type, start, end } = field.node;
    const id = replacements.get(scalarText(field) ?? '');
    return id === undefined
      ? text
      : text.slice(0, start) + (type === 'string' ? JSON.stringify(id) : id) + text.slice(end);
  }, json);
}
