/**
 * Detects changes of the data that a save contains, and measures its size. It reads the disks, so it includes
 * stopped brokers, and adds no work to a produce request.
 */
import type { Disk } from '../../broker/disk.ts';
import { offsetsTopicName } from '../../broker/group/coordinatorPartition.ts';
import type { GroupEvent, OffsetChange } from '../../broker/group/groupEvents.ts';
import { isInternalTopic } from '../../broker/internalTopics.ts';
import { partitionKey } from '../../broker/partitionKey.ts';

/** The sizes count only the largest replica of each partition. */
export interface DataSize {
  readonly messageBytes: number;
  readonly internalBytes: number;
  /** The number of replicas that have ever had a record. A save omits the others. */
  readonly replicaCount: number;
}

export class DataTracker {
  /** The last commit of each group and partition. */
  readonly #offsets = new Map<string, number>();
  #groupChangeCount = 0;

  onGroupChange(change: GroupEvent | OffsetChange): void {
    if ('offset' in change) {
      const key = `${change.topic} ${change.partition} ${change.groupId}`;
      if (change.offset === undefined) this.#offsets.delete(key);
      else if (change.offset === this.#offsets.get(key)) return;
      else this.#offsets.set(key, change.offset);
    }
    this.#groupChangeCount++;
  }

  /** Returns a hash of the log positions and the group changes. */
  readVersion(disks: readonly Disk[]): number {
    let hash = this.#groupChangeCount;
    for (const disk of disks) {
      hash = mix(hash, disk.metadataLog.logEndOffset);
      for (const { topic, log } of disk.partitions) {
        // The offsets topic also grows when an idle consumer repeats its commit.
        if (topic === offsetsTopicName || log.logEndOffset === 0) continue;
        hash = mix(mix(hash, log.logStartOffset), log.logEndOffset);
      }
    }
    return hash;
  }
}

export function measureData(disks: readonly Disk[]): DataSize {
  const size = { messageBytes: 0, internalBytes: 0, replicaCount: 0 };
  const bytesByPartition = new Map<string, number>();
  for (const { topic, topicId, partition, log } of disks.flatMap((disk) => [...disk.partitions])) {
    if (log.logEndOffset === 0) continue;
    size.replicaCount++;
    const key = partitionKey(topicId, partition);
    const addedBytes = log.sizeBytes - (bytesByPartition.get(key) ?? 0);
    if (addedBytes <= 0) continue;
    bytesByPartition.set(key, log.sizeBytes);
    if (isInternalTopic(topic)) size.internalBytes += addedBytes;
    else size.messageBytes += addedBytes;
  }
  return size;
}

function mix(hash: number, value: number): number {
  return (hash * 65_599 + value) | 0;
}
