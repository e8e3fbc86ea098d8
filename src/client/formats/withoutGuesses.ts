/** Removes the results of detection from a message, because programs that read an output expect its bytes. */
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { RecordField } from '../schemas/topicChoices.ts';

/** @param retains selects the guesses that stay. For a header, it must also select a chosen format. */
export function withoutGuesses(
  record: StoredRecord,
  retains: (field: RecordField, format?: string) => boolean = () => false,
): StoredRecord {
  const { decoded } = record;
  if (decoded === undefined) return record;
  const [key, value] = (['key', 'value'] as const).map((side) => {
    const payload = decoded[side];
    return payload?.isDetected && !retains(side, payload.format) ? undefined : payload;
  });
  const headers = decoded.headers?.map((text, index) =>
    retains(`header:${record.headers[index]?.key}`) ? text : undefined,
  );
  return { ...record, decoded: { key, value, headers } };
}
