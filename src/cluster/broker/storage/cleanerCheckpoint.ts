/**
 * Encodes and decodes the file with the progress of a log's compaction. Kafka ignores it.
 *
 * An offset that is too high would let the cleaner remove a tombstone and retain the key's older value. The
 * file therefore has a fingerprint of each compacted segment, and the progress counts only up to the first
 * segment that differs. This detects a truncation, a repair and a lost write.
 */
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import type { CleanerProgress } from '../log/cleanerState.ts';
import { FileSegment } from '../log/fileSegment.ts';
import type { LogSegment } from '../log/segment.ts';

export const cleanerCheckpointName = 'cleaner-checkpoint';
const version = '0';

/** The lines are the version, the two offsets, and one fingerprint for each segment. */
export function encodeCleanerCheckpoint(progress: CleanerProgress, segments: readonly LogSegment[]): Buffer {
  const { firstDirtyOffset, targetOffset } = progress;
  const fingerprints = segments
    .filter((segment) => segment instanceof FileSegment)
    .filter(({ baseOffset }) => baseOffset < firstDirtyOffset)
    .map((segment) => toFingerprint(segment, progress));
  return Buffer.from(`${[version, firstDirtyOffset, targetOffset, ...fingerprints].join('\n')}\n`);
}

/** Returns the valid part of the progress, or undefined if the file is missing or malformed. */
export function decodeCleanerCheckpoint(
  bytes: Buffer | undefined,
  segments: readonly LogSegment[],
): CleanerProgress | undefined {
  const [fileVersion, firstDirty, target, ...lines] = bytes?.toString('utf8').split('\n') ?? [];
  const stored = { firstDirtyOffset: Number(firstDirty), targetOffset: Number(target) };
  if (fileVersion !== version || !Object.values(stored).every(Number.isSafeInteger)) return undefined;
  const fingerprints = new Set(lines);
  const firstUnknown = segments.find(
    (segment) => !(segment instanceof FileSegment && fingerprints.has(toFingerprint(segment, stored))),
  );
  const endOffset = segments.at(-1)?.nextOffset ?? 0;
  return {
    firstDirtyOffset: Math.min(stored.firstDirtyOffset, firstUnknown?.baseOffset ?? endOffset),
    targetOffset: Math.min(stored.targetOffset, endOffset),
  };
}

/** The checksum includes the first dirty offset, so that no segment matches if that line is damaged. */
function toFingerprint({ baseOffset, summary }: FileSegment, { firstDirtyOffset }: CleanerProgress): string {
  const numbers = [firstDirtyOffset, ...summary.blocks.map(({ checksum }) => checksum)];
  return `${baseOffset} ${summary.sizeBytes} ${crc32c(Buffer.from(numbers.join(' ')))}`;
}
