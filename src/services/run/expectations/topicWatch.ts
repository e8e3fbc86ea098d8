/**
 * Reads the messages that arrive in a topic within a time limit. The reader may lag behind, so when the time
 * is up, it fetches the end offsets and reads up to them. It throws an error if it cannot read all messages.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Localizer } from '../../../base/localizer.ts';
import type { Isolation } from '../../../client/adminService.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { repeatInBackground } from '../../../client/connection/inBackground.ts';
import { KafkaError } from '../../../client/errors.ts';
import { explainDeniedTopics } from '../../../client/explainDeniedTopics.ts';
import type { PartitionOffset, TopicInfo } from '../../../client/model.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { RunError } from '../outcome.ts';
import { checkPartitionsExist } from '../preconditions.ts';
import type { MatchCounter } from './matchCounter.ts';
import {
  defaultTimeoutMs,
  fetchTopicOffsets,
  isRetriable,
  pollIntervalMs,
  retryRequest,
} from './topicOffsets.ts';

export interface TopicWatchOptions {
  readonly service: ClusterService;
  readonly topic: string;
  /** Undefined means all partitions, including those that are added later. */
  readonly partitions: readonly number[] | undefined;
  /** The start offsets. A partition that is not listed is new and is read from offset 0. */
  readonly starts: readonly PartitionOffset[];
  readonly matchCounter: Pick<MatchCounter, 'add' | 'isDecided'>;
  decode(records: readonly StoredRecord[]): Promise<readonly StoredRecord[]> | AsyncIterable<StoredRecord>;
  readonly signal: AbortSignal;
  readonly l10n: Localizer;
  readonly timeoutMs?: number;
}

export class TopicWatch {
  readonly #options: TopicWatchOptions;
  /** The next offset to read in each partition. */
  readonly #nextOffsets: Map<number, number>;
  #topic: TopicInfo | undefined;

  constructor(options: TopicWatchOptions) {
    this.#options = options;
    this.#nextOffsets = new Map(options.starts.map(({ partition, offset }) => [partition, offset]));
  }

  /** The offsets after the last counted messages. */
  get positions(): readonly PartitionOffset[] {
    return [...this.#nextOffsets].map(([partition, offset]) => ({
      topic: this.#options.topic,
      partition,
      offset,
    }));
  }

  /**
   * Reads until the result is decided, or until all messages written within the duration are counted.
   * @throws {KafkaError | RunError}
   */
  async watch(durationMs: number): Promise<void> {
    const { matchCounter, signal, timeoutMs, l10n, topic } = this.#options;
    const deadline = performance.now() + durationMs;
    const describe = repeatInBackground(() => this.#describe());
    while (performance.now() < deadline) {
      await this.#catchUp('read_committed', describe).catch((error: unknown) => {
        if (!isRetriable(error)) throw error;
      });
      if (matchCounter.isDecided) return;
      await sleep(pollIntervalMs, undefined, { signal });
    }
    // An open transaction can hide committed messages that come after it. The final read therefore uses the
    // `read_uncommitted` end offsets, which makes it wait for the transaction to end.
    this.#topic = undefined;
    if (await retryRequest(() => this.#catchUp('read_uncommitted'), signal, timeoutMs)) return;
    const denial = await explainDeniedTopics(this.#options.service, [topic], l10n);
    throw new RunError(
      denial ?? l10n.t('Topic "{0}" does not exist. Check its name, or create it before the run.', topic),
    );
  }

  /**
   * Reads up to the current end offsets. Returns false if the topic does not exist.
   * @param isolation Determines which end offsets are used.
   */
  async #catchUp(isolation: Isolation, describe = () => this.#describe()): Promise<boolean> {
    this.#topic ??= await describe();
    if (this.#topic === undefined) return false;
    const { service, l10n } = this.#options;
    const endOffsets = await fetchTopicOffsets(service, [this.#topic], 'latest', isolation);
    const truncatedPartition = endOffsets.find(
      ({ partition, offset }) => offset < (this.#nextOffsets.get(partition) ?? 0),
    );
    if (truncatedPartition !== undefined && isolation === 'read_uncommitted') {
      throw new RunError(
        l10n.t(
          'Partition {0} of "{1}" ends before the offset to read from. Check "from:", and whether the topic was recreated.',
          truncatedPartition.partition,
          truncatedPartition.topic,
        ),
      );
    }
    const unreadEndOffsets = endOffsets.filter(
      ({ partition, offset }) => offset > (this.#nextOffsets.get(partition) ?? 0),
    );
    if (unreadEndOffsets.length > 0) await this.#readTo(unreadEndOffsets);
    return true;
  }

  async #describe(): Promise<TopicInfo | undefined> {
    const { service, topic: name, partitions, l10n } = this.#options;
    const topic = (await service.metadata([name])).topics.find((candidate) => candidate.name === name);
    if (topic === undefined || topic.partitions.length === 0) return undefined;
    if (partitions === undefined) return topic;
    const missingPartitionError = checkPartitionsExist(partitions, topic, l10n);
    if (missingPartitionError !== undefined) throw new RunError(missingPartitionError);
    return {
      ...topic,
      partitions: topic.partitions.filter(({ partition }) => partitions.includes(partition)),
    };
  }

  async #readTo(endOffsets: readonly PartitionOffset[]): Promise<void> {
    const { service, matchCounter, signal, l10n, topic, timeoutMs = defaultTimeoutMs } = this.#options;
    const ranges = endOffsets.map((end) => ({
      ...end,
      offset: this.#nextOffsets.get(end.partition) ?? 0,
      until: end.offset,
    }));
    const pendingPartitions = new Set(endOffsets.map(({ partition }) => partition));
    let failure: KafkaError | undefined;
    const stop = (): void => void rangeReader.close();
    const rangeReader = await service.read(
      { ranges, isolation: 'read_committed' },
      {
        onRecords: async (records) => {
          await this.#count(records);
          timer.refresh();
          if (matchCounter.isDecided) stop();
        },
        onEnd: ({ partition }) => pendingPartitions.delete(partition),
        onError: (error) => {
          if (error.retriable && !dataLossErrors.includes(error.name)) return;
          failure ??= new KafkaError({
            code: error.code,
            name: error.name,
            message: error.message,
            retriable: false,
          });
          stop();
        },
      },
    );
    const timer = setTimeout(stop, timeoutMs);
    signal.addEventListener('abort', stop);
    await rangeReader.done;
    clearTimeout(timer);
    signal.removeEventListener('abort', stop);
    signal.throwIfAborted();
    if (matchCounter.isDecided) return;
    if (failure !== undefined) throw failure;
    if (pendingPartitions.size > 0) {
      throw new RunError(
        l10n.t(
          'Partition {0} of "{1}" could not be read to its end. Check for stopped brokers and open transactions.',
          [...pendingPartitions].join(', '),
          topic,
        ),
      );
    }
    for (const { partition, offset } of endOffsets) this.#nextOffsets.set(partition, offset);
  }

  async #count(records: readonly StoredRecord[]): Promise<void> {
    const { matchCounter, decode } = this.#options;
    for await (const record of await decode(records)) {
      if (matchCounter.isDecided) return;
      matchCounter.add(record);
      this.#nextOffsets.set(record.partition, record.offset + 1);
    }
  }
}

/** After these errors the client continues at a different offset, so messages may be skipped. */
const dataLossErrors: readonly string[] = ['OFFSET_OUT_OF_RANGE', 'CORRUPT_MESSAGE'];
