/** Implements `read --latest-per-key`: retains the last message of each key, as log compaction would. */
import { copyRecord } from '../../client/consume/copyRecord.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import { toCompactionId } from '../../formats/messages/toCompactionId.ts';

export const maxLatestMebibytes = 512;
/** The approximate memory use of an entry in addition to its data, and of each of its headers. */
const entryOverheadBytes = 900;
const headerOverheadBytes = 250;

export class LatestPerKey {
  readonly #records = new Map<string, StoredRecord>();
  #remainingBytes: number;
  #keylessCount = 0;

  constructor(maxBytes = maxLatestMebibytes * 1024 * 1024) {
    this.#remainingBytes = maxBytes;
  }

  get isOverLimit(): boolean {
    return this.#remainingBytes < 0;
  }

  /** The number of messages that were skipped because they have no key. */
  get keylessCount(): number {
    return this.#keylessCount;
  }

  /** The retained messages, in the order in which they were added. */
  get records(): readonly StoredRecord[] {
    return [...this.#records.values()];
  }

  /** Adds messages, oldest first. Each partition has its own keys. A tombstone removes its key. */
  add(records: readonly StoredRecord[]): void {
    for (const record of records) {
      if (record.key === null) {
        this.#keylessCount += 1;
        continue;
      }
      const key = toCompactionId(record);
      const previous = this.#records.get(key);
      if (previous !== undefined) this.#remainingBytes += estimateBytes(previous);
      this.#records.delete(key);
      if (record.value === null) continue;
      this.#records.set(key, copyRecord(record));
      this.#remainingBytes -= estimateBytes(record);
    }
  }
}

function estimateBytes({ size, key, headers }: StoredRecord): number {
  return size + (key?.length ?? 0) + entryOverheadBytes + headers.length * headerOverheadBytes;
}
