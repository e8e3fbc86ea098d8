/** Determines the partitions and offset ranges for the `read` command. */
import type { ClusterService } from '../client/clusterService.ts';
import type { BoundedRange } from '../client/consume/readRanges.ts';
import type { PartitionOffsets } from '../client/model.ts';
import { UsageError } from '../server/usageError.ts';
import { findNewestOffsets } from './newestOffsets.ts';
import type { ReadArguments } from './readArguments.ts';
import type { ReadPosition } from './readPosition.ts';

export interface ReadPlan {
  readonly ranges: readonly BoundedRange[];
  /** Partitions without a leader. Their offsets are unknown. */
  readonly leaderless: readonly number[];
}

/**
 * Uses the current offsets of the partitions.
 * @throws {UsageError} if the topic or a partition does not exist
 */
export async function planRead(service: ClusterService, query: ReadArguments): Promise<ReadPlan> {
  const { topic, from, to } = query;
  const partitions = await selectPartitions(service, query);
  // A range ends at the first open transaction, because later messages are not committed yet.
  const allOffsets = await service.offsets([topic], { isolation: 'read_committed' });
  const offsets = allOffsets.filter(({ partition }) => partitions.includes(partition));
  const starts = await resolveStartOffsets(service, offsets, from);
  const ranges = offsets.map(({ partition, low, high }) => {
    const until = to.kind === 'offset' ? Math.min(to.offset, high) : high;
    const offset = Math.max(low, Math.min(starts.get(partition) ?? high, high));
    return { topic, partition, offset, until: Math.max(offset, until) };
  });
  const partitionsWithOffsets = new Set(offsets.map(({ partition }) => partition));
  return { ranges, leaderless: partitions.filter((partition) => !partitionsWithOffsets.has(partition)) };
}

async function selectPartitions(
  service: ClusterService,
  { topic, partitions: requested }: ReadArguments,
): Promise<readonly number[]> {
  const { topics } = await service.metadata();
  const info = topics.find(({ name }) => name === topic);
  if (info === undefined) throw new UsageError(`topic not found: ${topic}`);
  const allPartitions = info.partitions.map(({ partition }) => partition);
  const missing = [...(requested ?? [])].filter((partition) => !allPartitions.includes(partition));
  if (missing.length > 0)
    throw new UsageError(
      `${topic} has no partition ${missing.join(', ')} (partition count: ${allPartitions.length})`,
    );
  return allPartitions.filter((partition) => requested?.has(partition) !== false);
}

/**
 * Returns the start offset by partition. A partition is omitted if it has no messages at or after the
 * position.
 */
async function resolveStartOffsets(
  service: ClusterService,
  offsets: readonly PartitionOffsets[],
  position: ReadPosition,
): Promise<ReadonlyMap<number, number>> {
  switch (position.kind) {
    case 'earliest':
      return new Map(offsets.map(({ partition, low }) => [partition, low]));
    case 'latest':
      return new Map();
    case 'offset':
      return new Map(offsets.map(({ partition }) => [partition, position.offset]));
    case 'time': {
      const matches = await service.offsetsForTime(offsets, position.time);
      return new Map(
        matches.flatMap(({ partition, offset }) => (offset === undefined ? [] : [[partition, offset]])),
      );
    }
    case 'newest':
      return await findNewestOffsets(service, offsets, position.count);
  }
}
