/**
 * Reads what arrives in a topic for a while. Silence proves nothing, so at the end it asks where every
 * partition ends and reads up to there: either all messages were seen, or it throws.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Localizer } from '../../base/localizer.ts';
import type { Isolation } from '../../client/adminService.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { KafkaError } from '../../client/errors.ts';
import type { PartitionOffset, TopicInfo } from '../../client/model.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { RunError } from '../outcome.ts';
import { missingPartitions } from '../preconditions.ts';
import type { Tally } from './tally.ts';
import { isRetriable, lookEveryMs, offsetsOf, retryRequest, usualPatienceMs } from './topicEnds.ts';

export interface WatchOptions {
  readonly service: ClusterService;
  readonly topic: string;
  /** undefined = all, also those that are added meanwhile. */
  readonly partitions: readonly number[] | undefined;
  /** A partition that is not among them is new, and is read from offset 0. */
  readonly starts: readonly PartitionOffset[];
  readonly tally: Pick<Tally, 'add' | 'isDecided'>;
  decode(records: readonly StoredRecord[]): Promise<readonly StoredRecord[]>;
  readonly signal: AbortSignal;
  readonly l10n: Localizer;
  readonly patienceMs?: number;
}

export class TopicWatch {
  readonly #options: WatchOptions;
  /** The next offset of each partition. */
  readonly #next: Map<number, number>;
  #topic: TopicInfo | undefined;

  constructor(options: WatchOptions) {
    this.#options = options;
    this.#next = new Map(options.starts.map(({ partition, offset }) => [partition, offset]));
  }

  /** Behind the last message that was counted. */
  get positions(): readonly PartitionOffset[] {
    return [...this.#next].map(([partition, offset]) => ({ topic: this.#options.topic, partition, offset }));
  }

  /** Until the tally is decided, or has all that was written in that time. @throws {KafkaError | RunError} */
  async watch(ms: number): Promise<void> {
    const { tally, signal, patienceMs, l10n, topic } = this.#options;
    const deadline = performance.now() + ms;
    while (performance.now() < deadline) {
      await this.#catchUp('read_committed').catch((error: unknown) => {
        if (!isRetriable(error)) throw error;
      });
      if (tally.isDecided) return;
      await sleep(lookEveryMs, undefined, { signal });
    }
    // Behind an open transaction there may be committed messages: the last look waits for it.
    this.#topic = undefined;
    if (await retryRequest(() => this.#catchUp('read_uncommitted'), signal, patienceMs)) return;
    throw new RunError(
      l10n.t('Topic "{0}" does not exist. Check its name, or create it before the run.', topic),
    );
  }

  /** False while there is no such topic. @param isolation says where partitions end */
  async #catchUp(isolation: Isolation): Promise<boolean> {
    this.#topic ??= await this.#describe();
    if (this.#topic === undefined) return false;
    const { service, l10n } = this.#options;
    const ends = await offsetsOf(service, [this.#topic], 'latest', isolation);
    const cut = ends.find(({ partition, offset }) => offset < (this.#next.get(partition) ?? 0));
    if (cut !== undefined && isolation === 'read_uncommitted') {
      throw new RunError(
        l10n.t(
          'Partition {0} of "{1}" ends before the offset to read from. Check "from:", and whether the topic was recreated.',
          cut.partition,
          cut.topic,
        ),
      );
    }
    const ahead = ends.filter(({ partition, offset }) => offset > (this.#next.get(partition) ?? 0));
    if (ahead.length > 0) await this.#readTo(ahead);
    return true;
  }

  async #describe(): Promise<TopicInfo | undefined> {
    const { service, topic: name, partitions, l10n } = this.#options;
    const topic = (await service.metadata()).topics.find((one) => one.name === name);
    if (topic === undefined || topic.partitions.length === 0) return undefined;
    if (partitions === undefined) return topic;
    const missing = missingPartitions(partitions, topic, l10n);
    if (missing !== undefined) throw new RunError(missing);
    return {
      ...topic,
      partitions: topic.partitions.filter(({ partition }) => partitions.includes(partition)),
    };
  }

  async #readTo(ends: readonly PartitionOffset[]): Promise<void> {
    const { service, tally, signal, l10n, topic, patienceMs = usualPatienceMs } = this.#options;
    const ranges = ends.map((end) => ({
      ...end,
      offset: this.#next.get(end.partition) ?? 0,
      until: end.offset,
    }));
    const open = new Set(ends.map(({ partition }) => partition));
    let failure: KafkaError | undefined;
    const stop = (): void => void reading.close();
    const reading = await service.read(
      { ranges, isolation: 'read_committed' },
      {
        onRecords: async (records) => {
          await this.#count(records);
          timer.refresh();
          if (tally.isDecided) stop();
        },
        onEnd: ({ partition }) => open.delete(partition),
        onError: (error) => {
          if (error.retriable && !skipsMessages.includes(error.name)) return;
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
    const timer = setTimeout(stop, patienceMs);
    signal.addEventListener('abort', stop);
    await reading.done;
    clearTimeout(timer);
    signal.removeEventListener('abort', stop);
    signal.throwIfAborted();
    if (tally.isDecided) return;
    if (failure !== undefined) throw failure;
    if (open.size > 0) {
      throw new RunError(
        l10n.t(
          'Partition {0} of "{1}" could not be read to its end. Check for stopped brokers and open transactions.',
          [...open].join(', '),
          topic,
        ),
      );
    }
    for (const { partition, offset } of ends) this.#next.set(partition, offset);
  }

  async #count(records: readonly StoredRecord[]): Promise<void> {
    const { tally, decode } = this.#options;
    for (const record of await decode(records)) {
      if (tally.isDecided) return;
      tally.add(record);
      this.#next.set(record.partition, record.offset + 1);
    }
  }
}

/** The client reads on after these, but not where it was. */
const skipsMessages: readonly string[] = ['OFFSET_OUT_OF_RANGE', 'CORRUPT_MESSAGE'];
