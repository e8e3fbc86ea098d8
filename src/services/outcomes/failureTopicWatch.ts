/**
 * Notices new messages in retry and dead-letter topics that Eddy cannot link to an original. An application
 * without a framework often publishes such a copy, and then commits the message that has failed.
 */
import type { ClusterService } from '../../client/clusterService.ts';
import { HistoryReader } from '../../client/history/historyReader.ts';
import type { PartitionOffset, PartitionOffsets } from '../../client/model.ts';
import { formatPartition } from '../../cluster/diagnosis/clusterState.ts';
import { findDerivedTopics, isDeadLetterName, isRetryName } from '../../formats/naming/derivedTopics.ts';

/** Several offsets of a partition are checked, because a transaction marker has no original either. */
const maxCheckedOffsets = 10;

export class FailureTopicWatch {
  readonly #service: ClusterService;
  readonly #topic: string;
  readonly #initialEnds: ReadonlyMap<string, number>;

  /** Call it before the send. */
  static async start(service: ClusterService, topic: string): Promise<FailureTopicWatch> {
    return new FailureTopicWatch(service, topic, await readOffsets(service, topic));
  }

  private constructor(service: ClusterService, topic: string, offsets: readonly PartitionOffsets[]) {
    this.#service = service;
    this.#topic = topic;
    this.#initialEnds = new Map(offsets.map((item) => [formatPartition(item), item.high]));
  }

  /** Returns the first new offset of each partition whose new messages have no known original. */
  async listUnlinked(): Promise<readonly PartitionOffset[]> {
    const reader = new HistoryReader(this.#service);
    const unlinked: PartitionOffset[] = [];
    for (const { topic, partition, high } of await readOffsets(this.#service, this.#topic)) {
      const first = this.#initialEnds.get(formatPartition({ topic, partition })) ?? 0;
      if (high <= first) continue;
      const length = Math.min(high - first, maxCheckedOffsets);
      const positions = Array.from({ length }, (_, index) => ({
        topic,
        partition,
        offset: high - 1 - index,
      }));
      // Without the permission to read the history, no original is known.
      const histories = (await reader.readRecorded(positions)) ?? [];
      if (histories.every(({ original }) => original === undefined))
        unlinked.push({ topic, partition, offset: first });
    }
    return unlinked;
  }
}

/** Omits the topics whose names show another owner. Only an Eddy cluster links copies to their originals. */
async function readOffsets(service: ClusterService, topic: string): Promise<readonly PartitionOffsets[]> {
  if ((await service.eddy()) === undefined) return [];
  const names = (await service.metadata()).topics.map(({ name }) => name);
  const derived = findDerivedTopics(new Set([...names, topic]), new Set());
  const watched = names
    .filter((name) => name !== topic && (isRetryName(name) || isDeadLetterName(name)))
    .filter((name) => (derived.get(name)?.owner ?? topic) === topic);
  return watched.length === 0 ? [] : await service.offsets(watched);
}
