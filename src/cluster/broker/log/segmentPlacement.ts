/** Places the segments of a log: in the files of a stored cluster, in memory, or in the overflow. */
import { assert } from '../assert.ts';
import { FileSegment } from './fileSegment.ts';
import type { Log } from './log.ts';
import { rollJitterMs } from './rolling.ts';
import { type LogSegment, Segment } from './segment.ts';

export function isFileSegment(segment: LogSegment): boolean {
  return segment instanceof FileSegment;
}

/** A batch whose buffer is already in memory costs nothing there, so replicas roll at the same offset. */
export function belongsInFile(log: Log, batch: Buffer): boolean {
  return log.source !== undefined || (log.appendsToFile && !log.host.memory.holds(batch.buffer));
}

export function createSegment(log: Log, baseOffset: number, isFile: boolean): LogSegment {
  const { now, memory, random } = log.host;
  const jitterMs = rollJitterMs(log.configs, random);
  if (!isFile) return new Segment(baseOffset, now, memory, jitterMs);
  if (log.source !== undefined) return new FileSegment(baseOffset, now, log.source, jitterMs);
  assert(log.overflow !== undefined, 'Only a stored or overflowing log has files');
  return log.overflow.createSegment(baseOffset, now, jitterMs);
}

/** Converts a compacted segment. */
export function moveToFile({ source, overflow }: Log, segment: Segment): LogSegment {
  if (source !== undefined) return FileSegment.fromUnwritten(segment, source);
  assert(overflow !== undefined, 'Only a stored or overflowing log has files');
  return overflow.store(segment);
}
