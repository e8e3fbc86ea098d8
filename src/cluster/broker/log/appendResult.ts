/** The result of appending to a log, with factories for rejected and duplicate batches. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { noTimestamp } from '../../../formats/protocol/recordBatch.ts';
import type { BatchMetadata } from './producerEntry.ts';
import type { AppendRejection, BatchRecordError } from './validateRecords.ts';

export interface AppendResult {
  /** A Kafka error code. 0 if the records were appended, or are a duplicate of an earlier batch. */
  readonly error: number;
  readonly errorMessage?: string;
  readonly recordErrors?: readonly BatchRecordError[];
  /** -1 on error. For a duplicate, both offsets are those of the original batch. */
  readonly firstOffset: number;
  readonly lastOffset: number;
  /**
   * The leader's time if the topic uses LogAppendTime. For a duplicate, it is the timestamp of the original
   * batch. Otherwise it is -1.
   */
  readonly logAppendTime: number;
  readonly duplicate: boolean;
}

export function rejectedAppend({ error, message, recordErrors }: AppendRejection): AppendResult {
  return {
    error,
    errorMessage: message,
    ...(recordErrors === undefined ? {} : { recordErrors }),
    firstOffset: -1,
    lastOffset: -1,
    logAppendTime: noTimestamp,
    duplicate: false,
  };
}

/**
 * Returns a success with the offsets of the original batch, so that the retry is transparent to the producer.
 */
export function duplicateAppend(original: BatchMetadata): AppendResult {
  return {
    error: errorCodes.NONE,
    firstOffset: original.firstOffset,
    lastOffset: original.lastOffset,
    logAppendTime: original.timestamp,
    duplicate: true,
  };
}
