/** Collects the IDs of recent messages, so that copies of a message can refer to entities that exist. */
import { headerText } from '../decoded.ts';
import type { ReceivedRecord } from '../message.ts';
import { keyText, scalarText } from './keyField.ts';
import { getEncoding, listValueFields, type RecentIds } from './topicShape.ts';

const maxIdLength = 200;

/** Skips the messages whose keys would need another format than the example's. */
export function listRecentIds(
  records: readonly ReceivedRecord[],
  example: ReceivedRecord,
): readonly RecentIds[] {
  const keyEncoding = getEncoding(example, 'key');
  return records
    .filter((record) => record.value !== null && getEncoding(record, 'key') === keyEncoding)
    .map(readIds);
}

function readIds(record: ReceivedRecord): RecentIds {
  const ids = new Map<string, string>();
  const add = (place: string, id: string | null | undefined): void => {
    if (id && id.length <= maxIdLength) ids.set(place, id);
  };
  add('key key', keyText(record));
  for (const field of listValueFields(record))
    if (!field.path.includes('[]')) add(`value ${field.path}`, scalarText(field));
  for (const [index, { key }] of record.headers.entries()) add(`headers ${key}`, headerText(record, index));
  return ids;
}
