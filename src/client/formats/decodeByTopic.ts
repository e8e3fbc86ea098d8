/** Decodes a batch that has the records of several topics. */
import type { StoredRecord } from '../../formats/messages/message.ts';

type Records = readonly StoredRecord[];

/**
 * Preserves the order of the records.
 * @param decode decodes the records of one topic, or returns undefined to leave them unchanged
 */
export async function decodeByTopic(
  records: Records,
  decode: (topic: string, topicRecords: Records) => Promise<Records> | undefined,
): Promise<Records> {
  const byTopic = Map.groupBy(records, (record) => record.topic);
  const decoded = new Map<string, Iterator<StoredRecord, undefined> | undefined>();
  for (const [topic, topicRecords] of byTopic)
    decoded.set(topic, (await decode(topic, topicRecords))?.values());
  return records.map((record) => decoded.get(record.topic)?.next().value ?? record);
}
