/** Returns a running cluster to the messages of its seed files. */
import type { TargetCluster } from '../../project/clusterPlan.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { checkSeeds, seedCluster } from '../../project/seedCluster.ts';

/** @throws {SeedError} An invalid seed file is reported before any message is removed. */
export async function resetCluster(
  file: LoadedClusterFile | undefined,
  { service, registry }: TargetCluster,
  removeMessages: () => Promise<void>,
): Promise<void> {
  if (file === undefined) return await removeMessages();
  const target = { service, registry, environment: 'embedded' };
  await checkSeeds(file, target);
  await removeMessages();
  await seedCluster(file, target);
}
