/** Distinguishes failed messages from ordinary ones, which can forward a header such as `original-topic`. */
import { hasErrorHeaders } from '../../messages/deadLetter.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { readFailureReason } from '../../messages/readFailure.ts';
import { isDeadLetterName, isRetryName } from '../../naming/derivedTopics.ts';

export function showsFailure(record: StoredRecord): boolean {
  const { topic, headers } = record;
  if (isDeadLetterName(topic) || isRetryName(topic)) return true;
  return hasErrorHeaders(record) || readFailureReason(headers) !== undefined;
}
