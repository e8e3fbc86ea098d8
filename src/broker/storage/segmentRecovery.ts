/**
 * The segments of a log out of their files: each batch is checked, what is damaged is mended, what is torn at
 * the end is cut off. Nothing that is whole goes, whatever stands before it.
 */
import { readBaseOffset } from '../../protocol/recordBatch.ts';
import type { LogMemory } from '../log/logMemory.ts';
import { Segment } from '../log/segment.ts';
import type { LogMender } from './logMender.ts';
import { baseOffsetsOf, indexedRange, segmentBytes, segmentName } from './segmentFiles.ts';
import { readSegment } from './segmentReading.ts';
import type { Storage, StoredFiles } from './storage.ts';
import { countDamaged, type LogPlace, placeAt } from './wholeBatches.ts';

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
  readonly #mender: LogMender;
  readonly #bases: readonly number[];
  /** Where each segment that has an index begins, and the last offset that was in it. */
  readonly #indexed: readonly (readonly [base: number, last: number])[];
  readonly #useless: number[] = [];
  readonly #isCompacted: boolean;
  /** Of the last batch that was read. */
  #epoch = -1;

  /** @param start where the log began */
  constructor(files: StoredFiles, memory: LogMemory, mender: LogMender, start: number, isCompacted: boolean) {
    this.#isCompacted = isCompacted;
    this.#files = files;
    this.#memory = memory;
    this.#mender = mender;
    this.#bases = baseOffsetsOf(files);
    this.#indexed = [...files].flatMap(([name, { bytes }]) => {
      const range = indexedRange(name, bytes);
      return range === undefined ? [] : [range];
    });
    const begun = isCompacted ? Math.min(start, ...this.#indexed.map(([base]) => base)) : start;
    for (const base of this.#bases) {
      const end = this.segments.at(-1)?.nextOffset ?? begun;
      if (this.#isDamage(end, base)) this.#addMissing(end, base);
      this.#countLost(base);
      this.#take(base);
    }
    const end = this.segments.at(-1)?.nextOffset ?? 0;
    for (const [base, last] of this.#indexed)
      if (last >= end && !this.#bases.includes(base)) this.lostEnd = Math.max(this.lostEnd, last + 1);
    const [first, second] = this.segments;
    if (first?.sizeBytes === 0 && second !== undefined) first.nextOffset = second.baseOffset;
  }

  /** Whenever this is interrupted, the next start finds the same. */
  repair(path: string, storage: Storage): void {
    const remove = (base: number, ...suffixes: readonly string[]): void => {
      for (const suffix of suffixes) storage.remove(`${path}/${segmentName(base)}.${suffix}`);
    };
    for (const segment of this.segments) {
      if (!this.#mender.hasTouched(segment)) continue;
      storage.replace(`${path}/${segmentName(segment.baseOffset)}.log`, segmentBytes(segment));
      remove(segment.baseOffset, 'index', 'timeindex');
    }
    const kept = new Set([...this.segments.map(({ baseOffset }) => baseOffset), this.emptySegment]);
    const gone = [...this.#useless, ...this.#indexed.map(([base]) => base)].filter((base) => !kept.has(base));
    // The newest first: a log with a gap in it would look whole.
    for (const base of new Set(gone.sort((a, b) => b - a))) remove(base, 'index', 'timeindex', 'log');
    const last = this.segments.at(-1);
    const torn = this.emptySegment ?? last?.baseOffset;
    if (this.tornBytes === 0 || torn === undefined) return;
    const size = this.emptySegment === undefined ? (last?.sizeBytes ?? 0) : 0;
    storage.truncate(`${path}/${segmentName(torn)}.log`, size);
    remove(torn, 'index', 'timeindex');
  }

  #take(base: number): void {
    const file = this.#files.get(`${segmentName(base)}.log`);
    const following = this.#bases.find((other) => other > base && this.#sizeOf(other) > 0);
    // What a segment before it holds, too, was merged into that one and not removed yet.
    const isLeftOver = base < (this.segments.at(-1)?.nextOffset ?? 0);
    // One that compaction left nothing of still says where the log begins; elsewhere it says nothing.
    const isBeginning = base === this.#bases[0] && following !== undefined;
    const isIdle = this.#sizeOf(base) === 0 && base !== this.#bases.at(-1) && !isBeginning;
    if (file === undefined || isLeftOver || isIdle) {
      this.#useless.push(base);
      return;
    }
    const segment = new Segment(base, file.modified, this.#memory);
    const later = this.#placeAfter(base);
    const { end, epoch } = readSegment(segment, file.bytes, this.#epoch, later, this.#mender);
    this.#epoch = epoch;
    if (following === undefined) {
      this.tornBytes = file.bytes.length - end;
      const damaged = countDamaged(file.bytes, end);
      if (damaged > 0) this.lostEnd = segment.nextOffset + damaged;
    }
    // Only what was written last can be torn: before that, everything was whole once.
    if (end < file.bytes.length && following !== undefined) this.#mender.mend(segment, following);
    if (segment.sizeBytes > 0 || isBeginning) this.segments.push(segment);
    else this.emptySegment = base;
  }

  /** Compaction leaves gaps, too: there something is missing where the index of a segment names it. */
  #isDamage(from: number, to: number): boolean {
    return !this.#isCompacted || this.#indexed.some(([, last]) => last >= from && last < to);
  }

  /** What is missing between two segments, as far as other nodes have it. */
  #addMissing(from: number, to: number): void {
    const batches = this.#mender.missing(from, to, this.segments.length === 0);
    const [first] = batches;
    if (first === undefined) return;
    let segment = this.segments.at(-1);
    if (segment?.sizeBytes !== 0) {
      // What compaction took from the beginning was there all the same.
      const isBeginning = this.#isCompacted && segment === undefined;
      segment = new Segment(isBeginning ? from : readBaseOffset(first, 0), 0, this.#memory);
      this.segments.push(segment);
    }
    for (const batch of batches) segment.append(batch, 0);
    this.#mender.touched(segment);
  }

  /** What a segment before `to` had, as its index says, and nobody has. */
  #countLost(to: number): void {
    const end = this.segments.at(-1)?.nextOffset ?? 0;
    for (const [base, last] of this.#indexed)
      if (last >= end && last < to) this.#mender.lose(Math.max(base, end), last + 1);
  }

  /**
   * Where the next segment begins. Of a compacted log several may have been merged into this one and be there
   * still, but never the newest.
   */
  #placeAfter(base: number): LogPlace {
    const later = this.#bases.filter((other) => other > base && this.#sizeOf(other) > 0);
    const next = this.#isCompacted ? later.at(-1) : later[0];
    const end = { nextOffset: next ?? Number.POSITIVE_INFINITY, epoch: Number.POSITIVE_INFINITY };
    const bytes = next === undefined ? undefined : this.#files.get(`${segmentName(next)}.log`)?.bytes;
    return { ...end, ...(bytes && { epoch: placeAt(bytes, 0)?.epoch ?? end.epoch }) };
  }

  #sizeOf(base: number): number {
    return this.#files.get(`${segmentName(base)}.log`)?.bytes.length ?? 0;
  }
}
