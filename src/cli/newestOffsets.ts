/**
 * Where the newest messages of a topic begin: so many that exist, whatever compaction and transactions have
 * left out.
 */
import type { ClusterService } from '../client/clusterService.ts';
import { NewestPlan, type RecordMark } from '../client/consume/newestPlan.ts';
import type { PartitionOffsets } from '../client/model.ts';
import { byAge } from '../messages/recordList.ts';
import { type Range, readRanges } from './reading.ts';

/** By partition; nothing for one that has none of them. */
export async function newestOffsets(
  service: Pick<ClusterService, 'read'>,
  offsets: readonly PartitionOffsets[],
  count: number,
): Promise<ReadonlyMap<number, number>> {
  const topic = offsets[0]?.topic ?? '';
  const plan = new NewestPlan(
    count,
    offsets.map(({ partition, low, high }) => ({ partition, low, end: high, stable: high })),
  );
  const marks: RecordMark[] = [];
  for (let stretches = plan.next(); stretches.length > 0; stretches = plan.next()) {
    const found = await marksIn(
      service,
      stretches.map((stretch) => ({ topic, ...stretch })),
    );
    plan.found(found);
    for (const mark of found) marks.push(mark);
  }
  const starts = new Map<number, number>();
  // Within a partition the oldest comes first.
  for (const { partition, offset } of byAge(marks).slice(-count))
    if (!starts.has(partition)) starts.set(partition, offset);
  return starts;
}

/**
 * The messages themselves are read once it is known which: there may be more of them than fit into memory.
 */
async function marksIn(
  service: Pick<ClusterService, 'read'>,
  ranges: readonly Range[],
): Promise<readonly RecordMark[]> {
  const marks: RecordMark[] = [];
  await readRanges(service, ranges, {
    partitionBytes: 512 * 1024,
    answerBytes: 4 * 1024 * 1024,
    take: (records) => {
      for (const { partition, offset, timestamp } of records) marks.push({ partition, offset, timestamp });
      return true;
    },
  });
  return marks;
}
