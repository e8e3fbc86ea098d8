/**
 * Encodes and decodes the list of a log's closed segments. Without it, a segment that was deleted together
 * with its index looks like a gap from compaction. Other replicas cannot decide that either, because they may
 * still have records whose tombstones this replica has already removed.
 *
 * The broker appends an entry for each change, and the next start rewrites the file. An entry has a CRC-32C,
 * a base offset and an end offset. The file is derived, and Kafka ignores it.
 */
import { crc32c } from '../../../formats/protocol/crc32c.ts';
import { listBaseOffsets, segmentName } from './segmentFiles.ts';
import type { StoredFiles } from './storage.ts';

export const segmentJournalName = 'segment-journal';

const baseOffsetPosition = 4;
const endOffsetPosition = 12;
const entryBytes = 20;

/** @param endOffset the offset after the last batch. If omitted, the entry removes the segment. */
export function encodeJournalEntry(baseOffset: number, endOffset = baseOffset): Buffer {
  const entry = Buffer.alloc(entryBytes);
  entry.writeDoubleBE(baseOffset, baseOffsetPosition);
  entry.writeDoubleBE(endOffset, endOffsetPosition);
  entry.writeUInt32BE(crc32c(entry, baseOffsetPosition));
  return entry;
}

/** Returns the listed segments that have no file, between the log start and the last segment. */
export function findMissingSegments(
  files: StoredFiles,
  logStartOffset: number,
): readonly (readonly [base: number, last: number])[] {
  const journal = files.get(segmentJournalName);
  if (journal === undefined) return [];
  const baseOffsets = listBaseOffsets(files);
  // A power failure can lose the entries of a compaction that has merged or emptied a segment.
  if (baseOffsets.slice(0, -1).some((base) => isNewerThanJournal(files, base))) return [];
  const start = Math.min(logStartOffset, baseOffsets[0] ?? 0);
  const lastBaseOffset = baseOffsets.at(-1) ?? 0;
  const missing: [number, number][] = [];
  for (const [base, end] of decodeJournal(journal.bytes)) {
    if (files.has(`${segmentName(base)}.log`) || end <= start || end > lastBaseOffset) continue;
    missing.push([base, end - 1]);
  }
  return missing;
}

export function isNewerThanJournal(files: StoredFiles, baseOffset: number): boolean {
  const segmentMs = files.get(`${segmentName(baseOffset)}.log`)?.modified ?? 0;
  return segmentMs > (files.get(segmentJournalName)?.modified ?? 0);
}

/** Returns the end offsets by base offset. A damaged entry may be a removal, so it invalidates all others. */
function decodeJournal(bytes: Buffer): ReadonlyMap<number, number> {
  const endOffsets = new Map<number, number>();
  for (let position = 0; position < bytes.length; position += entryBytes) {
    const entry = bytes.subarray(position, position + entryBytes);
    if (entry.length < entryBytes || entry.readUInt32BE() !== crc32c(entry, baseOffsetPosition))
      return new Map();
    const base = entry.readDoubleBE(baseOffsetPosition);
    const end = entry.readDoubleBE(endOffsetPosition);
    if (end > base) endOffsets.set(base, end);
    else endOffsets.delete(base);
  }
  return endOffsets;
}
