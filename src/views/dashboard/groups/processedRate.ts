/** Decides whether the rate of processed messages is known. Commits show it only at the end of a batch. */
import type { PartitionProgress } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import { sumPaces } from '../../../cluster/diagnosis/progress/pace.ts';

/** A shorter wait for a commit does not distort the sampled rates. */
const minBatchMs = 3_000;

/** Returns the rate to display, or null if it is unknown. */
export function findProcessedRate(
  partitions: readonly PartitionProgress[],
  sampledPerSecond: number | null | undefined,
): number | null {
  const batchRate = findBatchRate(partitions);
  if (batchRate !== undefined) return batchRate;
  if (sampledPerSecond !== 0) return sampledPerSecond ?? null;
  // For a working consumer, zero only means that its next commit is not due yet.
  return partitions.some(({ status, isFine }) => status === 'reading' && isFine) ? null : 0;
}

/** Returns the rate across whole batches, null if it is still unknown, and undefined without a backlog. */
export function findBatchRate(partitions: readonly PartitionProgress[]): number | null | undefined {
  const pace = sumPaces(partitions);
  if (pace !== undefined) return pace.processedPerSecond;
  return partitions.some(mayBeInBatch) ? null : undefined;
}

function mayBeInBatch({ status, fact, pace, oldestAgeMs = 0 }: PartitionProgress): boolean {
  if (pace !== undefined) return true;
  if (fact?.type === 'slowOrBlocked' || fact?.type === 'publishing') return true;
  return status === 'reading' && fact?.type === 'received' && oldestAgeMs >= minBatchMs;
}
