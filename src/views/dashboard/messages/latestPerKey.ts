/**
 * Applies log compaction to the records that are read. As in Kafka, a record replaces the earlier records
 * with the same key in its partition, and a tombstone only removes them.
 */
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { toCompactionId } from '../../../formats/messages/toCompactionId.ts';

export class LatestPerKey {
  readonly #maxKeys: number;
  /** The offset of each key's latest value, from the least recently updated key. */
  readonly #offsets = new Map<string, number>();
  /** The offsets of replaced records that may still be in a list, by topic and partition. */
  readonly #outdated = new Map<string, Set<number>[]>();

  /** @param maxKeys the number of keys to remember. It must exceed the number of records in the lists. */
  constructor(maxKeys: number) {
    this.#maxKeys = maxKeys;
  }

  get hasOutdated(): boolean {
    return this.#outdated.size > 0;
  }

  /**
   * Returns the last record of each key, including tombstones. Records without a key are dropped.
   * @param records In offset order within each partition.
   */
  compact(records: readonly StoredRecord[]): readonly StoredRecord[] {
    const keyed = records.filter(({ key }) => key !== null);
    return [...new Map(keyed.map((record) => [toCompactionId(record), record])).values()];
  }

  /** Marks the earlier records with these keys as outdated. */
  update(records: readonly StoredRecord[]): void {
    for (const record of records) {
      const keyId = toCompactionId(record);
      const previous = this.#offsets.get(keyId);
      if (previous !== undefined) this.#markOutdated(record, previous);
      this.#offsets.delete(keyId);
      if (record.value !== null) this.#offsets.set(keyId, record.offset);
    }
    for (const keyId of this.#offsets.keys()) {
      if (this.#offsets.size <= this.#maxKeys) break;
      this.#offsets.delete(keyId);
    }
  }

  /** It runs for the whole list after every batch, so it does not look at the key. */
  readonly isCurrent = ({ topic, partition, offset }: StoredRecord): boolean =>
    this.#outdated.get(topic)?.[partition]?.has(offset) !== true;

  /** Forgets the outdated records, except those that are still listed. */
  clearOutdated(listed: readonly StoredRecord[]): void {
    const remaining = listed.filter((record) => !this.isCurrent(record));
    this.#outdated.clear();
    for (const record of remaining) this.#markOutdated(record, record.offset);
  }

  #markOutdated({ topic, partition }: StoredRecord, offset: number): void {
    const partitions = this.#outdated.get(topic) ?? [];
    partitions[partition] = (partitions[partition] ?? new Set()).add(offset);
    this.#outdated.set(topic, partitions);
  }
}
