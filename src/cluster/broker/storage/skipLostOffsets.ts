/**
 * Handles logs whose last records were lost on every replica, through damage or a power failure. The offsets
 * of the lost records must not be reused. A consumer group that has already consumed those offsets would skip
 * the new records.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';
import type { Log } from '../log/log.ts';
import { createGapMarker, maxRelativeOffset } from './logRepair.ts';
import { directoryName } from './nodeDirectory.ts';
import { resolveTopicId } from './partitionRecovery.ts';
import type { StoredNode } from './storedNode.ts';
import { findMostUpToDateLog, recoveredLogConfig } from './syncReplicaLogs.ts';

/**
 * Advances each log that lost its last records to the end offset that it had before.
 * @param onLost called for each partition that lost records, with one of its replicas and the number of
 * records
 */
export function skipLostOffsets(
  nodes: readonly StoredNode[],
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
  onLost: (nodeId: number, directory: string, count: number) => void,
): void {
  for (const topic of image.topicsById.values()) {
    topic.partitions.forEach(({ replicas, isr }, index) => {
      const [firstReplica = -1] = replicas;
      const disk = disks.get(firstReplica);
      // A replica that is already running may still have the records.
      if (disk === undefined || !replicas.every((nodeId) => disks.has(nodeId))) return;
      const directory = directoryName({ topic: topic.name, partition: index });
      const stored = { directory, topic: topic.name, partition: index };
      const hasInSyncLog = isr.some((nodeId) => disks.get(nodeId)?.log(topic.id, index) !== undefined);
      // Releases up to 0.11 removed a deleted topic's directory before its checkpoint entries. Without the
      // directory, the entries have no topic ID, so the in-sync replicas take precedence.
      const mayBeOutdated = ({ directories, recovery }: StoredNode): boolean =>
        hasInSyncLog && !isr.includes(recovery.nodeId) && !directories.has(directory);
      const recordedOffsets = nodes
        .filter(({ recovery }) => replicas.includes(recovery.nodeId))
        // A broker that was down can have the offsets of a deleted topic with the same name.
        .filter((node) => resolveTopicId(node, stored, image) === topic.id && !mayBeOutdated(node))
        .map((node) => node.getRecordedOffsets(directory));
      const writtenUpTo = confirmedOffset(recordedOffsets.map((end) => end.writtenUpTo));
      const deletedUpTo = confirmedOffset(recordedOffsets.map((end) => end.deletedUpTo));
      const bestLog = findMostUpToDateLog(
        replicas.flatMap((nodeId) => disks.get(nodeId)?.log(topic.id, index) ?? []),
      );
      const end = bestLog?.logEndOffset ?? 0;
      const formerEndOffset = Math.max(writtenUpTo, deletedUpTo);
      const activeBaseOffset = bestLog?.segments.at(-1)?.baseOffset ?? formerEndOffset;
      if (formerEndOffset <= end || formerEndOffset - activeBaseOffset > maxRelativeOffset) return;
      skipTo(bestLog ?? disk.openLog(topic, index, recoveredLogConfig).log, formerEndOffset);
      const count = writtenUpTo - Math.max(end, deletedUpTo);
      if (count > 0) onLost(firstReplica, directory, count);
    });
  }
}

/**
 * Returns the highest offset that at least two brokers have reached, because a single checkpoint may have a
 * corrupt digit. If only one broker has an offset, that offset is returned.
 */
function confirmedOffset(ends: readonly number[]): number {
  const [highest = 0, secondHighest = highest] = ends.filter((end) => end > 0).sort((a, b) => b - a);
  return secondHighest;
}

function skipTo(log: Log, end: number): void {
  if (log.sizeBytes === 0) log.truncateFullyAndStartAt(end);
  else log.appendAsFollower([createGapMarker(log.logEndOffset, end, log.epochs.latestEpoch ?? 0)]);
}
