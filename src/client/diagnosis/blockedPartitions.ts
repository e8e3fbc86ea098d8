/**
 * The partitions whose last stable offset is known to be below their end. Polls request only high watermarks,
 * so all other partitions count as stable.
 */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { formatPartition, type PartitionRange } from '../../cluster/diagnosis/clusterState.ts';
import type { ClusterService } from '../clusterService.ts';
import type { PartitionOffsets } from '../model.ts';
import { loadRanges } from './remoteState.ts';

const maxPartitions = 2_000;

export class BlockedPartitions {
  readonly #service: Pick<ClusterService, 'offsets'>;
  readonly #lastStable = new BoundedMap<string, number>(maxPartitions);

  constructor(service: Pick<ClusterService, 'offsets'>) {
    this.#service = service;
  }

  has(partition: TopicPartition): boolean {
    return this.#lastStable.has(formatPartition(partition));
  }

  toRange(offsets: PartitionOffsets): PartitionRange {
    const { low, high } = offsets;
    const lastStable = this.#lastStable.get(formatPartition(offsets)) ?? high;
    return { start: low, end: high, lastStable: Math.min(lastStable, high) };
  }

  /**
   * Requests the last stable offsets. One that has advanced is dropped, because its transactions do end.
   * @throws {KafkaError} if the cluster does not respond
   */
  async check(offsets: readonly PartitionOffsets[]): Promise<void> {
    for (const [key, { end, lastStable }] of await loadRanges(this.#service, offsets)) {
      const previous = this.#lastStable.get(key) ?? lastStable;
      if (lastStable < end && lastStable === previous) this.#lastStable.set(key, lastStable);
      else this.#lastStable.delete(key);
    }
  }
}
