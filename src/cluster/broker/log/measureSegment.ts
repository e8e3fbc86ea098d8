/** Measures parts of a segment for the cluster's limit. */
import { assert } from '../assert.ts';
import { FileSegment } from './fileSegment.ts';
import type { LogSegment } from './segment.ts';

/** A segment, or a part of a large one. It is evicted together with all earlier slices of its log. */
export interface LogSlice {
  readonly endOffset: number;
  readonly sizeBytes: number;
}

/** Returns the start of a segment, up to `maxBytes`. It reads no file, so it estimates within a block. */
export function measurePrefix(segment: LogSegment, maxBytes: number): LogSlice {
  if (!(segment instanceof FileSegment)) {
    const { nextOffset, bytes } = segment.read(segment.baseOffset, maxBytes, Infinity, false, []);
    return { endOffset: nextOffset, sizeBytes: bytes };
  }
  const block = segment.summary.blocks.findLast(({ position }) => position <= maxBytes);
  assert(block !== undefined, 'The first block starts at position 0');
  const recordBytes = block.sizeBytes / (block.nextOffset - block.baseOffset);
  const count = Math.floor((Math.min(maxBytes, block.lastBatchPosition) - block.position) / recordBytes);
  return { endOffset: block.baseOffset + count, sizeBytes: block.position + Math.floor(count * recordBytes) };
}

/** Returns the size of a segment from an offset. It reads no file, so it estimates within a block. */
export function measureSuffix(segment: LogSegment, offset: number): number {
  if (offset >= segment.nextOffset) return 0;
  if (offset <= segment.baseOffset) return segment.sizeBytes;
  if (!(segment instanceof FileSegment)) return segment.read(offset, Infinity, Infinity, false, []).bytes;
  const block = segment.summary.blocks.find(({ nextOffset }) => nextOffset > offset);
  if (block === undefined) return 0;
  const skippedRatio = Math.max(0, offset - block.baseOffset) / (block.nextOffset - block.baseOffset);
  return segment.sizeBytes - block.position - Math.floor(block.sizeBytes * skippedRatio);
}
