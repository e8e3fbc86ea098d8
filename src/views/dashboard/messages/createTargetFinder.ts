/** Determines the topic and partition to which Send Back and Edit and resend publish a dead letter. */
import { withEnvelopeHeaders } from '../../../formats/messages/deadLetters/failureEnvelope.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { findDerivedTopics } from '../../../formats/naming/derivedTopics.ts';
import { type DeadLetterOwner, findDeadLetterOwner } from '../../../formats/naming/findDeadLetterOwner.ts';

export type TargetFinder = (record: StoredRecord) => DeadLetterOwner | undefined;

export function createTargetFinder(topics: readonly string[], groupIds: readonly string[]): TargetFinder {
  const derivedTopics = findDerivedTopics(new Set(topics), new Set(groupIds));
  return (record) => {
    const owner = findDeadLetterOwner(record, derivedTopics);
    // The owner's consumers cannot read a value that wraps the original together with its error.
    if (owner === undefined || withEnvelopeHeaders(record) !== record.headers) return undefined;
    return owner;
  };
}
