/**
 * The segments of a log out of their files: each batch is checked, what is damaged is mended, what is torn at
 * the end is cut off. Nothing that is whole goes, whatever stands before it.
 */
import { readBaseOffset } from '../../protocol/recordBatch.ts';
import type { LogMemory } from '../log/logMemory.ts';
import { Segment } from '../log/segment.ts';
import type { LogRepair } from './logMender.ts';
import { listBaseOffsets, readIndexedRange, segmentBytes, segmentName } from './segmentFiles.ts';
import { readSegment } from './segmentReading.ts';
import type { Storage, StoredFiles } from './storage.ts';
import { countDamagedRecords, type LogPosition, readLogPosition } from './wholeBatches.ts';

export class SegmentRecovery {
  readonly segments: Segment[] = [];
  /** Base offset of the segment without records that ends the log, if there is one. */
  emptySegment: number | undefined;
  /** Bytes behind the last whole batch. */
  tornBytes = 0;
  /** Up to where there were messages, when the last ones are damaged or gone; 0 when nothing says so. */
  lostEnd = 0;
  readonly #files: StoredFiles;
  readonly #memory: LogMemory;
  readonly #repair: LogRepair;
  readonly #baseOffsets: readonly number[];
  /** Where each segment that has an index begins, and the last offset that was in it. */
  readonly #indexedRanges: readonly (readonly [base: number, last: number])[];
  readonly #obsoleteBaseOffsets: number[] = [];
  readonly #isCompacted: boolean;
  /** Of the last batch that was read. */
  #lastEpoch = -1;

  /** @param start where the log began */
  constructor(files: StoredFiles, memory: LogMemory, repair: LogRepair, start: number, isCompacted: boolean) {
    this.#isCompacted = isCompacted;
    this.#files = files;
    this.#memory = memory;
    this.#repair = repair;
    this.#baseOffsets = listBaseOffsets(files);
    this.#indexedRanges = [...files].flatMap(([name, { bytes }]) => {
      const range = readIndexedRange(name, bytes);
      return range === undefined ? [] : [range];
    });
    const logStart = isCompacted ? Math.min(start, ...this.#indexedRanges.map(([base]) => base)) : start;
    for (const base of this.#baseOffsets) {
      const end = this.segments.at(-1)?.nextOffset ?? logStart;
      if (this.#isGapDamage(end, base)) this.#addMissing(end, base);
      this.#recordLostRanges(base);
      this.#loadSegment(base);
    }
    const end = this.segments.at(-1)?.nextOffset ?? 0;
    for (const [base, last] of this.#indexedRanges)
      if (last >= end && !this.#baseOffsets.includes(base)) this.lostEnd = Math.max(this.lostEnd, last + 1);
    const [first, second] = this.segments;
    if (first?.sizeBytes === 0 && second !== undefined) first.nextOffset = second.baseOffset;
  }

  /** Whenever this is interrupted, the next start finds the same. */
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
    // The newest first: a log with a gap in it would look whole.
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
    const nextBaseOffset = this.#baseOffsets.find((other) => other > base && this.#fileSize(other) > 0);
    // What a segment before it holds, too, was merged into that one and not removed yet.
    const isAlreadyMerged = base < (this.segments.at(-1)?.nextOffset ?? 0);
    // One that compaction left nothing of still says where the log begins; elsewhere it says nothing.
    const isLogStart = base === this.#baseOffsets[0] && nextBaseOffset !== undefined;
    const isRedundant = this.#fileSize(base) === 0 && base !== this.#baseOffsets.at(-1) && !isLogStart;
    if (file === undefined || isAlreadyMerged || isRedundant) {
      this.#obsoleteBaseOffsets.push(base);
      return;
    }
    const segment = new Segment(base, file.modified, this.#memory);
    const nextSegmentStart = this.#findNextSegmentStart(base);
    const { end, epoch } = readSegment(segment, file.bytes, this.#lastEpoch, nextSegmentStart, this.#repair);
    this.#lastEpoch = epoch;
    if (nextBaseOffset === undefined) {
      this.tornBytes = file.bytes.length - end;
      const damaged = countDamagedRecords(file.bytes, end);
      if (damaged > 0) this.lostEnd = segment.nextOffset + damaged;
    }
    // Only what was written last can be torn: before that, everything was whole once.
    if (end < file.bytes.length && nextBaseOffset !== undefined)
      this.#repair.repairUpTo(segment, nextBaseOffset);
    if (segment.sizeBytes > 0 || isLogStart) this.segments.push(segment);
    else this.emptySegment = base;
  }

  /** Compaction leaves gaps, too: there something is missing where the index of a segment names it. */
  #isGapDamage(from: number, to: number): boolean {
    return !this.#isCompacted || this.#indexedRanges.some(([, last]) => last >= from && last < to);
  }

  /** What is missing between two segments, as far as other nodes have it. */
  #addMissing(from: number, to: number): void {
    const batches = this.#repair.findMissingBatches(from, to, this.segments.length === 0);
    const [first] = batches;
    if (first === undefined) return;
    let segment = this.segments.at(-1);
    if (segment?.sizeBytes !== 0) {
      // What compaction took from the beginning was there all the same.
      const isLogStart = this.#isCompacted && segment === undefined;
      segment = new Segment(isLogStart ? from : readBaseOffset(first, 0), 0, this.#memory);
      this.segments.push(segment);
    }
    for (const batch of batches) segment.append(batch, 0);
    this.#repair.markModified(segment);
  }

  /** What a segment before `to` had, as its index says, and nobody has. */
  #recordLostRanges(to: number): void {
    const end = this.segments.at(-1)?.nextOffset ?? 0;
    for (const [base, last] of this.#indexedRanges)
      if (last >= end && last < to) this.#repair.recordLoss(Math.max(base, end), last + 1);
  }

  /**
   * Where the next segment begins. Of a compacted log several may have been merged into this one and be there
   * still, but never the newest.
   */
  #findNextSegmentStart(base: number): LogPosition {
    const later = this.#baseOffsets.filter((other) => other > base && this.#fileSize(other) > 0);
    const next = this.#isCompacted ? later.at(-1) : later[0];
    const end = { nextOffset: next ?? Number.POSITIVE_INFINITY, epoch: Number.POSITIVE_INFINITY };
    const bytes = next === undefined ? undefined : this.#files.get(`${segmentName(next)}.log`)?.bytes;
    return { ...end, ...(bytes && { epoch: readLogPosition(bytes, 0)?.epoch ?? end.epoch }) };
  }

  #fileSize(base: number): number {
    return this.#files.get(`${segmentName(base)}.log`)?.bytes.length ?? 0;
  }
}
