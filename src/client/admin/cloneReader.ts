/** Reads the committed messages of a topic that is cloned, as fast as the caller takes them. */
import { PassThrough } from 'node:stream';
import type { Localizer } from '../../base/localizer.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { PartitionResults } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import { type KafkaError, localError } from '../errors.ts';

/** Reading fails if no partition advances for this long, for example because a leader is down. */
const stallTimeoutMs = 30_000;

/** Returns the committed offset range of each partition, or the reason why it is unavailable. */
export async function fetchCommittedRanges(
  { admin }: ClusterService,
  topic: string,
  partitionCount: number,
): Promise<PartitionResults<BoundedRange>> {
  const partitions = Array.from({ length: partitionCount }, (_, partition) => ({ topic, partition }));
  const [low, high] = await Promise.all([
    admin.offsetsForTimes(partitions, 'earliest'),
    admin.offsetsForTimes(partitions, 'latest', { isolation: 'read_committed' }),
  ]);
  const failures = new Map([...low.failures, ...high.failures].map((item) => [item.partition, item]));
  const starts = new Map(low.items.map((item) => [item.partition, item.offset ?? 0]));
  const items = high.items.flatMap(({ partition, offset: until = 0 }) => {
    const offset = starts.get(partition);
    return offset === undefined ? [] : [{ topic, partition, offset, until }];
  });
  return { items, failures: [...failures.values()] };
}

export class CloneReader {
  /** The partitions that were not read to their end. */
  readonly unfinished: Set<number>;
  /** True if the source deleted messages before they were read. */
  hasMissedMessages = false;
  readonly #service: ClusterService;
  readonly #ranges: readonly BoundedRange[];
  readonly #l10n: Localizer;

  constructor(service: ClusterService, ranges: readonly BoundedRange[], l10n: Localizer) {
    this.#service = service;
    this.#ranges = ranges.filter(({ offset, until }) => offset < until);
    this.#l10n = l10n;
    this.unfinished = new Set(this.#ranges.map(({ partition }) => partition));
  }

  /**
   * Ends without an error if the signal aborts.
   * @throws {KafkaError}
   */
  async *read(signal: AbortSignal | undefined): AsyncGenerator<readonly StoredRecord[]> {
    if (this.#ranges.length === 0) return;
    // A number marks the end of that partition, so that it follows the partition's last records.
    const queue = new PassThrough({ objectMode: true, highWaterMark: 1, signal });
    // The loop below receives the error, also if it occurs before the loop starts.
    queue.on('error', () => {});
    let stallTimer: NodeJS.Timeout | undefined;
    const reading = await this.#service.read(
      { ranges: this.#ranges, isolation: 'read_committed' },
      {
        onRecords: (records) => {
          if (!queue.write(records)) reading.pause();
        },
        onEnd: ({ partition }) => queue.write(partition),
        onSkipped: () => queue.write([]),
        onError: (error) => {
          if (error.name === 'OFFSET_OUT_OF_RANGE') this.hasMissedMessages = true;
          else if (!error.retriable) queue.destroy(error);
        },
      },
    );
    queue.on('drain', () => reading.resume());
    void reading.done.then(() => queue.end());
    const startTimer = () => setTimeout(() => queue.destroy(this.#createStallError()), stallTimeoutMs);
    try {
      stallTimer = startTimer();
      for await (const item of queue as AsyncIterable<number | readonly StoredRecord[]>) {
        clearTimeout(stallTimer);
        if (typeof item === 'number') this.unfinished.delete(item);
        else yield item;
        stallTimer = startTimer();
      }
    } catch (error) {
      if (!signal?.aborted) throw error;
    } finally {
      clearTimeout(stallTimer);
      await reading.close();
    }
  }

  #createStallError(): KafkaError {
    const seconds = stallTimeoutMs / 1_000;
    const text = this.#l10n.t('The source sent no messages for {0} seconds. Check its brokers.', seconds);
    return localError('NETWORK', text);
  }
}
