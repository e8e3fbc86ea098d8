/**
 * Under which subjects a registry has the schemas of a topic: the three strategies of Confluent's
 * serializers.
 */
import type { RecordSide } from './wire.ts';

export type SubjectStrategy = 'TopicNameStrategy' | 'RecordNameStrategy' | 'TopicRecordNameStrategy';

/**
 * @param recordName full name of the record or message; only the first strategy does without
 * @returns undefined where the strategy needs a name and the schema has none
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
