/** Derives registry subject names with the three strategies of Confluent's serializers. */
import type { RecordSide } from './wire.ts';

export type SubjectStrategy = 'TopicNameStrategy' | 'RecordNameStrategy' | 'TopicRecordNameStrategy';

/**
 * Returns the subject, or undefined if the strategy needs a record name and there is none.
 * @param recordName The full name of the record or message. Only `TopicNameStrategy` does not need it.
 */
export function getSubjectName(
  strategy: SubjectStrategy,
  topic: string,
  side: RecordSide,
  recordName?: string,
): string | undefined {
  if (strategy === 'TopicNameStrategy') return `${topic}-${side}`;
  if (recordName === undefined) return undefined;
  return strategy === 'RecordNameStrategy' ? recordName : `${topic}-${recordName}`;
}
