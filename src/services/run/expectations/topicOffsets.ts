/**
 * Fetches the start or end offsets of topics. A partial response is an error, because a missing partition
 * could hide a message.
 */
import { retry } from '../../../base/async/retry.ts';
import type { Isolation } from '../../../client/adminService.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import { KafkaError, localError } from '../../../client/errors.ts';
import type { PartitionOffset, TopicInfo } from '../../../client/model.ts';

/** How long a cluster may take to elect leaders and deliver its messages. */
export const defaultTimeoutMs = 15_000;
export const pollIntervalMs = 100;

/**
 * Returns the earliest or latest offset of every partition of the topics.
 * @throws {KafkaError}
 */
export async function fetchTopicOffsets(
  service: ClusterService,
  topics: readonly TopicInfo[],
  position: 'earliest' | 'latest',
  isolation: Isolation = 'read_uncommitted',
): Promise<readonly PartitionOffset[]> {
  const partitions = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partition }) => ({ topic: name, partition })),
  );
  const { items, failures } = await service.admin.offsetsForTimes(partitions, position, { isolation });
  if (failures[0] !== undefined) throw failures[0].error;
  const offsets = items.flatMap(({ topic, partition, offset }) =>
    offset === undefined ? [] : [{ topic, partition, offset }],
  );
  if (offsets.length < partitions.length)
    throw localError('NETWORK', 'A partition did not return its offset.');
  return offsets;
}

/** Retries a request while it fails with a retriable Kafka error. */
export async function retryRequest<T>(
  work: () => Promise<T>,
  signal: AbortSignal,
  timeoutMs = defaultTimeoutMs,
): Promise<T> {
  return await retry(work, { timeoutMs, delayMs: pollIntervalMs, signal, isRetriable });
}

export function isRetriable(error: unknown): boolean {
  return error instanceof KafkaError && error.retriable;
}
