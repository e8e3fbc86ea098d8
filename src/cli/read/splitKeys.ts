/** Finds the keys that occur in several partitions of a topic, for `read --latest-per-key`. */
import { truncateToWidth } from '../../base/text/textWidth.ts';
import { asBuffer } from '../../formats/messages/bytes.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { summarizeSide } from '../../formats/messages/summarizeSide.ts';
import { formatKeyOrValue } from './messageText.ts';

/** The approximate memory use of an entry in addition to its key. */
const entryOverheadBytes = 100;
const maxListedKeys = 5;
const maxKeyWidth = 60;

export class SplitKeys {
  /** Includes deleted keys, because another partition can still have a value for them. */
  readonly #partitionByKey = new Map<string, number | 'several'>();
  #remainingBytes: number;
  #isComplete = true;

  constructor(maxBytes = 64 * 1024 * 1024) {
    this.#remainingBytes = maxBytes;
  }

  add(records: readonly StoredRecord[]): void {
    for (const record of records) {
      if (record.key === null) continue;
      const id = toTopicKeyId(record);
      const partition = this.#partitionByKey.get(id);
      if (partition === undefined) this.#addKey(id, record.partition);
      else if (partition !== record.partition) this.#partitionByKey.set(id, 'several');
    }
  }

  /** @param latest the messages that compaction retains. A key without such a message is not reported. */
  listWarnings(latest: readonly StoredRecord[]): readonly string[] {
    const split = new Map<string, StoredRecord>();
    for (const record of latest) {
      const id = toTopicKeyId(record);
      if (this.#partitionByKey.get(id) === 'several') split.set(id, record);
    }
    const warnings = split.size === 0 ? [] : [describeSplitKeys([...split.values()])];
    if (!this.#isComplete)
      warnings.push(`only the first ${this.#partitionByKey.size} keys were compared across partitions`);
    return warnings;
  }

  #addKey(id: string, partition: number): void {
    this.#remainingBytes -= id.length + entryOverheadBytes;
    if (this.#remainingBytes < 0) this.#isComplete = false;
    else this.#partitionByKey.set(id, partition);
  }
}

function toTopicKeyId({ topic, key }: StoredRecord): string {
  return `${topic} ${key && asBuffer(key).toString('latin1')}`;
}

function describeSplitKeys(records: readonly StoredRecord[]): string {
  const listed = records.slice(0, maxListedKeys).map((record) => {
    const key = formatKeyOrValue(summarizeSide(record, 'key').bytes, maxKeyWidth);
    return `${truncateToWidth(key, maxKeyWidth)} (${record.topic})`;
  });
  const others = records.length > listed.length ? ` and ${records.length - listed.length} more` : '';
  return [
    `warning: keys in several partitions: ${listed.join(', ')}${others}.`,
    'Compaction keeps the last value in each partition, and a tombstone affects only its own partition.',
    'Check whether partitions were added, or whether the producers use different partitioners.',
  ].join(' ');
}
