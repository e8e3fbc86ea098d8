/**
 * Writes the fields that the leader assigns into a batch header: base offset, leader epoch and log append
 * time.
 */
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import {
  crcStart,
  logAppendTimeBit,
  readAttributes,
  writeAttributes,
  writeBaseOffset,
  writeCrc,
  writeLeaderEpoch,
  writeMaxTimestamp,
} from '../../../formats/protocol/recordBatch.ts';
import type { LogConfig } from './logConfig.ts';

interface BatchStamp {
  readonly baseOffset: number;
  readonly leaderEpoch: number;
  /** The current time in milliseconds. Written only with LogAppendTime. */
  readonly now: number;
  readonly timestampType: LogConfig['messageTimestampType'];
}

/**
 * Modifies `batch` in place, so it must be the log's own copy. The CRC does not cover the base offset and the
 * leader epoch. It is therefore recomputed only if the timestamp or the timestamp type changes.
 */
export function stampBatch(batch: Buffer, { baseOffset, leaderEpoch, now, timestampType }: BatchStamp): void {
  writeBaseOffset(batch, 0, baseOffset);
  writeLeaderEpoch(batch, 0, leaderEpoch);
  const attributes = readAttributes(batch, 0);
  const usesAppendTime = timestampType === 'LogAppendTime';
  if (!usesAppendTime && (attributes & logAppendTimeBit) === 0) return;
  if (usesAppendTime) writeMaxTimestamp(batch, 0, now);
  writeAttributes(batch, 0, usesAppendTime ? attributes | logAppendTimeBit : attributes & ~logAppendTimeBit);
  writeCrc(batch, 0, crc32c(batch, crcStart));
}
