/** The error of a send in which some records were not acknowledged. It includes the partial results. */
import { KafkaError } from '../../errors.ts';
import type { SentRecord } from '../../model.ts';

export class SendError extends KafkaError {
  /** The index of the rejected record, if known. */
  readonly record: number | undefined;
  /** The result of each record by its index, or undefined if it was not acknowledged. */
  readonly acknowledged: readonly (SentRecord | undefined)[];
  /** The indexes of the unacknowledged records that may have been written. */
  readonly inDoubt: ReadonlySet<number>;
  /** The partitions that did not acknowledge their batch, in ascending order. */
  readonly failedPartitions: readonly number[];

  constructor(
    reason: KafkaError,
    record: number | undefined,
    acknowledged: SendError['acknowledged'] = [],
    inDoubt: ReadonlySet<number> = new Set(),
    failedPartitions: readonly number[] = [],
  ) {
    const { code, name, retriable, message } = reason;
    super({ code, name, retriable, message }, reason);
    this.record = record;
    this.acknowledged = acknowledged;
    this.inDoubt = inDoubt;
    this.failedPartitions = failedPartitions;
  }
}

export function listFailedPartitions(error: KafkaError): readonly number[] {
  return error instanceof SendError ? error.failedPartitions : [];
}

/** Counts the records that may have been written. Any other error occurs before the first Produce request. */
export function countInDoubt(error: KafkaError): number {
  return error instanceof SendError ? error.inDoubt.size : 0;
}
