/** Brings the messages of a running embedded cluster back to the seeds of its cluster file. */
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { connectForSeeds, type SeededCluster } from './prepareCluster.ts';
import { reseedCluster } from './seedCluster.ts';

/**
 * Checks the seed files first, so that an invalid one does not leave the cluster empty.
 * @param removeMessages sends the `reset` request to the brokers
 * @throws {SeedError}
 */
export async function resetCluster<Result>(
  file: LoadedClusterFile | undefined,
  cluster: SeededCluster,
  removeMessages: () => Promise<Result>,
): Promise<Result> {
  const target = connectForSeeds(file, cluster);
  try {
    return await reseedCluster(file, { ...target, log: cluster.log }, removeMessages);
  } finally {
    await target.service.close();
  }
}
