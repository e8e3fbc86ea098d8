/** The steps of `Log.appendAsLeader`: validation, the check for duplicates, and the assignment of offsets. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { hasBatchAt, noTimestamp, readBatchSize } from '../../../formats/protocol/recordBatch.ts';
import { type AppendResult, duplicateAppend, rejectedAppend } from './appendResult.ts';
import type { Log } from './log.ts';
import { setMaxTimestamp } from './maxTimestamp.ts';
import { stampBatch } from './stampBatch.ts';
import { type AppendOrigin, validateRecords } from './validateRecords.ts';

interface LeaderAppend {
  readonly leaderEpoch: number;
  readonly now: number;
  readonly origin: AppendOrigin;
}

interface ProducedBatchWriter {
  /** Copies a range of the records into the log's memory. */
  copy(position: number, size: number): Buffer;
  append(batch: Buffer): void;
}

export function appendProduced(
  log: Log,
  records: Buffer,
  { leaderEpoch, now, origin }: LeaderAppend,
  writer: ProducedBatchWriter,
): AppendResult {
  log.host.advanceTime(now);
  const context = { config: log.configs, origin, now, compression: log.host.compression };
  const validated = validateRecords(records, context);
  if (!Array.isArray(validated)) return rejectedAppend(validated);
  for (let position = 0; hasBatchAt(records, position); position += readBatchSize(records, position)) {
    const checkResult = log.producers.check(records, position, origin);
    if (checkResult?.kind === 'reject') return rejectedAppend(checkResult.rejection);
    if (checkResult?.kind === 'duplicate') return duplicateAppend(checkResult.original);
  }
  const { messageTimestampType: timestampType } = log.configs;
  const firstOffset = log.logEndOffset;
  let position = 0;
  for (const batchMaxTimestamp of validated) {
    const batch = writer.copy(position, readBatchSize(records, position));
    position += batch.length;
    setMaxTimestamp(batch, 0, batchMaxTimestamp);
    stampBatch(batch, { baseOffset: log.logEndOffset, leaderEpoch, now, timestampType });
    writer.append(batch);
  }
  return {
    error: errorCodes.NONE,
    firstOffset,
    lastOffset: log.logEndOffset - 1,
    logAppendTime: timestampType === 'LogAppendTime' ? now : noTimestamp,
    duplicate: false,
  };
}
