/**
 * Counts the messages of a partition that a `read_committed` consumer receives. It scans the header of each
 * batch once, on the first request after the batch has become stable, so that producing costs nothing extra.
 */

import { codecs } from '../../../formats/compression/codecs.ts';
import {
  readBaseOffset,
  readLastOffset,
  readMaxTimestamp,
  readRecordCount,
} from '../../../formats/protocol/recordBatch.ts';
import { decodeRecords } from '../../../formats/protocol/records.ts';
import { isMessageBatch } from '../../broker/clusterInspector.ts';
import type { Log } from '../../broker/log/log.ts';
import type { Segment } from '../../broker/log/segment.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import type { MessageCount } from '../../diagnosis/clusterState.ts';

/** Adjacent batches in which every offset is a message, or one batch that compaction has thinned out. */
interface Run {
  readonly start: number;
  end: number;
  count: number;
  /** The number of the segment's messages before the run. */
  readonly countBefore: number;
}

interface SegmentIndex {
  readonly runs: Run[];
  readonly truncationCount: number;
  scannedUntil: number;
}

export class MessageCounter {
  /** Compaction and retention replace segments, which discards their entries. */
  readonly #indexes = new WeakMap<Segment, SegmentIndex>();

  /** Counts from `offset` to the last stable offset. */
  count({ log, lastStableOffset }: Partition, offset: number): MessageCount {
    const from = Math.max(offset, log.logStartOffset);
    let count = 0;
    let first: MessageCount['first'];
    for (const segment of from < lastStableOffset ? log.segments : []) {
      if (segment.nextOffset <= from) continue;
      const tail = countTail(segment, this.#scan(log, segment, lastStableOffset), from);
      if (tail === undefined) continue;
      count += tail.count;
      first ??= { offset: tail.firstOffset, timestamp: readTimestamp(segment, tail.firstOffset) };
    }
    return { count, first, isApproximate: false };
  }

  #scan(log: Log, segment: Segment, until: number): readonly Run[] {
    const { truncationCount } = log;
    let index = this.#indexes.get(segment);
    // The last stable offset moves back if the replica leads again with an older high watermark.
    if (index?.truncationCount !== truncationCount || index.scannedUntil > until) {
      index = { runs: [], truncationCount, scannedUntil: 0 };
      this.#indexes.set(segment, index);
    }
    for (let at = segment.find(index.scannedUntil); !segment.isEnd(at); at = segment.next(at)) {
      const bytes = segment.bytes(at);
      const end = readLastOffset(bytes, at.position) + 1;
      if (end > until) break;
      if (isMessageBatch(log, bytes, at.position))
        addBatch(index.runs, readBaseOffset(bytes, at.position), end, readRecordCount(bytes, at.position));
      index.scannedUntil = end;
    }
    return index.runs;
  }
}

function addBatch(runs: Run[], start: number, end: number, count: number): void {
  if (count === 0) return;
  const last = runs.at(-1);
  if (last?.end === start && isDense(last) && isDense({ start, end, count })) {
    last.end = end;
    last.count += count;
  } else
    runs.push({ start, end, count, countBefore: last === undefined ? 0 : last.countBefore + last.count });
}

/** Counts a segment's messages from an offset. Returns undefined if there are none. */
function countTail(
  segment: Segment,
  runs: readonly Run[],
  from: number,
): { readonly count: number; readonly firstOffset: number } | undefined {
  const last = runs.at(-1);
  const run = runs[findRun(runs, from)];
  if (last === undefined || run === undefined) return undefined;
  const laterCount = last.countBefore + last.count - (run.countBefore + run.count);
  if (isDense(run)) {
    const firstOffset = Math.max(from, run.start);
    return { count: laterCount + run.end - firstOffset, firstOffset };
  }
  const records = [...decodeRecords(segment.batch(segment.find(run.start)), codecs)];
  const remaining = records.filter(({ offset }) => offset >= from);
  const [first] = remaining;
  if (first === undefined) return countTail(segment, runs, run.end);
  return { count: laterCount + remaining.length, firstOffset: first.offset };
}

/** Returns the index of the first run that ends after `offset`. */
function findRun(runs: readonly Run[], offset: number): number {
  let [low, high] = [0, runs.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((runs[middle] as Run).end <= offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

function isDense({ start, end, count }: Omit<Run, 'countBefore'>): boolean {
  return count === end - start;
}

/** Returns the largest timestamp of the message's batch, which needs no decompression. */
function readTimestamp(segment: Segment, offset: number): number {
  const location = segment.find(offset);
  return readMaxTimestamp(segment.bytes(location), location.position);
}
