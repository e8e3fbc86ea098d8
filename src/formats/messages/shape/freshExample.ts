/**
 * Turns a recent message into a new one. Its own IDs and its trace get fresh values, so that consumers do not
 * treat it as a duplicate. References such as `customerId` stay, because a consumer may look them up.
 */

import { escapeTemplate } from '../../kafkaFile/literal.ts';
import type { HeaderText, ProducerText } from '../../kafkaFile/producerText.ts';
import type { MessageText } from '../../kafkaFile/variables/scope.ts';
import { parseJson, printJson } from '../../schema/exactJson.ts';
import { asBuffer, decodeUtf8 } from '../bytes.ts';
import { isErrorHeader } from '../deadLetters/deadLetter.ts';
import { decodedText, headerText } from '../decoded.ts';
import { createId, isRenewable, type RandomHex } from '../ids/createId.ts';
import {
  changeId,
  findIds,
  getIdValue,
  type IdEvidence,
  listIdCandidates,
  listRecentValues,
  type MessageId,
} from '../ids/findIds.ts';
import { isOpaqueKey } from '../ids/isOpaqueKey.ts';
import { type Place, writePlaces } from '../ids/places.ts';
import type { ReceivedRecord } from '../message.ts';
import { isIncidentalHeader, isSchemaHeader, isTracingHeader } from './headerKinds.ts';
import { getEncoding, type RecentTraffic } from './topicShape.ts';

const byteFormats = ['string(base64)', 'string(hex)'];

/**
 * Picks the first message with the newest key, among those with the most common encodings. Later messages
 * with the same key are often the results of processing it.
 * @param records decoded records, newest first
 */
export function pickExampleRecord<Received extends ReceivedRecord>(
  records: readonly Received[],
): Received | undefined {
  const withValue = records.filter(({ value }) => value !== null);
  const groups = Map.groupBy(withValue.length > 0 ? withValue : records, (record) =>
    [getEncoding(record, 'key'), getEncoding(record, 'value'), record.headers.length > 0].join(),
  );
  const [largest = []] = [...groups.values()].sort((left, right) => right.length - left.length);
  const [newest] = largest;
  const hasNewestKey = ({ key, decoded }: Received): boolean =>
    key !== null &&
    asBuffer(key).equals(newest?.key ?? new Uint8Array()) &&
    decoded?.value?.schema?.id === newest?.decoded?.value?.schema?.id;
  return largest.findLast(hasNewestKey) ?? newest;
}

export function toMessageText(record: ReceivedRecord): MessageText {
  const [key = null, value = null] = (['key', 'value'] as const).map(
    (side) => decodedText(record.decoded?.[side]) ?? (record[side] && decodeUtf8(record[side])),
  );
  const headers = record.headers.map((header, index) => ({
    key: header.key,
    value: headerText(record, index) ?? null,
  }));
  return { key, value, headers };
}

/**
 * Returns the message with its original IDs as `copy`, and with the new ones as `example`.
 * @param text the editable text of `traffic.source`
 */
export function toFreshExample(
  text: ProducerText,
  traffic: RecentTraffic,
  randomHex: RandomHex,
): { readonly copy: ProducerText; readonly example: ProducerText; readonly ids: readonly MessageId[] } {
  const json = traffic.source.value ?? '';
  const root = isText(text.valueFormat) && /^\s*[[{]/.test(json) ? parseJson(json).node : undefined;
  const headers = text.headers.flatMap((header): readonly HeaderText[] => {
    // The encoder puts the schema ID in front of the payload.
    if (isErrorHeader(header.key) || (isSchemaHeader(header.key) && isText(text.valueFormat))) return [];
    if (!isText(header.format) || !isTracingHeader(header.key)) return [header];
    return [{ ...header, value: renewTrace(header.value, randomHex) }];
  });
  const copy = { ...text, headers, value: root ? escapeTemplate(printJson(root, 'lines')) : text.value };
  const ids = findEditableIds(copy, traffic);
  const changes = ids
    .filter(hasNewValue)
    .flatMap(({ places }) =>
      changeId(places, createId(getIdValue(places), listRecentValues(places, traffic.all), randomHex)),
    );
  return { copy, example: writePlaces(copy, changes), ids };
}

/** Finds the IDs of a message. A copied key stays if the value may contain it where Eddy cannot write. */
export function findEditableIds(text: ProducerText, evidence: IdEvidence): readonly MessageId[] {
  const candidates = listEditablePlaces(text);
  const ids = findIds(candidates, evidence);
  if (evidence.peers.length === 0) return ids;
  const value = byteFormats.includes(text.valueFormat) ? null : text.value;
  return ids.map((id) => {
    const isOpaque = (id.isNew || id.isUndecided) && isOpaqueKey(id.places, value, candidates);
    return isOpaque ? { places: id.places, isNew: false } : id;
  });
}

/** Returns false for a reference, and for an ID of an unknown style. */
export function hasNewValue({ isNew, places }: MessageId): boolean {
  return isNew && isRenewable(getIdValue(places));
}

/** Returns the places that can contain an ID. Omits bytes and the headers of frameworks. */
export function listEditablePlaces(text: ProducerText): readonly Place[] {
  if (text.tombstone) return [];
  const candidates = listIdCandidates({
    key: isText(text.keyFormat) ? text.key : null,
    value: isText(text.valueFormat) ? text.value : null,
    headers: text.headers.filter(({ key, format }) => isText(format) && !isIncidentalHeader(key)),
  });
  return [...candidates.values()];
}

function isText(format = ''): boolean {
  return ![...byteFormats, 'empty', 'null'].includes(format);
}

/** Replaces the trace ID and the span ID, and keeps the version and the flags. */
function renewTrace(header: string, randomHex: RandomHex): string {
  return header.replace(/\b(?:[\da-f]{32}|[\da-f]{16})\b/g, (id) => randomHex(id.length));
}
