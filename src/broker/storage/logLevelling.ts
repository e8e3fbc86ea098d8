/**
 * Before nodes start together, each replica takes from the others what it lacks, as if every follower had
 * fetched once more before the end. After a crash any of them may lead: none of them then has less than
 * another.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';
import type { Log } from '../log/log.ts';
import { defaultLogConfig } from '../log/logConfig.ts';

/** Until its own configs are known, a log that is made anew has segments of a size that can be freed. */
export const recoveredLogConfig = { ...defaultLogConfig, segmentBytes: 16 * 1024 * 1024 };

/** @param onMissing is told of each partition whose directory was gone, and how many offsets others had */
export function syncReplicaLogs(
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
  onMissing: (nodeId: number, name: string, count: number) => void,
): void {
  for (const topic of image.topicsById.values()) {
    topic.partitions.forEach(({ replicas }, index) => {
      const logs = replicas.flatMap((nodeId) => disks.get(nodeId)?.log(topic.id, index) ?? []);
      const bestLog = findMostUpToDateLog(logs);
      if (bestLog === undefined || bestLog.logEndOffset === 0) return;
      for (const nodeId of replicas) {
        const disk = disks.get(nodeId);
        if (disk === undefined) continue;
        const existing = disk.log(topic.id, index);
        const log = existing ?? disk.openLog(topic, index, recoveredLogConfig).log;
        if (log !== bestLog) catchUp(log, bestLog);
        if (existing === undefined && log.sizeBytes > 0)
          onMissing(nodeId, `${topic.name}-${index}`, log.logEndOffset - log.logStartOffset);
      }
    });
  }
}

/** Who was led last, by what is written, and then who has more: as the quorum compares logs. */
export function findMostUpToDateLog(logs: readonly Log[]): Log | undefined {
  return logs.reduce<Log | undefined>(moreUpToDate, undefined);
}

function moreUpToDate(log: Log | undefined, other: Log): Log {
  if (log === undefined) return other;
  const [a, b] = [log.epochs.latestEpoch ?? -1, other.epochs.latestEpoch ?? -1];
  return b > a || (b === a && other.logEndOffset > log.logEndOffset) ? other : log;
}

function catchUp(log: Log, bestLog: Log): void {
  const end = log.logEndOffset;
  if (end < bestLog.logStartOffset) log.truncateFullyAndStartAt(bestLog.logStartOffset);
  else if (end >= bestLog.logEndOffset || !isPrefixOf(log, bestLog)) return;
  const { records } = bestLog.read(log.logEndOffset, Number.MAX_SAFE_INTEGER, bestLog.logEndOffset, true);
  log.appendAsFollower(records);
}

/**
 * Two logs that have a record of one epoch at the same offset have the same before it. Else followers find
 * out where they part.
 */
function isPrefixOf({ epochs, logStartOffset, logEndOffset }: Log, bestLog: Log): boolean {
  const last = logEndOffset - 1;
  return last < logStartOffset || epochs.epochForOffset(last) === bestLog.epochs.epochForOffset(last);
}
