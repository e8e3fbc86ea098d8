/**
 * Corrects the maximum timestamp in a batch header, as Kafka's LogValidator does. Searches by time, retention
 * and producer expiry depend on this field, and some producers write a wrong value:
 *
 * - Sarama before 1.45.1 leaves it unset.
 * - KafkaJS ignores the messages without an explicit timestamp, if another message has one.
 * - The `Conn` of kafka-go writes the timestamp of the last message.
 */
import type { Compression } from '../../../formats/protocol/compression.ts';
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import {
  crcStart,
  isLogAppendTime,
  noTimestamp,
  peekMaxTimestamp,
  RecordError,
  readBaseTimestamp,
  readBatchSize,
  readCompressionCodec,
  readRecordCount,
  writeCrc,
  writeMaxTimestamp,
} from '../../../formats/protocol/recordBatch.ts';
import { scanMaxTimestamp } from '../../../formats/protocol/records.ts';

/**
 * Returns the maximum timestamp that the header of the batch at `position` should have. A batch whose records
 * are unreadable keeps its value.
 */
export function computeMaxTimestamp(
  bytes: Buffer,
  position: number,
  compression: Compression | undefined,
): number {
  const declared = peekMaxTimestamp(bytes, position);
  // A batch that compaction has emptied retains the timestamp of its former records.
  if (isLogAppendTime(bytes, position) || readRecordCount(bytes, position) === 0) return declared;
  try {
    const isPlausible = declared !== noTimestamp && declared >= readBaseTimestamp(bytes, position);
    // Decompressing every batch would slow down the one thread that runs all brokers.
    if (isPlausible && readCompressionCodec(bytes, position) !== 0) return declared;
    return scanMaxTimestamp(bytes, position, compression);
  } catch (error) {
    if (error instanceof RecordError) return declared;
    throw error;
  }
}

/**
 * Updates the header and its CRC in place, if the value differs and is exact. The old CRC must have been
 * verified.
 */
export function setMaxTimestamp(bytes: Buffer, position: number, maxTimestamp: number): void {
  if (peekMaxTimestamp(bytes, position) === maxTimestamp || !Number.isSafeInteger(maxTimestamp)) return;
  writeMaxTimestamp(bytes, position, maxTimestamp);
  writeCrc(bytes, position, crc32c(bytes, position + crcStart, position + readBatchSize(bytes, position)));
}
