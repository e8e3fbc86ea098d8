/**
 * Recovers the segments of a log from their files. It verifies every batch, repairs damage, and truncates an
 * incomplete batch at the end (a torn write). Valid batches are always retained, even after a damaged range.
 * A segment with a trusted summary is not read.
 */
import { batchHeaderSize, batchPositions, readBaseOffset } from '../../../formats/protocol/recordBatch.ts';
import type { Overflow } from '../limit/overflow.ts';
import { FileSegment, maxFileSegmentBytes, type SegmentSource } from '../log/fileSegment.ts';
import type { LogMemory } from '../log/logMemory.ts';
import { type LogSegment, Segment } from '../log/segment.ts';
import type { SegmentSummary } from '../log/segmentSummary.ts';
import { countDamagedRecords, type LogPosition, readLogPosition } from './batchScanning.ts';
import type { DerivedFiles } from './derivedFiles.ts';
import type { LogRepair } from './logRepair.ts';
import { readSegment } from './readSegment.ts';
import { listBaseOffsets, offsetEntry, readIndexedRange, segmentBytes, segmentName } from './segmentFiles.ts';
import { findMissingSegments } from './segmentJournal.ts';
import { fileSize, readRange, type Storage, type StoredFile, type StoredFiles } from './storage.ts';

interface SegmentRecoveryOptions {
  /** The log's directory. */
  readonly path: string;
  /** Receives the repairs. */
  readonly storage: Storage;
  readonly derivedFiles: DerivedFiles;
  readonly memory: LogMemory;
  readonly repair: LogRepair;
  /** The former log start offset. */
  readonly start: number;
  readonly isCompacted: boolean;
  /** If set, a segment stays in memory only until its repair is written. */
  readonly source: SegmentSource | undefined;
  /** Takes the segments that the caller has not loaded into memory, if there is no `source`. */
  readonly overflow: Overflow | undefined;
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
  readonly #path: string;
  readonly #storage: Storage;
  readonly #derivedFiles: DerivedFiles;
  readonly #start: number;
  readonly #files: StoredFiles;
  readonly #memory: LogMemory;
  readonly #repair: LogRepair;
  readonly #source: SegmentSource | undefined;
  readonly #overflow: Overflow | undefined;
  readonly #summaries: ReadonlyMap<number, SegmentSummary>;
  readonly #baseOffsets: readonly number[];
  readonly #nonEmptyBaseOffsets: readonly number[];
  /** The base offset and last offset of each segment without a summary, from its index or the journal. */
  readonly #indexedRanges: readonly (readonly [base: number, last: number])[];
  /** The ranges that come from the journal. */
  readonly #missingRanges: readonly (readonly [base: number, last: number])[];
  readonly #obsoleteBaseOffsets: number[] = [];
  readonly #isCompacted: boolean;
  /** The leader epoch of the last batch that was read. */
  #lastEpoch = -1;

  constructor(files: StoredFiles, options: SegmentRecoveryOptions) {
    const { memory, repair, start, isCompacted, source, summaries } = options;
    this.#path = options.path;
    this.#storage = options.storage;
    this.#derivedFiles = options.derivedFiles;
    this.#source = source;
    this.#overflow = options.overflow;
    this.#summaries = summaries;
    this.#isCompacted = isCompacted;
    this.#files = files;
    this.#memory = memory;
    this.#repair = repair;
    this.#baseOffsets = listBaseOffsets(files);
    this.#nonEmptyBaseOffsets = this.#baseOffsets.filter((base) => this.#fileSize(base) > 0);
    const indexedRanges = [...files].flatMap(([name, file]) => {
      if (!name.endsWith('.index') || summaries.has(Number.parseInt(name, 10))) return [];
      const range = readIndexedRange(name, file.bytes);
      return range === undefined ? [] : [range];
    });
    this.#missingRanges = findMissingSegments(files, start);
    this.#indexedRanges = [...indexedRanges, ...this.#missingRanges].sort(([a], [b]) => a - b);
    this.#start = isCompacted ? Math.min(start, ...this.#indexedRanges.map(([base]) => base)) : start;
  }

  /**
   * Yields after each repaired segment, so that the caller can write it. If the writes are interrupted, the
   * next recovery has the same result.
   */
  *run(): Generator<void, void, void> {
    // A repaired segment outdates the journal. With these indexes, the next start continues the repair.
    for (const [base, last] of this.#missingRanges)
      this.#storage.replace(`${this.#path}/${segmentName(base)}.index`, offsetEntry(last - base, 0));
    for (const base of this.#baseOffsets) {
      const end = this.segments.at(-1)?.nextOffset ?? this.#start;
      if (this.#isGapFromDamage(end, base)) yield* this.#fillGap(end, base);
      this.#recordLostRanges(this.segments.at(-1)?.nextOffset ?? 0, base);
      yield* this.#loadSegment(base);
    }
    const end = this.segments.at(-1)?.nextOffset ?? 0;
    for (const [base, last] of this.#indexedRanges)
      if (last >= end && !this.#baseOffsets.includes(base))
        this.formerEndOffset = Math.max(this.formerEndOffset, last + 1);
    this.#removeFinalGap(end);
    const [first, second] = this.segments;
    if (first?.sizeBytes === 0) {
      if (second !== undefined) first.nextOffset = second.baseOffset;
      if (first instanceof Segment) this.segments[0] = this.#store(first);
    }
    this.#derivedFiles.removeOutdatedSummaries(this.segments);
    this.#removeObsoleteData();
  }

  /**
   * A power failure can leave the name of a new segment without the records before it. No follower or
   * consumer could reach the end of such a log, so it ends at its last batch instead. `skipLostOffsets`
   * covers the gap with a marker, unless another replica has the records.
   */
  #removeFinalGap(end: number): void {
    const { emptySegment } = this;
    if (this.segments.length === 0 || emptySegment === undefined || emptySegment <= end) return;
    this.formerEndOffset = Math.max(this.formerEndOffset, emptySegment);
    this.#obsoleteBaseOffsets.push(emptySegment);
    this.emptySegment = undefined;
  }

  #removeObsoleteData(): void {
    const retained = new Set([...this.segments.map(({ baseOffset }) => baseOffset), this.emptySegment]);
    const obsolete = [...this.#obsoleteBaseOffsets, ...this.#indexedRanges.map(([base]) => base)].filter(
      (base) => !retained.has(base),
    );
    // Remove the newest segment first. Otherwise, a crash could leave a log that has a gap but looks intact.
    for (const base of new Set(obsolete.sort((a, b) => b - a)))
      this.#remove(base, 'index', 'timeindex', 'log');
    const last = this.segments.at(-1);
    const tornBaseOffset = this.emptySegment ?? last?.baseOffset;
    if (this.tornBytes === 0 || tornBaseOffset === undefined) return;
    const size = this.emptySegment === undefined ? (last?.sizeBytes ?? 0) : 0;
    this.#storage.truncate(`${this.#path}/${segmentName(tornBaseOffset)}.log`, size);
    this.#remove(tornBaseOffset, 'index', 'timeindex');
  }

  #remove(base: number, ...suffixes: readonly string[]): void {
    for (const suffix of suffixes) this.#storage.remove(`${this.#path}/${segmentName(base)}.${suffix}`);
  }

  *#loadSegment(base: number): Generator<void, void, void> {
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
    const summarized = this.#openSummarized(base, file);
    if (summarized !== undefined) {
      this.segments.push(summarized);
      return;
    }
    const segment = yield* this.#verify(base, file, nextBaseOffset);
    if (segment.sizeBytes > 0 && this.#overflow !== undefined && file.onDisk !== undefined) {
      this.segments.push(this.#overflow.store(segment));
      yield;
    } else if (segment.sizeBytes > 0) yield* this.#add(segment);
    // The empty first segment is stored last, because it can still receive the batches that fill a gap.
    else if (isLogStart) this.segments.push(segment);
    else this.emptySegment = base;
  }

  *#add(segment: Segment): Generator<void, void, void> {
    this.segments.push(this.#store(segment));
    if (this.#repair.isModified(segment)) yield;
  }

  /** Queues the repair of a complete segment, if any. Returns the segment for the recovered log. */
  #store(segment: Segment): LogSegment {
    const source = this.#source;
    const { baseOffset, createdMs, sizeBytes } = segment;
    if (!this.#repair.isModified(segment)) {
      if (source === undefined) return segment;
      return sizeBytes > 0
        ? FileSegment.fromWritten(segment, source)
        : FileSegment.fromUnwritten(segment, source);
    }
    const bytes = segmentBytes(segment);
    this.#derivedFiles.removeSummary(baseOffset);
    this.#storage.replace(`${this.#path}/${segmentName(baseOffset)}.log`, bytes);
    this.#remove(baseOffset, 'index', 'timeindex');
    if (source === undefined) return segment;
    // The original batches are views, which would retain whole files of the other brokers.
    const copy = new Segment(baseOffset, createdMs, this.#memory);
    for (const position of batchPositions(bytes)) copy.append(bytes, position);
    copy.nextOffset = segment.nextOffset;
    segment.release();
    const stored = FileSegment.fromUnwritten(copy, source);
    this.#repair.markModified(stored);
    return stored;
  }

  #openSummarized(base: number, { modified }: StoredFile): FileSegment | undefined {
    const summary = this.#summaries.get(base);
    if (summary === undefined || this.#source === undefined) return undefined;
    this.#lastEpoch = summary.epochs.at(-1)?.epoch ?? this.#lastEpoch;
    const segment = new FileSegment(base, modified, this.#source, 0, summary);
    segment.hasSummaryFile = true;
    return segment;
  }

  /** A repair can continue in new segments. Returns the last one, and adds the others to the log. */
  *#verify(
    base: number,
    { bytes, modified }: StoredFile,
    nextBaseOffset: number | undefined,
  ): Generator<void, Segment, void> {
    let segment = new Segment(base, modified, this.#memory);
    const nextSegmentStart = this.#findNextSegmentStart(base, bytes);
    const { end, epoch } = readSegment(segment, bytes, this.#lastEpoch, nextSegmentStart, this.#repair);
    this.#lastEpoch = epoch;
    if (nextBaseOffset === undefined) {
      this.tornBytes = bytes.length - end;
      const damagedCount = countDamagedRecords(bytes, end);
      if (damagedCount > 0) this.formerEndOffset = segment.nextOffset + damagedCount;
    }
    // Only the last segment can have a torn write. In earlier segments, invalid bytes are damage.
    if (end === bytes.length || nextBaseOffset === undefined) return segment;
    this.#repair.markModified(segment);
    for (const batch of this.#repair.findDamagedBatches(segment.nextOffset, nextBaseOffset))
      segment = yield* this.#append(segment, batch);
    return segment;
  }

  /** Appends a batch from another broker. Returns its segment, which is new if `segment` is full. */
  *#append(segment: Segment, batch: Buffer): Generator<void, Segment, void> {
    let target = segment;
    // Older releases wrote larger segments, and the replacement of such a file must be complete.
    if (segment.sizeBytes >= maxFileSegmentBytes && segment.sizeBytes >= this.#fileSize(segment.baseOffset)) {
      yield* this.#add(segment);
      target = new Segment(readBaseOffset(batch, 0), segment.createdMs, this.#memory);
    }
    target.append(batch, 0);
    this.#repair.markModified(target);
    return target;
  }

  /**
   * Returns true if a gap in the offsets was caused by damage. Gaps are normal in a compacted log, so there a
   * gap counts as damage only if an index or the journal refers to an offset in it.
   */
  #isGapFromDamage(from: number, to: number): boolean {
    return !this.#isCompacted || this.#indexedRanges.some(([, last]) => last >= from && last < to);
  }

  /** Fills a gap between two segments from other brokers' copies. */
  *#fillGap(from: number, to: number): Generator<void, void, void> {
    let segment: Segment | undefined;
    for (const batch of this.#repair.findMissingBatches(from, to, this.segments.length === 0)) {
      const end = segment?.nextOffset ?? from;
      const baseOffset = readBaseOffset(batch, 0);
      // The copies can lack some of the segments too.
      if (baseOffset > end) this.#recordLostRanges(end, baseOffset);
      segment = yield* this.#append(segment ?? this.#openGapSegment(from, baseOffset), batch);
    }
    if (segment !== undefined) yield* this.#add(segment);
  }

  #openGapSegment(from: number, firstBatchOffset: number): Segment {
    const last = this.segments.at(-1);
    if (last instanceof Segment && last.sizeBytes === 0) {
      this.segments.pop();
      return last;
    }
    // Keep the log start offset even if compaction removed the first records.
    const isLogStart = this.#isCompacted && last === undefined;
    return new Segment(isLogStart ? from : firstBatchOffset, 0, this.#memory);
  }

  /** Records the offsets in the gap [end, to) that appear in an index or the journal. */
  #recordLostRanges(end: number, to: number): void {
    for (const [base, last] of this.#indexedRanges)
      if (last >= end && last < to) this.#repair.recordLoss(Math.max(base, end), last + 1);
  }

  /**
   * Returns the offset and epoch at which the next segment starts. For a compacted log, it returns the start
   * of the newest segment, because compaction may already have merged the segments in between into this one.
   */
  #findNextSegmentStart(base: number, bytes: Buffer): LogPosition {
    const laterBaseOffsets = this.#nonEmptyBaseOffsets.filter((other) => other > base);
    const next = this.#isCompacted ? laterBaseOffsets.at(-1) : laterBaseOffsets[0];
    const end = { nextOffset: next ?? Number.POSITIVE_INFINITY, epoch: Number.POSITIVE_INFINITY };
    const file = next === undefined ? undefined : this.#files.get(`${segmentName(next)}.log`);
    if (file === undefined) return end;
    const header = readRange(file, 0, batchHeaderSize);
    const start = readLogPosition(header, 0);
    if (start === undefined) return end;
    // Releases up to 0.15 copied the end of a segment into a new file. If that was interrupted, the next file
    // repeats the end of this one, so it does not limit its offsets.
    const isRepeated = bytes.subarray(-fileSize(file)).subarray(0, batchHeaderSize).equals(header);
    if (isRepeated && fileSize(file) < bytes.length) return this.#findNextSegmentStart(end.nextOffset, bytes);
    return { ...end, epoch: start.epoch };
  }

  #fileSize(base: number): number {
    const file = this.#files.get(`${segmentName(base)}.log`);
    return file === undefined ? 0 : fileSize(file);
  }
}
