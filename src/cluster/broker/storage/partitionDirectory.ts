/** Translates changes to a partition's log into operations on Kafka's files. It caches no file contents. */

import type { CleanerProgress } from '../log/cleanerState.ts';
import { FileSegment, hasSummaryFile } from '../log/fileSegment.ts';
import type { EpochEntry } from '../log/leaderEpochCache.ts';
import type { LogFiles } from '../log/logFiles.ts';
import type { LogSegment } from '../log/segment.ts';
import { encodeEpochCheckpoint } from './checkpointFile.ts';
import { cleanerCheckpointName, encodeCleanerCheckpoint } from './cleanerCheckpoint.ts';
import { ownRangeJournalName } from './ownRangeJournal.ts';
import { buildSegmentIndexes, segmentBytes, segmentName } from './segmentFiles.ts';
import { encodeJournalEntry, segmentJournalName } from './segmentJournal.ts';
import type { Storage } from './storage.ts';
import { encodeSummary, summaryName } from './summaryFile.ts';

export const epochCheckpointName = 'leader-epoch-checkpoint';
const noBytes = Buffer.alloc(0);

export class PartitionDirectory implements LogFiles {
  readonly #storage: Storage;
  readonly #path: string;
  readonly #onStartMoved: LogFiles['startMoved'];
  /** The base offset of the empty last segment that marks the log end offset, if any. */
  #emptySegment: number | undefined;

  /**
   * @param emptySegment the base offset of the directory's empty last segment, if any
   * @param startMoved writes the log start offset, which is checkpointed per broker instead of per partition
   */
  constructor(
    storage: Storage,
    path: string,
    emptySegment: number | undefined,
    startMoved: LogFiles['startMoved'],
  ) {
    this.#storage = storage;
    this.#path = path;
    this.#emptySegment = emptySegment;
    this.#onStartMoved = startMoved;
  }

  appended({ baseOffset }: LogSegment, batch: Buffer): void {
    this.#storage.append(this.#segmentPath(baseOffset, 'log'), batch);
    if (this.#emptySegment === undefined) return;
    // The first batch of an empty log may start at another offset than the empty segment.
    if (this.#emptySegment !== baseOffset) this.#storage.remove(this.#segmentPath(this.#emptySegment, 'log'));
    this.#emptySegment = undefined;
  }

  closed(segment: LogSegment): void {
    if (!hasSummaryFile(segment)) {
      this.writeIndexes(segment);
      this.writeSummary(segment);
    }
    // The journal must not be older than the segment, whose file is closed when its summary is written.
    this.#addToJournal(segment);
  }

  truncated(segment: LogSegment): void {
    const { baseOffset, sizeBytes } = segment;
    this.#removeFromJournal(segment);
    this.#removeSummary(segment);
    if (this.#emptySegment !== undefined) this.#storage.remove(this.#segmentPath(this.#emptySegment, 'log'));
    this.#emptySegment = undefined;
    this.#storage.truncate(this.#segmentPath(baseOffset, 'log'), sizeBytes);
    this.#removeIndexes(baseOffset);
  }

  removed(segment: LogSegment): void {
    this.#removeFromJournal(segment);
    this.#removeFiles(segment);
  }

  /**
   * Replaces the indexes first. An old index lists records that compaction has removed, and recovery would
   * report them as lost.
   */
  replaced(oldSegments: readonly LogSegment[], cleaned: LogSegment): void {
    for (const segment of oldSegments) this.#removeFromJournal(segment);
    this.#removeSummary(cleaned);
    this.writeIndexes(cleaned);
    this.#storage.replace(this.#segmentPath(cleaned.baseOffset, 'log'), segmentBytes(cleaned));
    this.writeSummary(cleaned);
    this.#addToJournal(cleaned);
    for (const segment of oldSegments)
      if (segment.baseOffset !== cleaned.baseOffset) this.#removeFiles(segment);
  }

  emptied(offset: number): void {
    this.#storage.replace(this.#segmentPath(offset, 'log'), noBytes);
    if (this.#emptySegment !== undefined && this.#emptySegment !== offset)
      this.#storage.remove(this.#segmentPath(this.#emptySegment, 'log'));
    this.#emptySegment = offset;
  }

  startMoved(logStartOffset: number, segments: readonly LogSegment[]): void {
    this.#onStartMoved(logStartOffset, segments);
    // With the old epoch checkpoint, recovery would make the deleted records readable again.
    this.#storage.requireFlush(`${this.#path}/${epochCheckpointName}`);
  }

  cleaned(progress: CleanerProgress, segments: readonly LogSegment[]): void {
    // A segment in memory has no checksums for a fingerprint.
    if (!(segments[0] instanceof FileSegment)) return;
    this.#storage.replace(
      `${this.#path}/${cleanerCheckpointName}`,
      encodeCleanerCheckpoint(progress, segments),
    );
  }

  epochsChanged(entries: readonly EpochEntry[]): void {
    this.#storage.replace(`${this.#path}/${epochCheckpointName}`, encodeEpochCheckpoint(entries));
  }

  /**
   * Must follow the last write to the segment, because a summary that is older than its segment is ignored.
   */
  writeSummary(segment: LogSegment): void {
    if (segment instanceof FileSegment && segment.sizeBytes > 0)
      this.#storage.replace(
        `${this.#path}/${summaryName(segment.baseOffset)}`,
        encodeSummary(segment.summary),
      );
  }

  writeIndexes(segment: LogSegment): void {
    const { index, timeIndex } = buildSegmentIndexes(segment);
    this.#storage.replace(this.#segmentPath(segment.baseOffset, 'index'), index);
    this.#storage.replace(this.#segmentPath(segment.baseOffset, 'timeindex'), timeIndex);
  }

  appendOwnRanges(bytes: Buffer): void {
    this.#storage.append(`${this.#path}/${ownRangeJournalName}`, bytes);
  }

  replaceOwnRanges(bytes: Buffer): void {
    this.#storage.replace(`${this.#path}/${ownRangeJournalName}`, bytes);
  }

  #addToJournal(segment: LogSegment): void {
    if (!(segment instanceof FileSegment)) return;
    const entry = encodeJournalEntry(segment.baseOffset, segment.summary.nextOffset);
    this.#storage.append(`${this.#path}/${segmentJournalName}`, entry);
  }

  #removeFromJournal(segment: LogSegment): void {
    if (segment instanceof FileSegment)
      this.#storage.append(`${this.#path}/${segmentJournalName}`, encodeJournalEntry(segment.baseOffset));
  }

  /** Removes the indexes first. Recovery treats an index without its segment as data loss. */
  #removeFiles(segment: LogSegment): void {
    const { baseOffset } = segment;
    this.#removeSummary(segment);
    this.#removeIndexes(baseOffset);
    this.#storage.remove(this.#segmentPath(baseOffset, 'log'));
  }

  #removeSummary(segment: LogSegment): void {
    if (segment instanceof FileSegment)
      this.#storage.remove(`${this.#path}/${summaryName(segment.baseOffset)}`);
  }

  #removeIndexes(baseOffset: number): void {
    this.#storage.remove(this.#segmentPath(baseOffset, 'index'));
    this.#storage.remove(this.#segmentPath(baseOffset, 'timeindex'));
  }

  #segmentPath(baseOffset: number, suffix: 'log' | 'index' | 'timeindex'): string {
    return `${this.#path}/${segmentName(baseOffset)}.${suffix}`;
  }
}
