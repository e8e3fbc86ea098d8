/**
 * Checks each replica after every step. Its offsets are in order, its high watermark never decreases within
 * an epoch, and all replicas have the same bytes below it. `CompactionChecker` covers the contents of
 * compacted logs.
 */
import type { Log } from '../../../src/cluster/broker/log/log.ts';
import type { Partition } from '../../../src/cluster/broker/replica/partition.ts';
import {
  batchPositions,
  batchView,
  readBaseOffset,
  readLastOffset,
} from '../../../src/formats/protocol/recordBatch.ts';
import type { ClusterInspector } from './clusterInspector.ts';
import { formatReplica } from './leadershipChecker.ts';
import type { ReplicaObserver, ReplicaState } from './replicaWatcher.ts';
import { check } from './safetyViolation.ts';

export class ReplicaChecker implements ReplicaObserver {
  readonly #inspector: ClusterInspector;
  /**
   * Each partition's committed batches by base offset. They are copies, so that in-place changes are
   * detected.
   */
  readonly #committed = new Map<string, Map<number, Buffer>>();
  /**
   * The offset up to which each log was compared. The key is the log, because a restarted node keeps its log
   * object.
   */
  readonly #comparedTo = new WeakMap<Log, number>();

  constructor(inspector: ClusterInspector) {
    this.#inspector = inspector;
  }

  replicaChanged(nodeId: number, partition: Partition, before: ReplicaState | undefined): void {
    const { log, highWatermark, leaderEpoch } = partition;
    this.#checkOffsetOrder(nodeId, partition);
    if (
      before !== undefined &&
      leaderEpoch === before.leaderEpoch &&
      highWatermark < before.highWatermark &&
      !this.#isRefetchAfterCompaction(partition, before)
    ) {
      const name = formatReplica(partition, nodeId);
      check(false, `${name}: high watermark ${before.highWatermark}, then ${highWatermark}`);
    }
    if (this.#inspector.isCompacted(partition.topic.name)) return;
    const compared = Math.min(this.#comparedTo.get(log) ?? 0, log.logEndOffset);
    const from = Math.max(compared, log.logStartOffset);
    if (highWatermark > from) this.#compare(nodeId, partition, from);
    this.#comparedTo.set(log, Math.max(highWatermark, compared));
  }

  /**
   * Detects a legitimate decrease of the high watermark. A leader forgets an epoch when compaction removes
   * all its records. As in Kafka, a follower that still has the epoch then truncates it and fetches the rest
   * again.
   */
  #isRefetchAfterCompaction({ topic, role, log, highWatermark }: Partition, before: ReplicaState): boolean {
    const isTruncated = log.logEndOffset === highWatermark && highWatermark < before.logEndOffset;
    return role === 'follower' && isTruncated && this.#inspector.isCompacted(topic.name);
  }

  #checkOffsetOrder(nodeId: number, partition: Partition): void {
    const { log, highWatermark, lastStableOffset } = partition;
    const { logStartOffset, logEndOffset } = log;
    const isInOrder =
      logStartOffset <= lastStableOffset &&
      lastStableOffset <= highWatermark &&
      highWatermark <= logEndOffset;
    if (isInOrder) return;
    check(
      false,
      `${formatReplica(partition, nodeId)}: log start ${logStartOffset}, last stable offset ${lastStableOffset}, ` +
        `high watermark ${highWatermark}, log end ${logEndOffset}`,
    );
  }

  #compare(nodeId: number, partition: Partition, from: number): void {
    const { key, log, highWatermark } = partition;
    const committed = this.#committed.get(key) ?? new Map<number, Buffer>();
    this.#committed.set(key, committed);
    for (let offset = from; offset < highWatermark;) {
      const { records, nextOffset } = log.read(offset, 2 ** 30, highWatermark, true);
      for (const buffer of records) {
        for (const position of batchPositions(buffer)) {
          const batch = batchView(buffer, position);
          const baseOffset = readBaseOffset(batch, 0);
          const expected = committed.get(baseOffset);
          if (expected === undefined) committed.set(baseOffset, Buffer.from(batch));
          else if (!expected.equals(batch)) {
            const last = readLastOffset(batch, 0);
            check(
              false,
              `${formatReplica(partition, nodeId)}: ${baseOffset} to ${last} is not what was committed`,
            );
          }
        }
      }
      if (nextOffset <= offset) break;
      offset = nextOffset;
    }
  }
}
