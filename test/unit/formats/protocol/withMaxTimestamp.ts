/** Imitates producers that write a wrong maximum timestamp into the batch header. */
import { crc32c } from '../../../../src/formats/protocol/crc32c.ts';
import { crcStart, writeCrc, writeMaxTimestamp } from '../../../../src/formats/protocol/recordBatch.ts';

/** Returns a copy of the batch with a valid CRC. */
export function withMaxTimestamp(batch: Buffer, maxTimestamp: number): Buffer {
  const copy = Buffer.from(batch);
  writeMaxTimestamp(copy, 0, maxTimestamp);
  writeCrc(copy, 0, crc32c(copy, crcStart));
  return copy;
}
