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
export const newLogConfigs = { ...defaultLogConfig, segmentBytes: 16 * 1024 * 1024 };

/** @param missing is told of each partition whose directory was gone, and how many offsets others had */
export function levelLogs(
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
  missing: (nodeId: number, name: string, count: number) => void,
): void {
  for (const topic of image.topicsById.values()) {
    topic.partitions.forEach(({ replicas }, index) => {
      const logs = replicas.flatMap((nodeId) => disks.get(nodeId)?.log(topic.id, index) ?? []);
      const furthest = furthestOf(logs);
      if (furthest === undefined || furthest.logEndOffset === 0) return;
      for (const nodeId of replicas) {
        const disk = disks.get(nodeId);
        if (disk === undefined) continue;
        const known = disk.log(topic.id, index);
        const log = known ?? disk.openLog(topic, index, newLogConfigs).log;
        if (log !== furthest) catchUp(log, furthest);
        if (known === undefined && log.sizeBytes > 0)
          missing(nodeId, `${topic.name}-${index}`, log.logEndOffset - log.logStartOffset);
      }
    });
  }
}

/** Who was led last, by what is written, and then who has more: as the quorum compares logs. */
export function furthestOf(logs: readonly Log[]): Log | undefined {
  return logs.reduce<Log | undefined>(further, undefined);
}

function further(one: Log | undefined, other: Log): Log {
  if (one === undefined) return other;
  const [a, b] = [one.epochs.latestEpoch ?? -1, other.epochs.latestEpoch ?? -1];
  return b > a || (b === a && other.logEndOffset > one.logEndOffset) ? other : one;
}

function catchUp(log: Log, furthest: Log): void {
  const end = log.logEndOffset;
  if (end < furthest.logStartOffset) log.truncateFullyAndStartAt(furthest.logStartOffset);
  else if (end >= furthest.logEndOffset || !isBeginningOf(log, furthest)) return;
  const { records } = furthest.read(log.logEndOffset, Number.MAX_SAFE_INTEGER, furthest.logEndOffset, true);
  log.appendAsFollower(records);
}

/**
 * Two logs that have a record of one epoch at the same offset have the same before it. Else followers find
 * out where they part.
 */
function isBeginningOf({ epochs, logStartOffset, logEndOffset }: Log, furthest: Log): boolean {
  const last = logEndOffset - 1;
  return last < logStartOffset || epochs.epochForOffset(last) === furthest.epochs.epochForOffset(last);
}
