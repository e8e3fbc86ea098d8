/**
 * Reads other brokers' copies of a log, in order to repair the local one. A batch is identified by its offset
 * and leader epoch, because a leader writes each offset only once in its epoch.
 */
import {
  batchView,
  hasSameContent,
  readBaseOffset,
  readLastOffset,
  readLeaderEpoch,
} from '../../../formats/protocol/recordBatch.ts';
import { type LogPosition, validBatchPositions } from './batchScanning.ts';
import { listBaseOffsets, segmentName } from './segmentFiles.ts';
import type { StoredFiles } from './storage.ts';

/** Returns true if the log has this leader epoch at this offset. */
export type EpochMatcher = (offset: number, epoch: number) => boolean;

export class LogCopies {
  readonly #copies: readonly StoredFiles[];

  /** @param copies the files of each copy, by name */
  constructor(copies: readonly StoredFiles[] = []) {
    this.#copies = copies;
  }

  /**
   * Yields the valid batches that any copy has in [from, to), in order and without duplicates. Only one
   * segment of each copy is in memory at a time.
   * @param isLogStart true if the log starts at `from`; a batch that contains this offset is then included
   */
  *between(from: number, to: number, matchesEpoch: EpochMatcher, isLogStart: boolean): Generator<Buffer> {
    let next = from;
    for (const batch of mergeByOffset(this.#copies.map((files) => batchesBetween(files, from, to)))) {
      const isNew = readBaseOffset(batch, 0) >= next || (isLogStart && next === from);
      if (!isNew || !matchesEpoch(readLastOffset(batch, 0), readLeaderEpoch(batch, 0))) continue;
      next = readLastOffset(batch, 0) + 1;
      yield batch;
    }
  }

  /**
   * Searches the other brokers' copies for batches that have the same content as `batch` and are in
   * [from, to). Returns their offsets and epochs.
   */
  findPositions(batch: Buffer, from: number, to: number): readonly LogPosition[] {
    const positions: LogPosition[] = [];
    for (const files of this.#copies) {
      for (const other of batchesBetween(files, from, to)) {
        if (readBaseOffset(other, 0) >= from && hasSameContent(batch, other))
          positions.push({ nextOffset: readBaseOffset(other, 0), epoch: readLeaderEpoch(other, 0) });
      }
    }
    return positions;
  }
}

/** Yields the valid batches whose last offset is in [from, to). */
function* batchesBetween(files: StoredFiles, from: number, to: number): Generator<Buffer> {
  const bases = listBaseOffsets(files);
  const first = Math.max(
    0,
    bases.findLastIndex((base) => base <= from),
  );
  for (const base of bases.slice(first)) {
    if (base >= to) return;
    const bytes = files.get(`${segmentName(base)}.log`)?.bytes ?? Buffer.alloc(0);
    const batches: Buffer[] = [];
    for (const position of validBatchPositions(bytes)) {
      const last = readLastOffset(bytes, position);
      if (last >= from && last < to) batches.push(batchView(bytes, position));
    }
    // The CRC does not cover the base offset, so a damaged batch can be out of order.
    yield* batches.sort((a, b) => readBaseOffset(a, 0) - readBaseOffset(b, 0));
  }
}

function* mergeByOffset(copies: readonly Iterator<Buffer, undefined>[]): Generator<Buffer> {
  const heads = copies.map((copy) => copy.next().value);
  for (;;) {
    const offsets = heads.map((head) => (head ? readBaseOffset(head, 0) : Number.POSITIVE_INFINITY));
    const index = offsets.indexOf(Math.min(...offsets));
    const batch = heads[index];
    if (batch === undefined) return;
    yield batch;
    heads[index] = copies[index]?.next().value;
  }
}
