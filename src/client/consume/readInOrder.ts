/** Reads partition ranges as one sequence, oldest message first, in bounded memory. See `TimeMerge`. */

import { TimeMerge } from '../../messages/timeMerge.ts';
import type { ClusterService } from '../clusterService.ts';
import { type BoundedRange, type RecordsCallback, readRanges } from './readRanges.ts';

const responseBytes = 16 * 1024 * 1024;
/**
 * The limits of the fetch size per partition. The more partitions are read, the smaller the fetch size is.
 */
const maxPartitionBytes = 256 * 1024;
const minPartitionBytes = 16 * 1024;

/**
 * Returns false if some messages were deleted before they could be read. Throws the same errors as
 * `readRanges`.
 */
export async function readInOrder(
  service: Pick<ClusterService, 'read'>,
  ranges: readonly BoundedRange[],
  onRecords: RecordsCallback,
): Promise<boolean> {
  const merge = new TimeMerge(ranges);
  const bytesPerRange = Math.floor(responseBytes / Math.max(1, ranges.length));
  const partitionBytes = Math.max(minPartitionBytes, Math.min(maxPartitionBytes, bytesPerRange));
  let isDone = false;
  // The first message needs a batch of every partition. On a slow link, reading ahead would delay these.
  let readAheadBytes = 0;
  const takeNext = async (): Promise<boolean> => {
    const records = isDone ? [] : merge.take();
    if (records.length > 0) readAheadBytes = partitionBytes;
    isDone ||= records.length > 0 && !(await onRecords(records));
    return !isDone;
  };
  const isComplete = await readRanges(service, ranges, {
    partitionBytes,
    responseBytes,
    take: (records) => {
      merge.add(records);
      return takeNext();
    },
    shouldFetch: (partition) => merge.blockedBytes(partition) <= readAheadBytes,
    onEnd: (partition) => merge.end(partition),
  });
  await takeNext();
  return isComplete;
}
