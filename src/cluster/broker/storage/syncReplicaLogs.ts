/**
 * Brings all replicas up to date before the brokers start, as if every follower had fetched once more. After
 * a crash, any replica can be elected as leader, so all replicas must have all records.
 */
import type { MetadataImage } from '../controller/metadataImage.ts';
import type { Disk } from '../disk.ts';
import type { Log } from '../log/log.ts';
import { defaultLogConfig } from '../log/logConfig.ts';

/**
 * The config of a recreated log until its topic's configs are loaded. Segments are small enough to be freed
 * individually.
 */
export const recoveredLogConfig = { ...defaultLogConfig, segmentBytes: 16 * 1024 * 1024 };

const copyStepBytes = 1024 * 1024;

/**
 * Copies missing records to each replica from the most up-to-date one. Yields after each step.
 * @param onMissing called for each partition whose directory was missing, with the number of restored offsets
 */
export function* syncReplicaLogs(
  disks: ReadonlyMap<number, Disk>,
  image: MetadataImage,
  onMissing: (nodeId: number, name: string, count: number) => void,
): Generator<void, void, void> {
  for (const topic of image.topicsById.values()) {
    for (const [index, { replicas }] of topic.partitions.entries()) {
      const logs = replicas.flatMap((nodeId) => disks.get(nodeId)?.log(topic.id, index) ?? []);
      const bestLog = findMostUpToDateLog(logs);
      if (bestLog === undefined || bestLog.logEndOffset === 0) continue;
      for (const nodeId of replicas) {
        const disk = disks.get(nodeId);
        if (disk === undefined) continue;
        const existing = disk.log(topic.id, index);
        const log = existing ?? disk.openLog(topic, index, recoveredLogConfig).log;
        if (log !== bestLog) yield* catchUp(log, bestLog);
        if (existing === undefined && log.sizeBytes > 0)
          onMissing(nodeId, `${topic.name}-${index}`, log.logEndOffset - log.logStartOffset);
      }
    }
  }
}

/** Picks the log with the highest leader epoch, then the highest end offset, as the quorum does. */
export function findMostUpToDateLog(logs: readonly Log[]): Log | undefined {
  return logs.reduce<Log | undefined>(moreUpToDate, undefined);
}

function moreUpToDate(log: Log | undefined, other: Log): Log {
  if (log === undefined) return other;
  const [a, b] = [log.epochs.latestEpoch ?? -1, other.epochs.latestEpoch ?? -1];
  return b > a || (b === a && other.logEndOffset > log.logEndOffset) ? other : log;
}

function* catchUp(log: Log, bestLog: Log): Generator<void, void, void> {
  const end = log.logEndOffset;
  if (end < bestLog.logStartOffset) log.truncateFullyAndStartAt(bestLog.logStartOffset);
  else if (end >= bestLog.logEndOffset || !isPrefixOf(log, bestLog)) return;
  for (;;) {
    const { records } = bestLog.read(log.logEndOffset, copyStepBytes, bestLog.logEndOffset, true);
    if (records.length === 0) return;
    log.appendAsFollower(records);
    yield;
  }
}

/**
 * Returns true if `bestLog` starts with the records of the first log. Two logs with the same epoch at the
 * same offset are identical up to that offset. Logs that have diverged are repaired later by normal
 * replication.
 */
export function isPrefixOf({ epochs, logStartOffset, logEndOffset }: Log, bestLog: Log): boolean {
  const last = logEndOffset - 1;
  return last < logStartOffset || epochs.epochForOffset(last) === bestLog.epochs.epochForOffset(last);
}
