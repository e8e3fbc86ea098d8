/** Where the partitions of a reading begin and end, as their leaders say it. */
import type { ClusterService } from '../../client/clusterService.ts';
import type { PartitionOffsets } from '../../client/model.ts';
import type { RecordsQuery } from './recordsRequests.ts';

export type ReadingService = Pick<ClusterService, 'offsets' | 'read'> & {
  readonly admin: Pick<ClusterService['admin'], 'offsetsForTimes'>;
};

export interface Ends extends PartitionOffsets {
  /** Where committed records end. */
  readonly stable: number;
  /** Where the records end that are asked for. */
  readonly end: number;
}

/** By partition; one that has no leader is left out. */
export async function endsOf(
  service: ReadingService,
  { topic, uncommitted }: RecordsQuery,
  partitions: readonly number[],
): Promise<ReadonlyMap<number, Ends>> {
  const [all, committed] = await Promise.all([
    service.offsets([topic]),
    service.offsets([topic], { isolation: 'read_committed' }),
  ]);
  const wanted = new Set(partitions);
  const stableEnds = new Map(committed.map(({ partition, high }) => [partition, high]));
  const found = new Map<number, Ends>();
  for (const known of all) {
    const stable = stableEnds.get(known.partition);
    if (stable !== undefined && wanted.has(known.partition)) {
      found.set(known.partition, { ...known, stable, end: uncommitted ? known.high : stable });
    }
  }
  return found;
}

/** The first offset at or after a time, for the partitions that have one. */
export async function offsetsAt(
  service: ReadingService,
  topic: string,
  partitions: readonly number[],
  time: number,
): Promise<ReadonlyMap<number, number>> {
  const asked = partitions.map((partition) => ({ topic, partition }));
  const { items } = await service.admin.offsetsForTimes(asked, time);
  return new Map(
    items.flatMap(({ partition, offset }) => (offset === undefined ? [] : [[partition, offset]])),
  );
}
