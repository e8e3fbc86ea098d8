/**
 * Records which messages Eddy itself has published, because they do not show what the application sends.
 * The ranges are stored with each replica's log, so they are saved, restored and deleted with the messages.
 */
import type { PublishedRange } from '../../formats/protocol/publishedRange.ts';
import type { Cluster } from '../broker/cluster.ts';
import { ClusterInspector } from '../broker/clusterInspector.ts';
import type { AppendedBatch } from '../broker/clusterObserver.ts';
import type { Log } from '../broker/log/log.ts';
import { type EpochRange, mergeEpochRanges } from '../broker/storage/ownRangeJournal.ts';
import { isEddyClientId } from '../diagnosis/clientFamily.ts';

export class OwnMessages {
  readonly #cluster: Cluster;
  readonly #inspector: ClusterInspector;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#inspector = new ClusterInspector(cluster);
  }

  onBatchAppended({
    clientId,
    topicId,
    partition,
    leaderEpoch,
    firstOffset,
    lastOffset,
  }: AppendedBatch): void {
    if (!isEddyClientId(clientId)) return;
    const range = { leaderEpoch, start: firstOffset, end: lastOffset + 1 };
    for (const nodeId of this.#cluster.nodeIds) {
      if (this.#cluster.broker(nodeId) !== undefined)
        this.#cluster.disk(nodeId).addOwnRange(topicId, partition, range);
    }
  }

  /** Updates a replica that is new or was down, because a reassignment can remove all others. */
  copyToReplica(nodeId: number, topicId: string, partition: number): void {
    for (const range of this.#listStoredRanges(topicId, partition))
      this.#cluster.disk(nodeId).addOwnRange(topicId, partition, range);
  }

  /** Returns the newest ranges of each partition that has a leader, oldest first. */
  listRanges(topic: string): readonly PublishedRange[] {
    const length = this.#inspector.countPartitions(topic);
    return Array.from({ length }, (_, partition) => this.#listPartitionRanges(topic, partition)).flat();
  }

  #listPartitionRanges(topic: string, partition: number): readonly PublishedRange[] {
    const leader = this.#inspector.findLeader({ topic, partition });
    if (leader === undefined) return [];
    return this.#listStoredRanges(leader.topic.id, partition)
      .map((range) => ({ partition, ...clipToLog(range, leader.log) }))
      .filter(({ start, end }) => start < end);
  }

  #listStoredRanges(topicId: string, partition: number): readonly EpochRange[] {
    const disks = this.#cluster.nodeIds.map((nodeId) => this.#cluster.disk(nodeId));
    return mergeEpochRanges(disks.flatMap((disk) => disk.listOwnRanges(topicId, partition)));
  }
}

/** A later leader reuses the offsets of lost messages, so a range is valid only until its epoch ends. */
function clipToLog({ leaderEpoch, start, end }: EpochRange, log: Log): Pick<EpochRange, 'start' | 'end'> {
  const { epoch, endOffset } = log.epochs.endOffsetFor(leaderEpoch, log.logEndOffset);
  if (epoch !== leaderEpoch) return { start, end: start };
  return { start: Math.max(start, log.logStartOffset), end: Math.min(end, endOffset) };
}
