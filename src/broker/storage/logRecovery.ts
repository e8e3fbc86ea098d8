/**
 * A log out of its files, after whatever end the process had: every batch is checked. What is torn at its end
 * is cut off; what is damaged before that is taken from the copies of other nodes, and is a gap where none
 * has it: what stands behind it stays. (Kafka's LogLoader cuts there, and fetches again from whoever leads.)
 * The files are repaired.
 */
import type { EpochEntry } from '../log/leaderEpochCache.ts';
import { LogMemory } from '../log/logMemory.ts';
import type { RecoveredLog } from '../log/logOptions.ts';
import type { Segment } from '../log/segment.ts';
import { decodeEpochCheckpoint, encodeEpochCheckpoint } from './checkpointFile.ts';
import { recoverEpochs } from './epochRecovery.ts';
import { LogCopies } from './logCopies.ts';
import { LogRepair, type RepairSummary } from './logMender.ts';
import { epochCheckpointName } from './partitionDirectory.ts';
import { buildSegmentIndexes, segmentName } from './segmentFiles.ts';
import { SegmentRecovery } from './segmentRecovery.ts';
import type { Storage, StoredFiles } from './storage.ts';

/** A log as its files had it, and what had to be done about them. */
export interface LogRecoveryResult extends RecoveredLog {
  readonly logStartOffset: number;
  /** Base offset of the segment without records that ends the log, if there is one. */
  readonly emptySegment: number | undefined;
  /** Bytes cut off at the end. */
  readonly tornBytes: number;
  /** Up to where there were messages, when the last ones are damaged or gone; 0 when nothing says so. */
  readonly lostEnd: number;
  readonly repairs: RepairSummary;
}

/** What is known of a log beside its files. */
export interface LogRecoveryContext {
  /** The log's entry in the log start checkpoint, 0 when it has none. */
  readonly checkpointedStart?: number;
  /** Counts what the log holds. */
  readonly memory?: LogMemory;
  /** The same log on other nodes. */
  readonly copies?: LogCopies;
  /** Compaction leaves gaps: where nothing is, nothing need be missing. */
  readonly isCompacted?: boolean;
}

/**
 * @param path the log's directory
 * @param files all that is in it, by name
 * @param storage takes the repairs
 */
export function recoverLog(
  path: string,
  files: StoredFiles,
  storage: Storage,
  context: LogRecoveryContext = {},
): LogRecoveryResult {
  const { memory = new LogMemory(), isCompacted = false } = context;
  const checkpoint = decodeEpochCheckpoint(files.get(epochCheckpointName)?.bytes) ?? [];
  const repair = new LogRepair(context.copies ?? new LogCopies(), checkpoint);
  const firstEpochOffset = checkpoint[0]?.startOffset ?? Number.POSITIVE_INFINITY;
  // Whoever deletes records writes down both: where only one says it, that is damaged, and nothing is hidden.
  const checkpointedStart = Math.min(context.checkpointedStart ?? 0, firstEpochOffset);
  const recovery = new SegmentRecovery(files, memory, repair, firstEpochOffset, isCompacted);
  recovery.writeRepairs(path, storage);
  const { segments, emptySegment, tornBytes } = recovery;
  const firstOffset = segments[0]?.baseOffset ?? emptySegment ?? 0;
  const lastOffset = Math.max(segments.at(-1)?.nextOffset ?? 0, emptySegment ?? 0);
  // A start behind the end: a power cut took the last records, and deleted ones are back.
  const isStartPastEnd = checkpointedStart > lastOffset && segments.length > 0;
  const logStartOffset = isStartPastEnd ? firstOffset : Math.max(firstOffset, checkpointedStart);
  const logEndOffset = Math.max(lastOffset, logStartOffset);
  restoreIndexes(path, files, segments, repair, storage);
  const epochs = recoverEpochs(checkpoint, segments);
  epochs.truncateFromEnd(logEndOffset);
  epochs.truncateFromStart(logStartOffset);
  rewriteEpochCheckpoint(path, files, epochs.entries, storage);
  return {
    segments,
    emptySegment,
    tornBytes,
    repairs: repair.summary,
    logStartOffset,
    logEndOffset,
    lostEnd: recovery.lostEnd,
    epochs: epochs.entries,
  };
}

/**
 * The checkpoint must not go on naming an epoch that was cut off: with records of an older one in its place,
 * the log would part from the leader's at the next start, and lose what is committed.
 */
function rewriteEpochCheckpoint(
  path: string,
  files: StoredFiles,
  entries: readonly EpochEntry[],
  storage: Storage,
): void {
  const bytes = encodeEpochCheckpoint(entries);
  const stored = files.get(epochCheckpointName)?.bytes ?? encodeEpochCheckpoint([]);
  if (!stored.equals(bytes)) storage.replace(`${path}/${epochCheckpointName}`, bytes);
}

/** Every segment but the active one has its indexes. */
function restoreIndexes(
  path: string,
  files: StoredFiles,
  segments: readonly Segment[],
  repair: LogRepair,
  storage: Storage,
): void {
  for (const segment of segments.slice(0, -1)) {
    const name = segmentName(segment.baseOffset);
    const { index, timeIndex } = buildSegmentIndexes(segment);
    const isUnchanged = (suffix: string, bytes: Buffer): boolean =>
      !repair.isModified(segment) && files.get(`${name}.${suffix}`)?.bytes.equals(bytes) === true;
    if (!isUnchanged('index', index)) storage.replace(`${path}/${name}.index`, index);
    if (!isUnchanged('timeindex', timeIndex)) storage.replace(`${path}/${name}.timeindex`, timeIndex);
  }
}
