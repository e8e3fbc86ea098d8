/** Finds the topic that a dead letter belongs to. */

import { decodeUtf8 } from '../messages/bytes.ts';
import { findOriginHeader, readOriginalPartition } from '../messages/deadLetters/readFailure.ts';
import type { ReceivedRecord } from '../messages/message.ts';
import type { DerivedTopic } from './derivedTopics.ts';

export interface DeadLetterOwner {
  readonly topic: string;
  /** The original partition, if a header names it. It may no longer exist. */
  readonly partition: number | undefined;
}

/**
 * A header takes precedence over the topic's name, because several topics can share a dead-letter topic.
 * @param derivedTopics the result of `findDerivedTopics`, which Flow and `doctor` show
 */
export function findDeadLetterOwner(
  { topic, headers }: Pick<ReceivedRecord, 'topic' | 'headers'>,
  derivedTopics: ReadonlyMap<string, DerivedTopic>,
): DeadLetterOwner | undefined {
  const header = findOriginHeader(headers);
  if (header?.value) {
    const name = decodeUtf8(header.value);
    if (name !== topic) return { topic: name, partition: readOriginalPartition(headers, header.key) };
  }
  const derived = derivedTopics.get(topic);
  return derived?.kind === 'deadLetter' ? { topic: derived.owner, partition: undefined } : undefined;
}
