/** Reads the records that a `read_committed` consumer receives, within a budget. */
import { codecs } from '../../../formats/compression/codecs.ts';
import { readLastOffset } from '../../../formats/protocol/recordBatch.ts';
import { type DecodedRecord, decodeRecords } from '../../../formats/protocol/records.ts';
import { isMessageBatch } from '../../broker/clusterInspector.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import type { ScanBudget } from './scanBudget.ts';

export class ScanLimitError extends Error {
  /** The offset at which a later scan can continue. */
  readonly nextOffset: number;

  constructor(nextOffset: number) {
    super(`The scan has spent its budget at offset ${nextOffset}`);
    this.nextOffset = nextOffset;
  }
}

/**
 * Starts at the first record of the batch with `offset`. Aborted batches also count against the budget.
 * @throws RecordError if a batch is malformed, or ScanLimitError if the budget ends before the log
 */
export function* readCommittedRecords(
  { log, lastStableOffset }: Partition,
  offset: number,
  budget: ScanBudget,
): Generator<DecodedRecord> {
  for (let next = Math.max(offset, log.logStartOffset); next < lastStableOffset;) {
    if (budget.isSpent) throw new ScanLimitError(next);
    const batch = budget.readBatch(log, next, lastStableOffset);
    if (batch === undefined) return;
    next = readLastOffset(batch, 0) + 1;
    if (isMessageBatch(log, batch, 0)) yield* decodeRecords(batch, codecs);
  }
}
