/**
 * What may be missing at the start of a log, and why: somebody asked for it to be deleted, or, in a cluster
 * with a cap on memory, the cap removed it. Nothing else may be gone.
 */
import type { ClusterInspector } from './clusterEye.ts';
import { check } from './violation.ts';

interface PartitionDeletion {
  readonly topic: string;
  readonly partition: number;
  /** Everything before it may be gone: somebody has asked for it. */
  requested: number;
  /** Everything before it must be gone: it was acknowledged. */
  acknowledged: number;
}

export class DeletionTracker {
  readonly #inspector: ClusterInspector;
  readonly #hasMemoryLimit: boolean;
  readonly #deletions = new Map<string, PartitionDeletion>();

  /** @param hasMemoryLimit the cluster removes records by itself, and says so by its log starts */
  constructor(inspector: ClusterInspector, hasMemoryLimit: boolean) {
    this.#inspector = inspector;
    this.#hasMemoryLimit = hasMemoryLimit;
  }

  get acknowledgedDeletions(): number {
    return [...this.#deletions.values()].filter(({ acknowledged }) => acknowledged > 0).length;
  }

  /** A request to delete everything before an offset is sent. */
  onDeleteRequested(topic: string, partition: number, offset: number): void {
    const deletion = this.#getOrCreate(topic, partition);
    deletion.requested = Math.max(deletion.requested, offset);
  }

  /** It was answered: no replica begins before this offset any more. */
  onDeleteAcknowledged(topic: string, partition: number, offset: number, lowWatermark: number): void {
    const name = `${topic}-${partition}`;
    check(lowWatermark >= offset, `${name} is deleted before ${offset}, and begins at ${lowWatermark}`);
    // As in Kafka it waits for who is alive: one that is eligible and away may lead again, and knows nothing
    // of it.
    if ((this.#inspector.registration(topic, partition)?.elr ?? []).length > 0) return;
    const deletion = this.#getOrCreate(topic, partition);
    deletion.acknowledged = Math.max(deletion.acknowledged, offset);
  }

  /** Whether a replica need not have this offset any more. */
  mayBeDeleted(nodeId: number, topic: string, partition: number, offset: number): boolean {
    if (offset < (this.#deletions.get(`${topic}-${partition}`)?.requested ?? 0)) return true;
    return (
      this.#hasMemoryLimit && offset < (this.#inspector.log(nodeId, topic, partition)?.logStartOffset ?? 0)
    );
  }

  /** Whether some replica need not have it any more, so that a reader may have passed over it. */
  mayBeSkipped(topic: string, partition: number, offset: number): boolean {
    return this.#inspector.cluster.nodeIds.some((nodeId) =>
      this.mayBeDeleted(nodeId, topic, partition, offset),
    );
  }

  /** Once all is quiet: what was acknowledged as deleted has not come back. */
  checkFinalState(): void {
    // Where a log begins is written down now and then, in Kafka as here: a power cut may take that, and
    // records come back.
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
