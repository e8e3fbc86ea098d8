/** Creates the segments that replace a large one on all replicas, when trimming deletes its older part. */
import { batchPositions, readBaseOffset } from '../../../formats/protocol/recordBatch.ts';
import type { LogMemory } from './logMemory.ts';
import { type LogSegment, Segment } from './segment.ts';

export class SegmentCutter {
  /** The total size of the new segments. */
  rewrittenBytes = 0;
  #lastCopy: Buffer | undefined;

  /** Returns a segment that starts with the batch at `offset`, or undefined if there is nothing to cut. */
  cut(segment: LogSegment, offset: number, memory: LogMemory): Segment | undefined {
    if (offset <= segment.baseOffset) return undefined;
    const views: Buffer[] = [];
    const { bytes } = segment.read(offset, Infinity, Infinity, true, views);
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
