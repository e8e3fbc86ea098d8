/**
 * Logs that end before they once did, on every node: damage or a power cut has taken their last messages. The
 * next ones must not get the offsets of those, or a group that has read them would pass over messages that it
 * has never seen.
 */
import { controlRecordType, encodeControlKey } from '../../protocol/controlRecords.ts';
import { encodeBatch } from '../../protocol/records.ts';
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';
import type { Log } from '../log/log.ts';
import { findMostUpToDateLog, recoveredLogConfig } from './logLevelling.ts';
import { maxRelativeOffset } from './logMender.ts';
import { directoryName } from './nodeDirectory.ts';
import type { StoredNode } from './storedNode.ts';

/** @param onLost is told of each partition that has lost messages, how many, and one of its replicas */
export function skipLostOffsets(
  nodes: readonly StoredNode[],
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
  onLost: (nodeId: number, directory: string, count: number) => void,
): void {
  for (const topic of image.topicsById.values()) {
    topic.partitions.forEach(({ replicas }, index) => {
      const [firstReplica = -1] = replicas;
      const disk = disks.get(firstReplica);
      // Whoever runs already may have what is missing.
      if (disk === undefined || !replicas.every((nodeId) => disks.has(nodeId))) return;
      const directory = directoryName({ topic: topic.name, partition: index });
      const knownEnds = nodes
        .filter(({ recovery }) => replicas.includes(recovery.nodeId))
        .map((node) => node.knownEnd(directory));
      const written = confirmedOffset(knownEnds.map((end) => end.written));
      const deleted = confirmedOffset(knownEnds.map((end) => end.deleted));
      const bestLog = findMostUpToDateLog(
        replicas.flatMap((nodeId) => disks.get(nodeId)?.log(topic.id, index) ?? []),
      );
      const end = bestLog?.logEndOffset ?? 0;
      const next = Math.max(written, deleted);
      const activeBaseOffset = bestLog?.segments.at(-1)?.baseOffset ?? next;
      if (next <= end || next - activeBaseOffset > maxRelativeOffset) return;
      skipTo(bestLog ?? disk.openLog(topic, index, recoveredLogConfig).log, next);
      const count = written - Math.max(end, deleted);
      if (count > 0) onLost(firstReplica, directory, count);
    });
  }
}

/** The furthest that two nodes say, or the only one that says anything: a digit may be damaged. */
function confirmedOffset(ends: readonly number[]): number {
  const [firstReplica = 0, secondHighest = firstReplica] = ends
    .filter((end) => end > 0)
    .sort((a, b) => b - a);
  return secondHighest;
}

/**
 * A marker holds the offsets, which all clients pass over: one that ends a transaction of nobody. So every
 * replica hears of it, and the next start. (A batch without records would do for Kafka, but KafkaJS asks for
 * it again and again.)
 */
function skipTo(log: Log, end: number): void {
  const baseOffset = log.logEndOffset;
  if (log.sizeBytes === 0) {
    log.truncateFullyAndStartAt(end);
    return;
  }
  const key = encodeControlKey(controlRecordType.commit);
  const marker = { key, value: Buffer.alloc(6), offsetDelta: end - baseOffset - 1 };
  const leaderEpoch = log.epochs.latestEpoch ?? 0;
  log.appendAsFollower([encodeBatch({ records: [marker], control: true, baseOffset, leaderEpoch })]);
}
