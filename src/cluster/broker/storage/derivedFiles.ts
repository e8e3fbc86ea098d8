/** Brings the indexes, the summaries and the segment journal of a log up to date during its recovery. */
import { FileSegment, hasSummaryFile } from '../log/fileSegment.ts';
import type { LogSegment } from '../log/segment.ts';
import type { SegmentSummary } from '../log/segmentSummary.ts';
import { buildSegmentIndexes, listBaseOffsets, segmentName } from './segmentFiles.ts';
import { encodeJournalEntry, isNewerThanJournal, segmentJournalName } from './segmentJournal.ts';
import { fileSize, type Storage, type StoredFiles } from './storage.ts';
import { encodeSummary, readCurrentSummary, summaryName } from './summaryFile.ts';

export class DerivedFiles {
  /** The summaries that appear to be current, by base offset. */
  readonly summaries = new Map<number, SegmentSummary>();
  readonly #path: string;
  readonly #files: StoredFiles;
  readonly #storage: Storage;
  readonly #retainedSummaryNames = new Set<string>();

  constructor(path: string, files: StoredFiles, storage: Storage) {
    this.#path = path;
    this.#files = files;
    this.#storage = storage;
    for (const baseOffset of listBaseOffsets(files)) {
      const summary = readCurrentSummary(files, baseOffset);
      if (summary !== undefined) this.summaries.set(baseOffset, summary);
    }
  }

  /** Call it before the segment's file is replaced. */
  removeSummary(baseOffset: number): void {
    const name = summaryName(baseOffset);
    this.summaries.delete(baseOffset);
    if (this.#files.has(name)) this.#storage.remove(`${this.#path}/${name}`);
  }

  /** Removes the summaries that describe none of the segments. Call it before any segment is truncated. */
  removeOutdatedSummaries(segments: readonly LogSegment[]): void {
    for (const segment of segments)
      if (this.#hasCorrectSummary(segment)) this.#retainedSummaryNames.add(summaryName(segment.baseOffset));
    for (const name of this.#files.keys()) {
      if (/^\d{20}\.summary$/.test(name) && !this.#retainedSummaryNames.has(name))
        this.#storage.remove(`${this.#path}/${name}`);
    }
  }

  /**
   * Writes the missing or outdated files of a closed segment.
   * @param isRepaired true if the segment's file was replaced, which has removed its indexes
   */
  restore(segment: LogSegment, isRepaired: boolean): void {
    this.#restoreIndexes(segment, isRepaired);
    const name = summaryName(segment.baseOffset);
    if (segment instanceof FileSegment && segment.sizeBytes > 0 && !this.#retainedSummaryNames.has(name))
      this.#storage.replace(`${this.#path}/${name}`, encodeSummary(segment.summary));
  }

  /** @param isRepaired true if a segment's file was replaced, which makes it newer than the journal */
  restoreJournal(closedSegments: readonly LogSegment[], isRepaired: boolean): void {
    const segments = closedSegments.filter((segment) => segment instanceof FileSegment);
    const stored = this.#files.get(segmentJournalName);
    if (stored === undefined && segments.length === 0) return;
    const bytes = Buffer.concat(
      segments.map(({ baseOffset, summary }) => encodeJournalEntry(baseOffset, summary.nextOffset)),
    );
    const isOutdated =
      isRepaired || segments.some(({ baseOffset }) => isNewerThanJournal(this.#files, baseOffset));
    if (isOutdated || !stored?.bytes.equals(bytes))
      this.#storage.replace(`${this.#path}/${segmentJournalName}`, bytes);
  }

  #restoreIndexes(segment: LogSegment, isRepaired: boolean): void {
    const indexName = `${segmentName(segment.baseOffset)}.index`;
    const timeIndexName = `${segmentName(segment.baseOffset)}.timeindex`;
    if (hasSummaryFile(segment) && this.#hasContents(indexName) && this.#hasContents(timeIndexName)) return;
    const restore = (name: string, bytes: Buffer): void => {
      if (isRepaired || !this.#files.get(name)?.bytes.equals(bytes))
        this.#storage.replace(`${this.#path}/${name}`, bytes);
    };
    const { index, timeIndex } = buildSegmentIndexes(segment);
    restore(indexName, index);
    restore(timeIndexName, timeIndex);
  }

  /** A power failure can leave an unflushed file empty. */
  #hasContents(name: string): boolean {
    const file = this.#files.get(name);
    return file !== undefined && fileSize(file) > 0;
  }

  #hasCorrectSummary(segment: LogSegment): boolean {
    const stored = this.summaries.get(segment.baseOffset);
    if (stored === undefined || !(segment instanceof FileSegment)) return false;
    return hasSummaryFile(segment) || encodeSummary(stored).equals(encodeSummary(segment.summary));
  }
}
