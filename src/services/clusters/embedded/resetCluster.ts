/** Returns a running cluster to the messages of its seed files. */
import type { TargetCluster } from '../../project/clusterPlan.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { reseedCluster } from '../../project/seedCluster.ts';

/** @throws {SeedError} An invalid seed file is reported before any message is removed. */
export async function resetCluster<Result>(
  file: LoadedClusterFile | undefined,
  { service, registry }: TargetCluster,
  removeMessages: () => Promise<Result>,
): Promise<Result> {
  if (file === undefined) return await removeMessages();
  return await reseedCluster(file, { service, registry, environment: 'embedded' }, removeMessages);
}
