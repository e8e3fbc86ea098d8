/**
 * Dead letters are messages that an application failed to process and moved to a separate topic. This module
 * finds their original topic and builds the message to send back.
 */

import { asBuffer, decodeUtf8 } from '../bytes.ts';
import { headerText } from '../decoded.ts';
import { decodeHeaders } from '../formats/headers.ts';
import type { MessageToSend, ReceivedRecord, RecordHeader } from '../message.ts';
import { findEmptyDeadLetterError } from './findEmptyDeadLetterError.ts';
import {
  isFrameworkFailureHeader,
  listFailureHeaders,
  originalTopicHeaders,
  readFailureOrigin,
} from './readFailure.ts';

interface DeadLetter {
  /** The topic that the message is in now. */
  readonly topic: string;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

/**
 * The headers with Spring Kafka's retry count and timestamps. If a redelivered message still had them, Spring
 * could stop retrying after the first failure.
 */
const retryHeaders = /^retry_topic-/;

/**
 * Returns the topic that the message originally came from. Returns undefined if no header names a topic, or
 * if the message is already in that topic. The first matching header is used, because later failures may add
 * headers that name a retry or dead letter topic.
 */
export function findOriginalTopic({
  topic,
  headers,
}: Pick<DeadLetter, 'topic' | 'headers'>): string | undefined {
  const first = headers.find(
    ({ key, value }) => originalTopicHeaders.has(key) && value !== null && value.length > 0,
  );
  const name = first?.value ? decodeUtf8(first.value) : undefined;
  return name === topic ? undefined : name;
}

/** Compares the position in the dead letter's headers. Without these headers, it compares the values. */
export function isDeadLetterOf(letter: DeadLetter, record: ReceivedRecord): boolean {
  if ((findOriginalTopic(letter) ?? record.topic) !== record.topic) return false;
  const { headers, value } = letter;
  // A message that was sent back and failed again has a later position too.
  const latest = readFailureOrigin(letter.topic, headers);
  if (latest?.partition === record.partition && latest.offset === record.offset) return true;
  const decoded = { headers: decodeHeaders(headers) };
  const [partition, offset] = ['partition', 'offset'].map((suffix) => {
    const index = headers.findIndex(({ key }) => isFrameworkFailureHeader(key) && key.endsWith(suffix));
    return headerText({ headers, decoded }, index);
  });
  if (partition && offset) return Number(partition) === record.partition && Number(offset) === record.offset;
  return value !== null && record.value !== null && asBuffer(value).equals(record.value);
}

/** Returns true for a framework's header that describes a failure or counts its retries. */
export function isErrorHeader(name: string): boolean {
  return isFrameworkFailureHeader(name) || retryHeaders.test(name);
}

export function isRetryHeader({ key }: RecordHeader): boolean {
  return retryHeaders.test(key);
}

export function hasRetryHeaders({ headers }: Pick<DeadLetter, 'headers'>): boolean {
  return headers.some(isRetryHeader);
}

export function hasErrorHeaders({ headers }: Pick<DeadLetter, 'headers'>): boolean {
  return headers.some(({ key }) => isFrameworkFailureHeader(key));
}

/**
 * Creates a new message with the same key and value. The timestamp is
 * reset, because retention could otherwise delete the message immediately. The publish pipeline removes
 * the retry headers.
 */
export function toRedeliveryMessage({ key, value, headers }: DeadLetter, keepsError: boolean): MessageToSend {
  // The pipeline rejects an empty dead letter, which it recognizes by its headers.
  const isEmpty = findEmptyDeadLetterError({ key, value, headers }) !== undefined;
  const removed = new Set(keepsError || isEmpty ? [] : listFailureHeaders(headers));
  const retained = headers.filter((header) => !removed.has(header));
  return { key: key ?? undefined, value, headers: retained };
}
