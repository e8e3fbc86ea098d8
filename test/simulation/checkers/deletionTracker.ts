/**
 * Tracks which records may be missing at the start of a log. A record may be missing only if a client
 * requested its deletion or retention removed it.
 */
import type { ClusterInspector } from './clusterInspector.ts';
import { check } from './safetyViolation.ts';

interface PartitionDeletion {
  readonly topic: string;
  readonly partition: number;
  /** Records before this offset may be missing, because their deletion was requested. */
  requested: number;
  /** Records before this offset must be missing, because their deletion was acknowledged. */
  acknowledged: number;
}

export class DeletionTracker {
  readonly #inspector: ClusterInspector;
  readonly #hasRetention: boolean;
  readonly #deletions = new Map<string, PartitionDeletion>();

  /** @param hasRetention Whether the topics have a `retention.bytes` that advances log start offsets. */
  constructor(inspector: ClusterInspector, hasRetention: boolean) {
    this.#inspector = inspector;
    this.#hasRetention = hasRetention;
  }

  get acknowledgedDeletions(): number {
    return [...this.#deletions.values()].filter(({ acknowledged }) => acknowledged > 0).length;
  }

  /** Records that a DeleteRecords request was sent. */
  onDeleteRequested(topic: string, partition: number, offset: number): void {
    const deletion = this.#getOrCreate(topic, partition);
    deletion.requested = Math.max(deletion.requested, offset);
  }

  /** Checks a successful DeleteRecords response. No replica may start before `offset` from now on. */
  onDeleteAcknowledged(topic: string, partition: number, offset: number, lowWatermark: number): void {
    const name = `${topic}-${partition}`;
    check(lowWatermark >= offset, `${name} is deleted before ${offset}, and begins at ${lowWatermark}`);
    // As in Kafka, the leader waits only for live replicas. An eligible replica that is down can become
    // leader without the deletion.
    if ((this.#inspector.registration(topic, partition)?.elr ?? []).length > 0) return;
    const deletion = this.#getOrCreate(topic, partition);
    deletion.acknowledged = Math.max(deletion.acknowledged, offset);
  }

  /** Returns true if this replica is allowed to lack the offset. */
  mayBeDeleted(nodeId: number, topic: string, partition: number, offset: number): boolean {
    if (offset < (this.#deletions.get(`${topic}-${partition}`)?.requested ?? 0)) return true;
    return (
      this.#hasRetention && offset < (this.#inspector.log(nodeId, topic, partition)?.logStartOffset ?? 0)
    );
  }

  /** Returns true if any replica is allowed to lack the offset, so that a reader may have skipped it. */
  mayBeSkipped(topic: string, partition: number, offset: number): boolean {
    return this.#inspector.cluster.nodeIds.some((nodeId) =>
      this.mayBeDeleted(nodeId, topic, partition, offset),
    );
  }

  /** Checks after recovery that no deleted records have reappeared. */
  checkFinalState(): void {
    // As in Kafka, log start offsets are checkpointed only periodically, so deleted records can reappear
    // after a power cut.
    if (this.#inspector.powerCuts.count > 0) return;
    for (const { topic, partition, acknowledged } of this.#deletions.values()) {
      for (const nodeId of this.#inspector.registration(topic, partition)?.replicas ?? []) {
        const start = this.#inspector.log(nodeId, topic, partition)?.logStartOffset ?? 0;
        const name = `${topic}-${partition} on ${nodeId}`;
        check(start >= acknowledged, `${name} begins at ${start}, and was deleted before ${acknowledged}`);
      }
    }
  }

  #getOrCreate(topic: string, partition: number): PartitionDeletion {
    const key = `${topic}-${partition}`;
    const deletion = this.#deletions.get(key) ?? { topic, partition, requested: 0, acknowledged: 0 };
    this.#deletions.set(key, deletion);
    return deletion;
  }
}
