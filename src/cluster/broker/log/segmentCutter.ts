/** Creates the segments that replace a large one on all replicas, when trimming deletes its older part. */
import { batchPositions, readBaseOffset } from '../../../formats/protocol/recordBatch.ts';
import type { LogMemory } from './logMemory.ts';
import { type LogSegment, Segment } from './segment.ts';

export class SegmentCutter {
  /** The total size of the new segments. */
  rewrittenBytes = 0;
  cutCount = 0;
  #lastCopy: Buffer | undefined;

  /** Returns a segment that starts with the batch at `offset`, or undefined if it cannot cut anything. */
  cut(segment: LogSegment, offset: number, memory: LogMemory): Segment | undefined {
    if (offset <= segment.baseOffset) return undefined;
    const views = tryReadBatches(segment, offset, Infinity);
    const bytes = views.reduce((sum, { length }) => sum + length, 0);
    const [first, ...others] = views;
    if (first === undefined || bytes === segment.sizeBytes) return undefined;
    const baseOffset = Math.min(offset, readBaseOffset(first, 0));
    const rest = new Segment(baseOffset, segment.createdMs, memory, segment.rollJitterMs);
    for (const view of [this.#detach(first, memory), ...others]) {
      for (const position of batchPositions(view)) rest.append(view, position);
    }
    rest.nextOffset = segment.nextOffset;
    rest.lastModifiedMs = segment.lastModifiedMs;
    this.rewrittenBytes += bytes;
    this.cutCount += 1;
    return rest;
  }

  /** Copies a view whose buffer also contains deleted batches. The replicas share the copy. */
  #detach(view: Buffer, memory: LogMemory): Buffer {
    if (view.byteOffset === 0) return view;
    const shared = this.#lastCopy?.subarray(0, view.length);
    if (shared?.equals(view)) return shared;
    this.#lastCopy = memory.allocate(view.length).fill(view);
    return this.#lastCopy;
  }
}

/** Rounds an offset down to the start of its batch, or of its segment if that is unreadable. */
export function findCutOffset(segments: readonly LogSegment[], offset: number): number {
  const segment = segments.find(({ baseOffset, nextOffset }) => baseOffset < offset && offset < nextOffset);
  if (segment === undefined) return offset;
  const [batch] = tryReadBatches(segment, offset, 0);
  return batch === undefined ? segment.baseOffset : Math.min(offset, readBaseOffset(batch, 0));
}

function tryReadBatches(segment: LogSegment, offset: number, maxBytes: number): readonly Buffer[] {
  const views: Buffer[] = [];
  try {
    segment.read(offset, maxBytes, Infinity, true, views);
    return views;
  } catch {
    // No client has requested these batches. Trimming later deletes the whole segment, which needs no read.
    return [];
  }
}
