/** Reads one message of a retry or dead-letter topic, and finds its possible originals. */
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { hasRetryHeaders } from '../../../formats/messages/deadLetters/deadLetter.ts';
import { withEnvelopeHeaders } from '../../../formats/messages/deadLetters/failureEnvelope.ts';
import {
  type FailureOrigin,
  readFailedGroup,
  readFailureOrigin,
  readFailureReason,
} from '../../../formats/messages/deadLetters/readFailure.ts';
import { isDeadLetterName, isRetryName } from '../../../formats/naming/derivedTopics.ts';
import type { DecodedRecord } from '../../../formats/protocol/records.ts';
import type { DeadLetterLink } from '../../diagnosis/history/deadLetterLinks.ts';
import type { Match, OriginalFinder } from './originalFinder.ts';

export interface Letter {
  readonly link: DeadLetterLink;
  readonly timestamp: number;
  /** Several messages can match equally well. None of them is then linked. */
  readonly originals: readonly FailureOrigin[];
  readonly isPartial: boolean;
}

export function toLetter(
  { topic, partition }: TopicPartition,
  record: DecodedRecord,
  finder: OriginalFinder,
): Letter | 'gap' | undefined {
  const { offset, timestamp } = record;
  const headers = isDeadLetterName(topic) ? withEnvelopeHeaders(record) : record.headers;
  // Spring appends the headers of each failure, so the last ones show that a dead letter's reader has failed.
  const latestFirst = headers.toReversed();
  const latest = readFailureOrigin('', latestFirst);
  const isOfDeadLetter = latest !== undefined && isDeadLetterName(latest.topic);
  const origin = isOfDeadLetter ? latest : readFailureOrigin(topic, headers);
  let match: Match | 'gap' | undefined = origin && { originals: [origin] };
  if (isDeadLetterName(topic)) match ??= finder.find({ ...record, topic, headers });
  if (match === undefined || match === 'gap') return match;
  const { originals, inferredFrom, isPartial = false } = match;
  const kind = getKind(topic, record);
  const group = readFailedGroup(isOfDeadLetter ? latestFirst : headers);
  const reason = readFailureReason(headers);
  const link = { topic, partition, offset, kind, group, reason, inferredFrom };
  return { link, timestamp, originals, isPartial };
}

function getKind(topic: string, record: DecodedRecord): DeadLetterLink['kind'] {
  if (isRetryName(topic)) return 'retry';
  return isDeadLetterName(topic) || !hasRetryHeaders(record) ? 'deadLetter' : 'unknown';
}
