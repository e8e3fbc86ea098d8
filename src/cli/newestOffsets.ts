/**
 * Finds where the newest N messages of a topic start. It counts actual messages, so gaps from compaction and
 * transactions do not matter.
 */
import type { ClusterService } from '../client/clusterService.ts';
import { type BoundedRange, readRanges } from '../client/consume/readRanges.ts';
import { type RecordStamp, TailReadPlanner } from '../client/consume/tailReadPlanner.ts';
import type { PartitionOffsets } from '../client/model.ts';
import { byAge } from '../messages/recordList.ts';

/**
 * Returns the start offset of each partition. A partition is omitted if it contains none of the newest
 * `count` messages.
 */
export async function findNewestOffsets(
  service: Pick<ClusterService, 'read'>,
  offsets: readonly PartitionOffsets[],
  count: number,
): Promise<ReadonlyMap<number, number>> {
  const topic = offsets[0]?.topic ?? '';
  const plan = new TailReadPlanner(
    count,
    offsets.map(({ partition, low, high }) => ({ partition, low, end: high, lastStableOffset: high })),
  );
  const stamps: RecordStamp[] = [];
  for (let ranges = plan.next(); ranges.length > 0; ranges = plan.next()) {
    const batch = await readRecordStamps(
      service,
      ranges.map((range) => ({ topic, ...range })),
    );
    plan.addResults(batch);
    for (const stamp of batch) stamps.push(stamp);
  }
  const startOffsets = new Map<number, number>();
  // Within a partition, the oldest message comes first.
  for (const { partition, offset } of byAge(stamps).slice(-count))
    if (!startOffsets.has(partition)) startOffsets.set(partition, offset);
  return startOffsets;
}

/**
 * Collects only positions and timestamps, because the messages may not fit in memory. The caller reads the
 * selected ones again.
 */
async function readRecordStamps(
  service: Pick<ClusterService, 'read'>,
  ranges: readonly BoundedRange[],
): Promise<readonly RecordStamp[]> {
  const stamps: RecordStamp[] = [];
  await readRanges(service, ranges, {
    partitionBytes: 512 * 1024,
    responseBytes: 4 * 1024 * 1024,
    take: (records) => {
      for (const { partition, offset, timestamp } of records) stamps.push({ partition, offset, timestamp });
      return true;
    },
  });
  return stamps;
}
