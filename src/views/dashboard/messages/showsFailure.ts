/** Distinguishes failed messages from ordinary ones, which can forward a header such as `original-topic`. */
import { hasErrorHeaders } from '../../../formats/messages/deadLetters/deadLetter.ts';
import { readFailureReason } from '../../../formats/messages/deadLetters/readFailure.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { isFailureName } from '../../../formats/naming/derivedTopics.ts';

export function showsFailure(record: StoredRecord): boolean {
  const { topic, headers } = record;
  if (isFailureName(topic)) return true;
  return hasErrorHeaders(record) || readFailureReason(headers) !== undefined;
}
