/** Defines which messages replace each other in log compaction. */
import { asBuffer } from './bytes.ts';
import type { StoredRecord } from './message.ts';

/** Kafka compacts each partition separately, so a message never replaces one in another partition. */
export function toCompactionId({ topic, partition, key }: StoredRecord): string {
  return `${topic} ${partition} ${key && asBuffer(key).toString('latin1')}`;
}
