/** Updates the baseline that the next merge of a cluster uses. */
import { isDeepStrictEqual } from 'node:util';
import { advanceBaseline } from '../../services/project/baseline.ts';
import type { DescribedCluster } from '../../services/project/describeAsClusterFile.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';

/** Returns undefined if the cluster is the embedded one of this window. */
export function findOtherProfile(local: LocalCluster, { service }: DescribedCluster) {
  return local.embedded !== undefined && local.connection?.service === service ? undefined : service.profile;
}

export async function recordBaseline(
  local: LocalCluster,
  cluster: DescribedCluster,
  file: LoadedClusterFile,
  occasion: Parameters<typeof advanceBaseline>[2],
): Promise<void> {
  const { compareEntries } = await import('../../services/threads/projectBundle.ts');
  const other = findOtherProfile(local, cluster);
  const entries = await compareEntries(cluster, file, local.project.getBaseline(other));
  // The embedded cluster has stopped meanwhile, and may have other data now.
  if (other !== findOtherProfile(local, cluster)) return;
  const previous = local.project.getBaseline(other);
  const baseline = advanceBaseline(previous, entries, occasion);
  if (!isDeepStrictEqual(baseline, previous)) await local.project.setBaseline(other, baseline);
}
