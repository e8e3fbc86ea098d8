/** Reads one status topic of Kafka Connect incrementally. */
import type { ConnectorState } from '../../../cluster/diagnosis/connect/connectState.ts';
import { ConnectStore } from '../../../cluster/diagnosis/connect/connectStore.ts';
import type { ClusterService } from '../../clusterService.ts';
import type { BoundedRange } from '../../consume/readRanges.ts';
import type { PartitionOffsets, TopicInfo } from '../../model.ts';

/** The bytes that one update may still read. All status topics share it. */
export interface StatusBudget {
  leftBytes: number;
}

/** Reading stops after this many bytes without reaching the end. */
const maxBacklogBytes = 16 * 1024 * 1024;
const maxResponseBytes = 64 * 1024;
const timeoutMs = 5_000;

export class StatusTopicReader {
  readonly #service: Pick<ClusterService, 'read'>;
  readonly #positions = new Map<number, number>();
  #store = new ConnectStore();
  #backlogBytes = 0;
  #gap: 'reading' | 'unreadable' | 'tooLarge' | undefined = 'reading';

  constructor(service: Pick<ClusterService, 'read'>) {
    this.#service = service;
  }

  /** The reason why the last update did not reach the end. */
  get gap(): 'reading' | 'unreadable' | 'tooLarge' | undefined {
    return this.#gap;
  }

  /** Empty before the end is reached, because a later record can replace a failure. */
  get connectors(): readonly ConnectorState[] {
    if (this.#gap !== undefined) return [];
    return this.#store.read()?.connectors ?? [];
  }

  async update(
    topic: TopicInfo,
    allOffsets: readonly PartitionOffsets[],
    budget: StatusBudget,
  ): Promise<void> {
    if (this.#gap === 'tooLarge') return;
    const offsets = allOffsets.filter((partition) => partition.topic === topic.name);
    this.#gap = 'unreadable';
    if (offsets.length < topic.partitions.length) return;
    if (offsets.some((partition) => this.#isTruncated(partition))) this.#clear();
    if (!(await this.#read(this.#listUnread(offsets), budget))) return;
    if (this.#listUnread(offsets).length > 0) {
      this.#gap = this.#backlogBytes >= maxBacklogBytes ? 'tooLarge' : 'reading';
      return;
    }
    this.#gap = undefined;
    this.#backlogBytes = 0;
  }

  #isTruncated({ partition, low, high }: PartitionOffsets): boolean {
    const position = this.#positions.get(partition) ?? low;
    return position < low || position > high;
  }

  #clear(): void {
    this.#positions.clear();
    this.#store = new ConnectStore();
  }

  #listUnread(offsets: readonly PartitionOffsets[]): readonly BoundedRange[] {
    return offsets.flatMap(({ topic, partition, low, high }) => {
      const offset = this.#positions.get(partition) ?? low;
      return offset < high ? { topic, partition, offset, until: high } : [];
    });
  }

  /** Returns false after an error that may have skipped records. */
  async #read(ranges: readonly BoundedRange[], budget: StatusBudget): Promise<boolean> {
    if (ranges.length === 0 || budget.leftBytes <= 0) return true;
    let hasFailed = false;
    const reading = await this.#service.read(
      {
        ranges,
        isolation: 'read_uncommitted',
        maxBytes: maxResponseBytes,
        maxPartitionBytes: maxResponseBytes,
      },
      {
        onRecords: (records) => {
          if (hasFailed) return;
          for (const record of records) {
            this.#store.applyStatus(record.topic, record);
            this.#positions.set(record.partition, record.offset + 1);
            this.#backlogBytes += record.storedSize;
            budget.leftBytes -= record.storedSize;
          }
          if (budget.leftBytes <= 0 || this.#backlogBytes >= maxBacklogBytes) void reading.close();
        },
        // Compaction can remove the last records of a range.
        onEnd: ({ partition }) => {
          const range = ranges.find((range) => range.partition === partition);
          if (range !== undefined && !hasFailed) this.#positions.set(partition, range.until);
        },
        onError: ({ retriable }) => {
          hasFailed ||= !retriable;
          if (hasFailed) void reading.close();
        },
      },
    );
    const timer = setTimeout(() => void reading.close(), timeoutMs);
    await reading.done;
    clearTimeout(timer);
    return !hasFailed;
  }
}
