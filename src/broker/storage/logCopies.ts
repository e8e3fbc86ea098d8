/**
 * What the directories of other nodes have of one log: where this node's is damaged, theirs may be whole. A
 * batch is known by its offset and its leader epoch, since a leader writes each offset once in its epoch.
 */
import {
  batchView,
  crcStart,
  readBaseOffset,
  readLastOffset,
  readLeaderEpoch,
} from '../../protocol/recordBatch.ts';
import { listBaseOffsets, segmentName } from './segmentFiles.ts';
import type { StoredFiles } from './storage.ts';
import { type LogPosition, validBatchPositions } from './wholeBatches.ts';

/** Which leader epoch a log has at an offset. */
export type EpochMatcher = (offset: number, epoch: number) => boolean;

export class LogCopies {
  readonly #copies: readonly StoredFiles[];

  /** @param copies the files of each by their names */
  constructor(copies: readonly StoredFiles[] = []) {
    this.#copies = copies;
  }

  /**
   * What any of them has between two offsets, in order.
   * @param isLogStart whether the log begins there: perhaps inside a batch, which then belongs to it
   */
  between(from: number, to: number, matchesEpoch: EpochMatcher, isLogStart: boolean): readonly Buffer[] {
    const batches = this.#copies.flatMap((files) => [...batchesBetween(files, from, to)]);
    const sorted = batches
      .filter((batch) => matchesEpoch(readLastOffset(batch, 0), readLeaderEpoch(batch, 0)))
      .sort((a, b) => readBaseOffset(a, 0) - readBaseOffset(b, 0));
    let next = from;
    return sorted.filter((batch) => {
      const isNew = readBaseOffset(batch, 0) >= next || (isLogStart && next === from);
      if (isNew) next = readLastOffset(batch, 0) + 1;
      return isNew;
    });
  }

  /** Where the others have a batch with the same content, from an offset on. */
  findPositions(batch: Buffer, from: number): readonly LogPosition[] {
    const content = batch.subarray(crcStart);
    return this.#copies
      .flatMap((files) => [...batchesBetween(files, from, Number.POSITIVE_INFINITY)])
      .filter((other) => readBaseOffset(other, 0) >= from && content.equals(other.subarray(crcStart)))
      .map((other) => ({ nextOffset: readBaseOffset(other, 0), epoch: readLeaderEpoch(other, 0) }));
  }
}

/** Those that have anything from `from` on, and nothing from `to` on. */
function* batchesBetween(files: StoredFiles, from: number, to: number): Generator<Buffer> {
  const bases = listBaseOffsets(files);
  const first = Math.max(
    0,
    bases.findLastIndex((base) => base <= from),
  );
  for (const base of bases.slice(first)) {
    if (base >= to) return;
    const bytes = files.get(`${segmentName(base)}.log`)?.bytes ?? Buffer.alloc(0);
    for (const position of validBatchPositions(bytes)) {
      const last = readLastOffset(bytes, position);
      if (last >= from && last < to) yield batchView(bytes, position);
    }
  }
}
