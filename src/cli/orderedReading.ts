/**
 * Reads ranges of partitions as one sequence, the oldest message first, in bounded memory: see `TimeMerge`.
 */
import type { ClusterService } from '../client/clusterService.ts';
import { TimeMerge } from '../messages/timeMerge.ts';
import { type Range, readRanges, type Take } from './reading.ts';

const answerBytes = 16 * 1024 * 1024;
/** Of many partitions each brings less at once. */
const mostPartitionBytes = 256 * 1024;
const leastPartitionBytes = 16 * 1024;

/** @returns and @throws as `readRanges` */
export async function readInOrder(
  service: Pick<ClusterService, 'read'>,
  ranges: readonly Range[],
  take: Take,
): Promise<boolean> {
  const merge = new TimeMerge(ranges.map(({ partition }) => partition));
  const share = Math.floor(answerBytes / Math.max(1, ranges.length));
  const partitionBytes = Math.max(leastPartitionBytes, Math.min(mostPartitionBytes, share));
  let isEnough = false;
  const takeNext = async (): Promise<boolean> => {
    const records = isEnough ? [] : merge.take();
    isEnough ||= records.length > 0 && !(await take(records));
    return !isEnough;
  };
  const isWhole = await readRanges(service, ranges, {
    partitionBytes,
    answerBytes,
    take: (records) => {
      merge.add(records);
      return takeNext();
    },
    wants: ({ partition }) => merge.waiting(partition) < partitionBytes,
    onEnd: ({ partition }) => merge.end(partition),
  });
  await takeNext();
  return isWhole;
}
