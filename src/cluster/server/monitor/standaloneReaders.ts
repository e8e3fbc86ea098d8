/** Provides the consumers without a group for one request. */
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import type { ConnectState } from '../../diagnosis/connect/connectState.ts';
import { listStandaloneRecords } from '../../diagnosis/history/listStandaloneRecords.ts';
import type { TopicReaderState } from '../../diagnosis/history/standaloneReader.ts';
import type { StandaloneRecord } from '../../diagnosis/history/standaloneRecord.ts';
import type { HistorySource } from './readHistory.ts';

interface ReaderSource extends Omit<HistorySource, 'stuck'> {
  readonly now: number;
  readonly connect: ConnectState | undefined;
  /** Returns undefined if the partition has no leader. */
  countFrom(partition: TopicPartition, offset: number): number | undefined;
}

const maxListedReaders = 1_000;

export class StandaloneReaders {
  readonly #source: ReaderSource;
  readonly #records = new Map<string, readonly StandaloneRecord[]>();

  constructor(source: ReaderSource) {
    this.#source = source;
  }

  /** Omits the earlier runs of a restarted program. */
  list(): readonly TopicReaderState[] {
    const readers: TopicReaderState[] = [];
    for (const { name } of this.#source.inspector.listTopics()) {
      for (const record of this.listRecords(name)) {
        if (!record.isReplaced) readers.push(this.#measure(name, record));
        if (readers.length === maxListedReaders) return readers;
      }
    }
    return readers;
  }

  listRecords(topic: string): readonly StandaloneRecord[] {
    const cached = this.#records.get(topic);
    if (cached !== undefined) return cached;
    const records = listStandaloneRecords(topic, this.#source.inspector.countPartitions(topic), this.#source);
    this.#records.set(topic, records);
    return records;
  }

  #measure(topic: string, record: StandaloneRecord): TopicReaderState {
    const positions = record.listPositions();
    const counts = positions.flatMap(
      ({ partition, offset }) => this.#source.countFrom({ topic, partition }, offset) ?? [],
    );
    const total = counts.reduce((sum, count) => sum + count, 0);
    const unfetchedCount = counts.length === positions.length ? total : undefined;
    return { ...record.summary, topic, positions, unfetchedCount };
  }
}
