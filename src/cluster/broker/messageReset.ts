/**
 * Removes the messages of user topics while clients stay connected. Kafka has no such operation.
 *
 * Offsets never go back. Each partition continues at its reset offset, which is the highest end offset of its
 * replicas. Consumers skip the earlier offsets as if compaction had removed them, so `auto.offset.reset` does
 * not apply. All replicas are emptied in one step, also on nodes that are down or isolated. No later election
 * can therefore bring a message back.
 */
import { addTo } from '../../base/collections/multimap.ts';
import type { Broker } from './broker.ts';
import type { Disk } from './disk.ts';
import { isInternalTopic } from './internalTopics.ts';
import type { Log } from './log/log.ts';
import { partitionKey } from './partitionKey.ts';
import type { Partition } from './replica/partition.ts';
import { findMostUpToDateLog, isPrefixOf } from './storage/syncReplicaLogs.ts';

interface ResetNode {
  readonly disk: Disk;
  readonly broker: Broker | undefined;
}

interface Replica {
  readonly log: Log;
  /** Undefined while the node is down or has not loaded the partition. */
  readonly partition: Partition | undefined;
}

export class MessageReset {
  /** By partition key. They are not persisted, so a restarted cluster reports OFFSET_OUT_OF_RANGE again. */
  readonly #offsets = new Map<string, number>();

  /** Returns the first offset after the partition's last reset, or 0. */
  getOffset(key: string): number {
    return this.#offsets.get(key) ?? 0;
  }

  /** Empties all topics except Kafka's internal topics and `retainedTopics`. */
  run(nodes: readonly ResetNode[], retainedTopics: readonly string[]): void {
    const partitions = listReplicas(nodes, retainedTopics);
    for (const [key, replicas] of partitions) this.#offsets.set(key, emptyReplicas(replicas));
    for (const replicas of partitions.values()) for (const { partition } of replicas) partition?.onEmptied();
    for (const { broker } of nodes)
      for (const shard of broker?.groups.shards() ?? []) shard.onMessagesReset();
  }
}

function listReplicas(
  nodes: readonly ResetNode[],
  retainedTopics: readonly string[],
): ReadonlyMap<string, readonly Replica[]> {
  const partitions = new Map<string, Replica[]>();
  for (const { disk, broker } of nodes) {
    for (const { topic, topicId, partition: index, log } of disk.partitions) {
      if (isInternalTopic(topic) || retainedTopics.includes(topic)) continue;
      const partition = broker?.replicas.find(topicId, index);
      addTo(partitions, partitionKey(topicId, index), { log, partition });
    }
  }
  return partitions;
}

/** Returns the offset at which all the logs now start and end. */
function emptyReplicas(replicas: readonly Replica[]): number {
  const logs = replicas.map(({ log }) => log);
  const offset = Math.max(...logs.map(({ logEndOffset }) => logEndOffset));
  const bestLog = findMostUpToDateLog(logs);
  // A log that lags or has diverged has outdated producer sequences and epochs, so it must not retain them.
  const currentLogs = logs.filter(
    (log) => log.logEndOffset === offset && bestLog !== undefined && isPrefixOf(log, bestLog),
  );
  for (const log of logs) {
    if (currentLogs.includes(log)) log.advanceLogStartOffset(offset, 'reset');
    else log.truncateFullyAndStartAt(offset);
  }
  return offset;
}
