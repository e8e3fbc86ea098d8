/**
 * Applies log compaction to the records that are read. As in Kafka, a record replaces the earlier records
 * with the same key in its partition, and a tombstone only removes them.
 */
import { asBuffer } from '../../messages/bytes.ts';
import type { StoredRecord } from '../../messages/message.ts';
import type { RecordList } from '../../messages/recordList.ts';

export class LatestPerKey {
  /** Cached because every batch is compared with the whole list. */
  readonly #keyIds = new WeakMap<StoredRecord, string>();
  /** The keys that were replaced or deleted while the list was paused, and that are still in it. */
  readonly #outdatedKeyIds = new Set<string>();

  /**
   * Returns the last record of each key, including tombstones. Records without a key are dropped.
   * @param records In offset order within each partition.
   */
  compact(records: readonly StoredRecord[]): readonly StoredRecord[] {
    const keyed = records.filter(({ key }) => key !== null);
    return [...new Map(keyed.map((record) => [this.#getKeyId(record), record])).values()];
  }

  /** Marks the records of the list that the newer records replace or delete. */
  markOutdated(list: RecordList, newer: readonly StoredRecord[]): void {
    const newerKeyIds = new Set(newer.map((record) => this.#getKeyId(record)));
    for (const record of list.all) {
      const keyId = this.#getKeyId(record);
      if (newerKeyIds.has(keyId)) this.#outdatedKeyIds.add(keyId);
    }
  }

  /** Removes the records that `markOutdated` has marked. */
  removeMarked(list: RecordList): void {
    this.#remove(list, this.#outdatedKeyIds);
    this.#outdatedKeyIds.clear();
  }

  /** Removes the records of the list that the newer records replace or delete. */
  removeOutdated(list: RecordList, newer: readonly StoredRecord[]): void {
    this.#remove(list, new Set(newer.map((record) => this.#getKeyId(record))));
  }

  #remove(list: RecordList, keyIds: ReadonlySet<string>): void {
    const outdated = new Set(list.all.filter((record) => keyIds.has(this.#getKeyId(record))));
    if (outdated.size > 0) list.retain((record) => !outdated.has(record));
  }

  #getKeyId(record: StoredRecord): string {
    let keyId = this.#keyIds.get(record);
    if (keyId === undefined) {
      keyId = `${record.topic} ${record.partition} ${record.key && asBuffer(record.key).toString('latin1')}`;
      this.#keyIds.set(record, keyId);
    }
    return keyId;
  }
}
