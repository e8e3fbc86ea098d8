/** Decides when to roll a new segment, based on `segment.bytes`, `segment.ms` and `segment.jitter.ms`. */
import { noTimestamp, readBatchSize, readMaxTimestamp } from '../../../formats/protocol/recordBatch.ts';
import { FileSegment, maxFileSegmentBytes } from './fileSegment.ts';
import { type LogConfig, maxSegmentMs } from './logConfig.ts';
import type { LogSegment } from './segment.ts';

/**
 * Returns true if the batch at `position` in `view` needs a new segment.
 * @param now the current time in milliseconds
 */
export function shouldRoll(
  segment: LogSegment,
  view: Buffer,
  position: number,
  configs: LogConfig,
  now: number,
): boolean {
  if (segment.sizeBytes === 0) return false;
  if (segment.sizeBytes + readBatchSize(view, position) > maxSegmentBytes(segment, configs)) return true;
  const { firstTimestamp = noTimestamp, createdMs, rollJitterMs } = segment;
  const ageMs = firstTimestamp >= 0 ? readMaxTimestamp(view, position) - firstTimestamp : now - createdMs;
  return ageMs > maxSegmentMs(configs) - rollJitterMs;
}

export function maxSegmentBytes(segment: LogSegment, { segmentBytes }: LogConfig): number {
  return segment instanceof FileSegment ? Math.min(segmentBytes, maxFileSegmentBytes) : segmentBytes;
}

/**
 * Returns the random time that is subtracted from `segment.ms` for a new segment.
 * @param random returns a number in [0, 1)
 */
export function rollJitterMs({ segmentJitterMs, segmentMs }: LogConfig, random: () => number): number {
  return segmentJitterMs === 0 ? 0 : Math.floor(random() * Math.min(segmentJitterMs, segmentMs));
}
