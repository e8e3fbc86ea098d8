/** Returns a running cluster to the messages of its seed files. */
import type { TargetCluster } from '../../project/clusterPlan.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { reseedCluster } from '../../project/seedCluster.ts';

/** @throws {SeedError} An invalid seed file is reported before any message is removed. */
export async function resetCluster(
  file: LoadedClusterFile | undefined,
  { service, registry }: TargetCluster,
  removeMessages: () => Promise<void>,
): Promise<void> {
  if (file === undefined) return await removeMessages();
  await reseedCluster(file, { service, registry, environment: 'embedded' }, removeMessages);
}
