/**
 * Tracks power cuts for the checkers. A node that lost unsynced data keeps its old state in the metadata
 * until it registers again, and the guarantees apply to it only from then on. A client can also receive an
 * acknowledgement after a replica has lost the records, so the lost ranges are recorded.
 */
import type { Cluster } from '../../../src/cluster/broker/cluster.ts';
import type { MetadataImage } from '../../../src/cluster/broker/controller/metadataImage.ts';
import type { Disk } from '../../../src/cluster/broker/disk.ts';
import type { Log } from '../../../src/cluster/broker/log/log.ts';
import { batchPositions, readLastOffset } from '../../../src/formats/protocol/recordBatch.ts';
import { check } from './safetyViolation.ts';

interface LostRange {
  readonly from: number;
  readonly to: number;
}

export class PowerCutTracker {
  readonly #cluster: Cluster;
  readonly #image: () => MetadataImage | undefined;
  #unregisteredNode: number | undefined;
  #atRiskNode: number | undefined;
  #count = 0;
  /**
   * Nodes whose files were damaged while they were down. They may have lost uncommitted records that only
   * they had.
   */
  readonly #damaged = new Set<number>();
  /** The lost offset ranges, by node, topic ID and partition. */
  readonly #lostRanges = new Map<string, LostRange[]>();

  /** @param image Returns the latest image that any node has replayed. */
  constructor(cluster: Cluster, image: () => MetadataImage | undefined) {
    this.#cluster = cluster;
    this.#image = image;
  }

  get count(): number {
    return this.#count;
  }

  /** The node that lost power and has not registered since. */
  get unregistered(): number | undefined {
    if (this.#unregisteredNode !== undefined && this.#isRegistered(this.#unregisteredNode))
      this.#unregisteredNode = undefined;
    return this.#unregisteredNode;
  }

  /**
   * The node that lost data and would become leader if other nodes crashed now. Kafka also loses records in
   * that case. The risk lasts until the node has registered and is no longer the last known leader
   * (`lastKnownElr`) of a leaderless partition.
   */
  get atRiskNode(): number | undefined {
    const nodeId = this.#atRiskNode;
    if (nodeId !== undefined && this.unregistered === undefined && !this.#isLastKnownLeader(nodeId))
      this.#atRiskNode = undefined;
    return this.#atRiskNode;
  }

  /**
   * Returns true if replication covers all that the node could lose. No other node may be at risk, and each
   * of the node's partitions needs other in-sync replicas, all running and registered. A replica that crashed
   * and has not registered again cannot be trusted.
   */
  canLosePower(nodeId: number): boolean {
    if (this.atRiskNode !== undefined || !this.#isRegistered(nodeId)) return false;
    for (const { partitions } of this.#image()?.topicsById.values() ?? []) {
      for (const { isr, replicas, addingReplicas, removingReplicas } of partitions) {
        if (!replicas.includes(nodeId)) continue;
        // A reassignment removes replicas when it completes or is cancelled.
        const moving = [...addingReplicas, ...removingReplicas];
        const others = isr.filter((replica) => replica !== nodeId && !moving.includes(replica));
        if (others.length === 0 || !others.every((replica) => this.#isRegistered(replica))) return false;
      }
    }
    return true;
  }

  onPowerCut(nodeId: number): void {
    this.#unregisteredNode = nodeId;
    this.#atRiskNode = nodeId;
    this.#count += 1;
  }

  /**
   * Records that a node's files were damaged. Committed records must still survive, which other checkers
   * verify.
   */
  markDamaged(nodeId: number): void {
    this.#damaged.add(nodeId);
  }

  /** Returns true if the node has not started since its files were damaged. */
  isDamaged(nodeId: number): boolean {
    return this.#damaged.has(nodeId);
  }

  /**
   * Records what a restarting node has lost. A process crash alone must lose nothing.
   * @param before The disk's contents before the restart.
   */
  onReopened(nodeId: number, before: Disk, after: Disk): void {
    for (const topic of this.#image()?.topicsById.values() ?? []) {
      for (const index of topic.partitions.keys()) {
        const from = after.log(topic.id, index)?.logEndOffset ?? 0;
        const to = endOfRecords(before.log(topic.id, index), from);
        if (from >= to) continue;
        check(
          nodeId === this.unregistered || this.#damaged.has(nodeId),
          `${topic.name}-${index} on ${nodeId} ends at ${from}, not at ${to}`,
        );
        const key = replicaKey(nodeId, topic.id, index);
        this.#lostRanges.set(key, [...(this.#lostRanges.get(key) ?? []), { from, to }]);
      }
    }
    this.#damaged.delete(nodeId);
  }

  /** Returns true if the node once had a record at this offset and lost it. */
  hasLost(nodeId: number, topicId: string, partition: number, offset: number): boolean {
    const ranges = this.#lostRanges.get(replicaKey(nodeId, topicId, partition));
    return ranges?.some(({ from, to }) => offset >= from && offset < to) === true;
  }

  /** Returns true if the node was the last leader of a partition that is now leaderless. */
  #isLastKnownLeader(nodeId: number): boolean {
    const topics = [...(this.#image()?.topicsById.values() ?? [])];
    return topics.some(({ partitions }) => partitions.some(({ lastKnownElr: [last] }) => last === nodeId));
  }

  /** Returns true if the latest metadata has the node's current broker epoch. */
  #isRegistered(nodeId: number): boolean {
    const epoch = this.#cluster.broker(nodeId)?.brokerEpoch;
    return epoch !== undefined && epoch === this.#image()?.brokers.get(nodeId)?.epoch;
  }
}

/**
 * Returns the offset after the last stored record. As in Kafka, this is below the log end offset after a
 * truncation inside a batch, because the whole batch is removed.
 */
function endOfRecords(log: Log | undefined, from: number): number {
  if (log === undefined || log.logEndOffset <= from) return from;
  const { records } = log.read(Math.max(from, log.logStartOffset), 2 ** 30, log.logEndOffset, true);
  const last = records.at(-1);
  const position = last === undefined ? undefined : [...batchPositions(last)].at(-1);
  return last === undefined || position === undefined ? from : readLastOffset(last, position) + 1;
}

function replicaKey(nodeId: number, topicId: string, partition: number): string {
  return `${nodeId}:${topicId}:${partition}`;
}
