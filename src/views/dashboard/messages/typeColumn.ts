/** The column with each message's type. It appears when a topic has several types, and then stays. */
import { addTo } from '../../../base/collections/multimap.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { TrafficType } from '../../../formats/messages/shape/topicShape.ts';
import {
  groupByTrafficType,
  readTypeValue,
  shortenTypeName,
} from '../../../formats/messages/shape/trafficTypes.ts';

const sampleSize = 100;
/** The list can change ten times per second, so larger values are not searched for a type field. */
const maxParsedBytes = 8 * 1024;
const maxNameLength = 512;

export class TypeColumn {
  readonly #typesByTopic = new Map<string, readonly TrafficType[]>();
  /** Cached because the same rows are posted many times. */
  readonly #names = new WeakMap<StoredRecord, string | undefined>();
  #examined: readonly StoredRecord[] = [];

  isShownFor(topics: readonly string[]): boolean {
    return topics.some((topic) => this.#typesByTopic.has(topic));
  }

  /** @param records all records of the list, oldest first */
  update(records: readonly StoredRecord[]): void {
    const sample = records.slice(-sampleSize);
    if (sample.every((record, index) => record === this.#examined[index])) return;
    this.#examined = sample;
    const byTopic = new Map<string, StoredRecord[]>();
    for (const record of sample.filter(({ topic }) => !this.#typesByTopic.has(topic)))
      addTo(byTopic, record.topic, record.size > maxParsedBytes ? { ...record, value: null } : record);
    for (const [topic, messages] of byTopic) {
      const types = groupByTrafficType(messages).map(({ name, discriminator }) => ({ name, discriminator }));
      if (types.length > 1) this.#typesByTopic.set(topic, types);
    }
  }

  getName(record: StoredRecord): string | undefined {
    const types = this.#typesByTopic.get(record.topic) ?? [];
    if (types[0] !== undefined && !this.#names.has(record)) {
      const value = readTypeValue(record, types[0].discriminator)?.slice(0, maxNameLength);
      const known = types.find(({ discriminator }) => discriminator.value === value);
      this.#names.set(record, known?.name ?? (value && shortenTypeName(value)));
    }
    return this.#names.get(record);
  }
}
