/**
 * Validates batches before the leader appends them (Kafka's LogValidator). Layout, CRC, counts and sizes
 * are checked from the batch header. Records are decoded only on compacted topics, on topics
 * with a limit for old timestamps, and to name the invalid ones.
 */
import type { Compression } from '../../../formats/protocol/compression.ts';
import { compressionCodec } from '../../../formats/protocol/compression.ts';
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import {
  batchSizeAt,
  batchView,
  crcStart,
  isControl,
  isLogAppendTime,
  noTimestamp,
  RecordError,
  readBaseOffset,
  readBaseSequence,
  readBaseTimestamp,
  readCompressionCodec,
  readCrc,
  readDeleteHorizon,
  readLastOffsetDelta,
  readMagic,
  readProducerId,
  readRecordCount,
} from '../../../formats/protocol/recordBatch.ts';
import { type DecodedRecord, peekRecords } from '../../../formats/protocol/records.ts';
import type { LogConfig } from './logConfig.ts';
import { computeMaxTimestamp } from './maxTimestamp.ts';

/**
 * The source of the records: a client's Produce request, a group or transaction coordinator, or the Raft
 * leader.
 */
export type AppendOrigin = 'client' | 'coordinator' | 'raft';

/** An invalid record, as reported in a Produce response (KIP-467). */
export interface BatchRecordError {
  readonly batchIndex: number;
  readonly message: string;
}

export interface AppendRejection {
  /** A Kafka error code, never 0. */
  readonly error: number;
  readonly message: string;
  readonly recordErrors?: readonly BatchRecordError[];
}

interface RecordRules {
  readonly requiresKey: boolean;
  /** False if the log append time replaces the timestamps. */
  readonly storesCreateTimes: boolean;
  readonly minTimestamp: number;
  readonly maxTimestamp: number;
}

interface ValidationContext {
  readonly config: LogConfig;
  readonly origin: AppendOrigin;
  readonly now: number;
  readonly compression: Compression | undefined;
}

/**
 * Returns the reason why `records` cannot be appended, or the maximum timestamp of each batch if all are
 * valid. A partial batch at the end is ignored, as in Kafka. Clients must send exactly one batch with magic 2
 * (Produce version 3 and later).
 */
export function validateRecords(records: Buffer, context: ValidationContext): AppendRejection | number[] {
  try {
    const maxTimestamps: number[] = [];
    let position = 0;
    for (;;) {
      const size = batchSizeAt(records, position);
      if (size === 0) break;
      const rejection = validateBatch(records, position, size, context);
      if (rejection !== undefined) return rejection;
      const maxTimestamp = computeMaxTimestamp(records, position, context.compression);
      const contentRejection = validateContents(records, position, maxTimestamp, context);
      if (contentRejection !== undefined) return contentRejection;
      maxTimestamps.push(maxTimestamp);
      position += size;
      if (context.origin === 'client' && batchSizeAt(records, position) > 0) {
        return invalidRecord('A Produce request must contain exactly one record batch per partition');
      }
    }
    return position === 0 ? invalidRecord('No record batch to append') : maxTimestamps;
  } catch (error) {
    if (error instanceof RecordError) return { error: error.code, message: error.message };
    throw error;
  }
}

function validateBatch(
  records: Buffer,
  position: number,
  size: number,
  context: ValidationContext,
): AppendRejection | undefined {
  const { config, origin } = context;
  const magic = readMagic(records, position);
  if (magic !== 2) return invalidRecord(`Record batches must have magic 2, not ${magic}`);
  if (origin === 'client' && readBaseOffset(records, position) !== 0) {
    return invalidRecord(
      `The base offset of a produced batch must be 0, not ${readBaseOffset(records, position)}`,
    );
  }
  if (origin !== 'raft' && size > config.maxMessageBytes) {
    const message = `Record batch of ${size} bytes exceeds max.message.bytes, ${config.maxMessageBytes}`;
    return { error: errorCodes.MESSAGE_TOO_LARGE, message };
  }
  const expected = readCrc(records, position);
  const actual = crc32c(records, position + crcStart, position + size);
  if (expected !== actual) {
    return {
      error: errorCodes.CORRUPT_MESSAGE,
      message: `Record batch has CRC ${expected}, but the computed CRC is ${actual}`,
    };
  }
  // A Raft batch is atomic and can be neither split nor rejected. If it is larger than `segment.bytes`, it
  // gets its own segment.
  if (origin !== 'raft' && config.limitsBatchToSegment && size > config.segmentBytes) {
    const message = `Record batch of ${size} bytes exceeds segment.bytes, ${config.segmentBytes}`;
    return { error: errorCodes.RECORD_LIST_TOO_LARGE, message };
  }
  return origin === 'client' ? validateClientBatch(records, position) : validateOffsets(records, position);
}

function validateClientBatch(records: Buffer, position: number): AppendRejection | undefined {
  const count = readRecordCount(records, position);
  const lastOffsetDelta = readLastOffsetDelta(records, position);
  if (count <= 0 || count !== lastOffsetDelta + 1) {
    return invalidRecord(
      `Record batch has a record count of ${count}, but a last offset delta of ${lastOffsetDelta}`,
    );
  }
  if (isControl(records, position)) return invalidRecord('Clients are not allowed to write control records');
  if (readProducerId(records, position) >= 0 && readBaseSequence(records, position) < 0) {
    return invalidRecord('A batch with a producer id must have a sequence number');
  }
  if (!Number.isSafeInteger(readDeleteHorizon(records, position) ?? 0))
    return invalidRecord('The delete horizon exceeds 2^53');
  const codec = readCompressionCodec(records, position);
  if (codec !== 0 && compressionCodec(codec) === undefined) {
    return { error: errorCodes.UNSUPPORTED_COMPRESSION_TYPE, message: `Unknown compression codec ${codec}` };
  }
  return undefined;
}

function validateOffsets(records: Buffer, position: number): AppendRejection | undefined {
  const lastOffsetDelta = readLastOffsetDelta(records, position);
  return lastOffsetDelta < 0
    ? invalidRecord(`Record batch has a last offset delta of ${lastOffsetDelta}`)
    : undefined;
}

/**
 * Checks the keys on a compacted topic, and the timestamps against `message.timestamp.before.max.ms` and
 * `message.timestamp.after.max.ms`. The records are decoded only if the batch header cannot show that they
 * are valid.
 */
function validateContents(
  records: Buffer,
  position: number,
  newest: number,
  { config, now, compression }: ValidationContext,
): AppendRejection | undefined {
  const storesCreateTimes = config.messageTimestampType === 'CreateTime';
  const hasCreateTimes = storesCreateTimes && newest !== noTimestamp;
  if (!hasCreateTimes && isLogAppendTime(records, position))
    return invalidTimestamp('Producers must not set the timestamp type to LogAppendTime');
  const rules: RecordRules = {
    requiresKey: config.cleanupPolicy.includes('compact'),
    storesCreateTimes,
    minTimestamp: hasCreateTimes ? now - config.messageTimestampBeforeMaxMs : Number.NEGATIVE_INFINITY,
    maxTimestamp: hasCreateTimes ? now + config.messageTimestampAfterMaxMs : Number.POSITIVE_INFINITY,
  };
  const headerError =
    checkTimestamp(newest, rules) ?? checkTimestamp(readBaseTimestamp(records, position), rules);
  // The header has no minimum timestamp. With Kafka's default, no timestamp is too old.
  const needsRecords = rules.requiresKey || rules.minTimestamp > 0 || headerError !== undefined;
  const canDecode = readCompressionCodec(records, position) === 0 || compression !== undefined;
  if (needsRecords && canDecode && !isControl(records, position)) {
    const rejection = validateEachRecord(peekRecords(batchView(records, position), compression), rules);
    if (rejection !== undefined) return rejection;
  }
  return headerError === undefined ? undefined : invalidTimestamp(headerError);
}

/** Reports at most one error per record. An invalid timestamp determines the error code, as in Kafka. */
function validateEachRecord(
  records: Iterable<DecodedRecord>,
  rules: RecordRules,
): AppendRejection | undefined {
  const recordErrors: BatchRecordError[] = [];
  let firstTimestampError: string | undefined;
  let batchIndex = 0;
  for (const { key, timestamp } of records) {
    const lacksKey = rules.requiresKey && key === null;
    const message = lacksKey
      ? 'Compacted topics require a key in every record'
      : checkTimestamp(timestamp, rules);
    if (message !== undefined) recordErrors.push({ batchIndex, message });
    if (!lacksKey) firstTimestampError ??= message;
    batchIndex++;
  }
  if (firstTimestampError !== undefined) return { ...invalidTimestamp(firstTimestampError), recordErrors };
  if (recordErrors.length === 0) return undefined;
  const message = 'One or more records have been rejected: compacted topics require a key in every record';
  return { ...invalidRecord(message), recordErrors };
}

function checkTimestamp(timestamp: number, rules: RecordRules): string | undefined {
  const { storesCreateTimes, minTimestamp, maxTimestamp } = rules;
  if (storesCreateTimes && Math.abs(timestamp) > Number.MAX_SAFE_INTEGER)
    return 'Timestamp is out of range: it exceeds 2^53. Timestamps must be in milliseconds, not nanoseconds';
  if (timestamp === noTimestamp || (timestamp >= minTimestamp && timestamp <= maxTimestamp)) return undefined;
  return `Timestamp ${timestamp} is out of range [${minTimestamp}, ${maxTimestamp}]`;
}

function invalidTimestamp(message: string): AppendRejection {
  return { error: errorCodes.INVALID_TIMESTAMP, message };
}

function invalidRecord(message: string): AppendRejection {
  return { error: errorCodes.INVALID_RECORD, message };
}
