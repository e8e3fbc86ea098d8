/**
 * Recovers the segments of a log from their files. It verifies every batch, repairs damage, and truncates an
 * incomplete batch at the end (a torn write). Valid batches are always retained, even after a damaged range.
 * A segment with a trusted summary is not read.
 */
import { batchHeaderSize, readBaseOffset } from '../../../formats/protocol/recordBatch.ts';
import { FileSegment, maxFileSegmentBytes, type SegmentSource } from '../log/fileSegment.ts';
import type { LogMemory } from '../log/logMemory.ts';
import { type LogSegment, Segment } from '../log/segment.ts';
import type { SegmentSummary } from '../log/segmentSummary.ts';
import { countDamagedRecords, type LogPosition, readLogPosition } from './batchScanning.ts';
import type { LogRepair } from './logRepair.ts';
import { readSegment } from './readSegment.ts';
import { listBaseOffsets, readIndexedRange, segmentBytes, segmentName } from './segmentFiles.ts';
import { fileSize, readRange, type Storage, type StoredFile, type StoredFiles } from './storage.ts';

interface SegmentRecoveryOptions {
  readonly memory: LogMemory;
  readonly repair: LogRepair;
  /** The former log start offset. */
  readonly start: number;
  readonly isCompacted: boolean;
  /** If set, only the repaired segments stay in memory. */
  readonly source: SegmentSource | undefined;
  /** The trusted summaries, by base offset. */
  readonly summaries: ReadonlyMap<number, SegmentSummary>;
}

export class SegmentRecovery {
  readonly segments: LogSegment[] = [];
  /** The base offset of the empty segment at the end of the log, if any. */
  emptySegment: number | undefined;
  /** The number of bytes after the last valid batch. */
  tornBytes = 0;
  /**
   * If the last records are damaged or lost, the end offset that the log had before. 0 if they are intact.
   */
  formerEndOffset = 0;
  readonly #files: StoredFiles;
  readonly #memory: LogMemory;
  readonly #repair: LogRepair;
  readonly #source: SegmentSource | undefined;
  readonly #summaries: ReadonlyMap<number, SegmentSummary>;
  readonly #baseOffsets: readonly number[];
  readonly #nonEmptyBaseOffsets: readonly number[];
  /** The base offset and last offset of each segment without a summary, according to its index file. */
  readonly #indexedRanges: readonly (readonly [base: number, last: number])[];
  readonly #obsoleteBaseOffsets: number[] = [];
  readonly #isCompacted: boolean;
  /** The leader epoch of the last batch that was read. */
  #lastEpoch = -1;

  constructor(files: StoredFiles, options: SegmentRecoveryOptions) {
    const { memory, repair, start, isCompacted, source, summaries } = options;
    this.#source = source;
    this.#summaries = summaries;
    this.#isCompacted = isCompacted;
    this.#files = files;
    this.#memory = memory;
    this.#repair = repair;
    this.#baseOffsets = listBaseOffsets(files);
    this.#nonEmptyBaseOffsets = this.#baseOffsets.filter((base) => this.#fileSize(base) > 0);
    this.#indexedRanges = [...files].flatMap(([name, file]) => {
      if (!name.endsWith('.index') || summaries.has(Number.parseInt(name, 10))) return [];
      const range = readIndexedRange(name, file.bytes);
      return range === undefined ? [] : [range];
    });
    const logStart = isCompacted ? Math.min(start, ...this.#indexedRanges.map(([base]) => base)) : start;
    for (const base of this.#baseOffsets) {
      const end = this.segments.at(-1)?.nextOffset ?? logStart;
      if (this.#isGapFromDamage(end, base)) this.#fillGap(end, base);
      this.#recordLostRanges(base);
      this.#loadSegment(base);
    }
    const end = this.segments.at(-1)?.nextOffset ?? 0;
    for (const [base, last] of this.#indexedRanges)
      if (last >= end && !this.#baseOffsets.includes(base))
        this.formerEndOffset = Math.max(this.formerEndOffset, last + 1);
    const [first, second] = this.segments;
    if (first?.sizeBytes === 0 && second !== undefined) first.nextOffset = second.baseOffset;
  }

  /** Writes the repairs to the files. If this is interrupted, the next recovery has the same result. */
  writeRepairs(path: string, storage: Storage): void {
    const remove = (base: number, ...suffixes: readonly string[]): void => {
      for (const suffix of suffixes) storage.remove(`${path}/${segmentName(base)}.${suffix}`);
    };
    for (const segment of this.segments) {
      if (!this.#repair.isModified(segment)) continue;
      storage.replace(`${path}/${segmentName(segment.baseOffset)}.log`, segmentBytes(segment));
      remove(segment.baseOffset, 'index', 'timeindex');
    }
    const retained = new Set([...this.segments.map(({ baseOffset }) => baseOffset), this.emptySegment]);
    const obsolete = [...this.#obsoleteBaseOffsets, ...this.#indexedRanges.map(([base]) => base)].filter(
      (base) => !retained.has(base),
    );
    // Remove the newest segment first. Otherwise, a crash could leave a log that has a gap but looks intact.
    for (const base of new Set(obsolete.sort((a, b) => b - a))) remove(base, 'index', 'timeindex', 'log');
    const last = this.segments.at(-1);
    const tornBaseOffset = this.emptySegment ?? last?.baseOffset;
    if (this.tornBytes === 0 || tornBaseOffset === undefined) return;
    const size = this.emptySegment === undefined ? (last?.sizeBytes ?? 0) : 0;
    storage.truncate(`${path}/${segmentName(tornBaseOffset)}.log`, size);
    remove(tornBaseOffset, 'index', 'timeindex');
  }

  #loadSegment(base: number): void {
    const file = this.#files.get(`${segmentName(base)}.log`);
    const nextBaseOffset = this.#nonEmptyBaseOffsets.find((other) => other > base);
    // Compaction merged this segment into an earlier one, but was interrupted before it removed the file.
    const isAlreadyMerged = base < (this.segments.at(-1)?.nextOffset ?? 0);
    // An empty first segment still marks the log start. Other empty segments before the last one are
    // redundant.
    const isLogStart = base === this.#baseOffsets[0] && nextBaseOffset !== undefined;
    const isRedundant = this.#fileSize(base) === 0 && base !== this.#baseOffsets.at(-1) && !isLogStart;
    if (file === undefined || isAlreadyMerged || isRedundant) {
      this.#obsoleteBaseOffsets.push(base);
      return;
    }
    const segment = this.#openSummarized(base, file) ?? this.#verify(base, file, nextBaseOffset);
    if (segment.sizeBytes > 0 || isLogStart) this.segments.push(segment);
    else this.emptySegment = base;
  }

  #openSummarized(base: number, { modified }: StoredFile): FileSegment | undefined {
    const summary = this.#summaries.get(base);
    if (summary === undefined || this.#source === undefined) return undefined;
    this.#lastEpoch = summary.epochs.at(-1)?.epoch ?? this.#lastEpoch;
    const segment = new FileSegment(base, modified, this.#source, 0, summary);
    segment.hasSummaryFile = true;
    return segment;
  }

  #verify(base: number, { bytes, modified }: StoredFile, nextBaseOffset: number | undefined): LogSegment {
    const segment = new Segment(base, modified, this.#memory);
    const nextSegmentStart = this.#findNextSegmentStart(base);
    const { end, epoch } = readSegment(segment, bytes, this.#lastEpoch, nextSegmentStart, this.#repair);
    this.#lastEpoch = epoch;
    if (nextBaseOffset === undefined) {
      this.tornBytes = bytes.length - end;
      const damagedCount = countDamagedRecords(bytes, end);
      if (damagedCount > 0) this.formerEndOffset = segment.nextOffset + damagedCount;
    }
    // Only the last segment can have a torn write. In earlier segments, invalid bytes are damage.
    if (end < bytes.length && nextBaseOffset !== undefined) this.#repair.repairUpTo(segment, nextBaseOffset);
    // An empty segment can still receive the batches that fill a gap.
    const isFinal = segment.sizeBytes > 0 && !this.#repair.isModified(segment);
    return isFinal && this.#source !== undefined ? FileSegment.fromWritten(segment, this.#source) : segment;
  }

  /**
   * Returns true if a gap in the offsets was caused by damage. Gaps are normal in a compacted log, so there a
   * gap counts as damage only if an index file refers to an offset in it.
   */
  #isGapFromDamage(from: number, to: number): boolean {
    return !this.#isCompacted || this.#indexedRanges.some(([, last]) => last >= from && last < to);
  }

  /** Fills a gap between two segments from other brokers' copies. */
  #fillGap(from: number, to: number): void {
    const batches = this.#repair.findMissingBatches(from, to, this.segments.length === 0);
    const [first] = batches;
    if (first === undefined) return;
    let segment = this.segments.at(-1);
    if (segment?.sizeBytes !== 0) {
      // Keep the log start offset even if compaction removed the first records.
      const isLogStart = this.#isCompacted && segment === undefined;
      segment = new Segment(isLogStart ? from : readBaseOffset(first, 0), 0, this.#memory);
      this.segments.push(segment);
    }
    for (const batch of batches) {
      if (segment.sizeBytes >= maxFileSegmentBytes) {
        segment = new Segment(readBaseOffset(batch, 0), 0, this.#memory);
        this.segments.push(segment);
      }
      segment.append(batch, 0);
      this.#repair.markModified(segment);
    }
  }

  /** Records the offsets before `to` that appear in an index but were not recovered. */
  #recordLostRanges(to: number): void {
    const end = this.segments.at(-1)?.nextOffset ?? 0;
    for (const [base, last] of this.#indexedRanges)
      if (last >= end && last < to) this.#repair.recordLoss(Math.max(base, end), last + 1);
  }

  /**
   * Returns the offset and epoch at which the next segment starts. For a compacted log, it returns the start
   * of the newest segment, because compaction may already have merged the segments in between into this one.
   */
  #findNextSegmentStart(base: number): LogPosition {
    const laterBaseOffsets = this.#nonEmptyBaseOffsets.filter((other) => other > base);
    const next = this.#isCompacted ? laterBaseOffsets.at(-1) : laterBaseOffsets[0];
    const end = { nextOffset: next ?? Number.POSITIVE_INFINITY, epoch: Number.POSITIVE_INFINITY };
    const file = next === undefined ? undefined : this.#files.get(`${segmentName(next)}.log`);
    const header = file && readLogPosition(readRange(file, 0, batchHeaderSize), 0);
    return { ...end, epoch: header?.epoch ?? end.epoch };
  }

  #fileSize(base: number): number {
    const file = this.#files.get(`${segmentName(base)}.log`);
    return file === undefined ? 0 : fileSize(file);
  }
}
