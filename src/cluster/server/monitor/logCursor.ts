/** Reads the committed records of a partition in steps of a limited size. */

import { codecs } from '../../../formats/compression/codecs.ts';
import { RecordError, readLastOffset } from '../../../formats/protocol/recordBatch.ts';
import { type DecodedRecord, decodeRecords } from '../../../formats/protocol/records.ts';
import { isMessageBatch } from '../../broker/clusterInspector.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import type { ScanBudget } from './scanBudget.ts';

export class LogCursor {
  readonly #startOffset: number;
  #nextOffset: number;

  constructor({ log }: Partition) {
    this.#startOffset = log.logStartOffset;
    this.#nextOffset = log.logStartOffset;
  }

  isAtEnd({ log }: Partition): boolean {
    return Math.max(this.#nextOffset, log.logStartOffset) >= log.logEndOffset;
  }

  /** Returns true if records were removed from either end of the log. */
  hasLostRecords({ log }: Partition): boolean {
    return log.logStartOffset > this.#startOffset || log.logEndOffset < this.#nextOffset;
  }

  /** Continues after the last batch that it has opened. */
  *read({ log, lastStableOffset }: Partition, budget: ScanBudget): Generator<DecodedRecord> {
    while (!budget.isSpent) {
      const offset = Math.max(this.#nextOffset, log.logStartOffset);
      if (offset >= lastStableOffset) return;
      const { remainingBytes } = budget;
      const batch = budget.readBatch(log, offset, lastStableOffset);
      if (batch === undefined) return;
      this.#nextOffset = readLastOffset(batch, 0) + 1;
      // Decoding costs the size of the batch, unless loading its block has already cost more.
      budget.spend(Math.max(0, batch.length - (remainingBytes - budget.remainingBytes)));
      if (isMessageBatch(log, batch, 0)) yield* decodeFrom(batch, offset);
    }
  }
}

/** Yields the records at or after the offset, and stops at the first malformed one. */
export function* decodeFrom(batch: Buffer, offset: number): Generator<DecodedRecord> {
  try {
    for (const record of decodeRecords(batch, codecs)) if (record.offset >= offset) yield record;
  } catch (error) {
    // Brokers store a batch without opening it, so it can be malformed.
    if (!(error instanceof RecordError)) throw error;
  }
}
