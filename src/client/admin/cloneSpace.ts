/** Checks whether the copy of a topic fits into its target cluster. */
import type { ClusterService } from '../clusterService.ts';
import { isEddyCluster } from '../connection/metadata.ts';

/** Both sizes count replicas once. */
export interface SpaceShortage {
  readonly neededBytes: number;
  readonly usableBytes: number;
}

/** Returns undefined if the copy fits, or if the target does not report its space. */
export async function findSpaceShortage(
  target: ClusterService,
  neededBytes: number,
  replicationFactor: number,
): Promise<SpaceShortage | undefined> {
  if (neededBytes === 0) return undefined;
  const { values, errors } = await target.admin.describeLogDirs([]);
  const directories = [...values.values()].flat();
  const sizes = directories.flatMap(({ usableBytes }) => usableBytes ?? []);
  if (sizes.length === 0) return undefined;
  const isEddy = isEddyCluster(await target.metadata());
  if (!isEddy && (errors.size > 0 || sizes.length < directories.length)) return undefined;
  const totalBytes = sizes.reduce((sum, sizeBytes) => sum + sizeBytes, 0);
  // Eddy's brokers share one limit.
  const usableBytes = isEddy ? Math.min(...sizes) : totalBytes / replicationFactor;
  return neededBytes > usableBytes ? { neededBytes, usableBytes } : undefined;
}

/** Returns the size of the partitions that the brokers report, counting replicas once. */
export async function fetchReportedBytes({ admin }: ClusterService, topic: string): Promise<number> {
  const { values } = await admin.describeLogDirs([topic]);
  const sizes = new Map<number, number>();
  for (const { replicas } of [...values.values()].flat())
    for (const { partition, bytes } of replicas)
      sizes.set(partition, Math.max(sizes.get(partition) ?? 0, bytes));
  return [...sizes.values()].reduce((sum, sizeBytes) => sum + sizeBytes, 0);
}
