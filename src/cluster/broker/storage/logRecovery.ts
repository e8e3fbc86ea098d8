/**
 * Recovers a log from its files and repairs them. Every batch is verified, and an incomplete batch at the end
 * is truncated. A damaged range earlier in the log is repaired from other brokers' copies. If no copy has the
 * range, it becomes a gap. The batches after it are always retained. (Kafka's LogLoader instead truncates at
 * the damage and fetches the rest from the leader.)
 */
import type { Compression } from '../../../formats/protocol/compression.ts';
import type { Overflow } from '../limit/overflow.ts';
import type { SegmentSource } from '../log/fileSegment.ts';
import type { EpochEntry } from '../log/leaderEpochCache.ts';
import { LogMemory } from '../log/logMemory.ts';
import type { RecoveredLog } from '../log/logOptions.ts';
import { decodeEpochCheckpoint, encodeEpochCheckpoint } from './checkpointFile.ts';
import { cleanerCheckpointName, decodeCleanerCheckpoint } from './cleanerCheckpoint.ts';
import { DerivedFiles } from './derivedFiles.ts';
import { recoverEpochs } from './epochRecovery.ts';
import { LogCopies } from './logCopies.ts';
import { LogRepair, type RepairSummary } from './logRepair.ts';
import { epochCheckpointName } from './partitionDirectory.ts';
import { runSteps } from './runSteps.ts';
import { SegmentRecovery } from './segmentRecovery.ts';
import type { Storage, StoredFiles } from './storage.ts';

/** A recovered log and the repairs that it needed. */
export interface LogRecoveryResult extends RecoveredLog {
  readonly logStartOffset: number;
  /** The base offset of the empty segment at the end of the log, if any. */
  readonly emptySegment: number | undefined;
  /** The number of bytes truncated from the end. */
  readonly tornBytes: number;
  /**
   * If the last records are damaged or lost, the end offset that the log had before. 0 if they are intact.
   */
  readonly formerEndOffset: number;
  readonly repairs: RepairSummary;
}

/** Information about a log from outside its directory. */
export interface LogRecoveryContext {
  /** The log's entry in the log start offset checkpoint, or 0. */
  readonly checkpointedStart?: number;
  /** Tracks the memory of the recovered segments. */
  readonly memory?: LogMemory;
  /** Decompresses the batches that were stored without a maximum timestamp. */
  readonly compression?: Compression | undefined;
  /** The copies of this log on other brokers. */
  readonly copies?: LogCopies;
  /** In a compacted log, a gap does not imply lost data. */
  readonly isCompacted?: boolean;
  /** Set for a stored log. A temporary one can have `overflow` instead. */
  readonly source?: SegmentSource | undefined;
  readonly overflow?: Overflow | undefined;
  /** If true, a segment with a current summary is not verified until it is read. Requires `source`. */
  readonly trustsSummaries?: boolean | undefined;
}

/**
 * Recovers the log in the directory `path`.
 * @param files the files in the directory, by name
 * @param storage receives the repairs
 */
export function recoverLog(
  path: string,
  files: StoredFiles,
  storage: Storage,
  context: LogRecoveryContext = {},
): LogRecoveryResult {
  return runSteps(recoverLogInSteps(path, files, storage, context));
}

/** Yields whenever the caller may perform the queued writes, which releases the repaired segments. */
export function* recoverLogInSteps(
  path: string,
  files: StoredFiles,
  storage: Storage,
  context: LogRecoveryContext,
): Generator<void, LogRecoveryResult, void> {
  const { memory = new LogMemory(), isCompacted = false, source } = context;
  const checkpoint = decodeEpochCheckpoint(files.get(epochCheckpointName)?.bytes) ?? [];
  const repair = new LogRepair(context.copies ?? new LogCopies(), checkpoint, context.compression);
  const firstEpochOffset = checkpoint[0]?.startOffset ?? Number.POSITIVE_INFINITY;
  // DeleteRecords updates both the log start offset checkpoint and the leader epoch checkpoint. If they
  // disagree, one is damaged. Use the lower offset, so that no records are hidden.
  const checkpointedStart = Math.min(context.checkpointedStart ?? 0, firstEpochOffset);
  const derivedFiles = new DerivedFiles(path, files, storage);
  const summaries = context.trustsSummaries ? derivedFiles.summaries : new Map();
  const recovery = new SegmentRecovery(files, {
    path,
    storage,
    derivedFiles,
    memory,
    repair,
    start: firstEpochOffset,
    isCompacted,
    source,
    overflow: context.overflow,
    summaries,
  });
  yield* recovery.run();
  const { segments, emptySegment, tornBytes } = recovery;
  const closedSegments = segments.slice(0, -1);
  for (const segment of closedSegments) derivedFiles.restore(segment, repair.isModified(segment));
  const isRepaired = closedSegments.some((segment) => repair.isModified(segment));
  derivedFiles.restoreJournal(closedSegments, isRepaired);
  const firstOffset = segments[0]?.baseOffset ?? emptySegment ?? 0;
  const endOffset = Math.max(segments.at(-1)?.nextOffset ?? 0, emptySegment ?? 0);
  // The checkpointed start offset can be past the log end if the last records were lost in a power failure.
  // The checkpoint is then ignored, so records that DeleteRecords removed become readable again.
  const isStartPastEnd = checkpointedStart > endOffset && segments.length > 0;
  const logStartOffset = isStartPastEnd ? firstOffset : Math.max(firstOffset, checkpointedStart);
  const logEndOffset = Math.max(endOffset, logStartOffset);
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
    formerEndOffset: recovery.formerEndOffset,
    epochs: epochs.entries,
    cleanerProgress: decodeCleanerCheckpoint(files.get(cleanerCheckpointName)?.bytes, segments),
  };
}

/**
 * Removes truncated epochs from the checkpoint file. Otherwise, records of an older epoch could be appended
 * at offsets that the file assigns to a truncated epoch. At the next start, the log would appear to diverge
 * and would lose committed records.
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
