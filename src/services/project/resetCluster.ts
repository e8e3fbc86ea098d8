/** Brings the messages of a running embedded cluster back to the seeds of its cluster file. */
import { ClusterClient } from '../../client/clusterClient.ts';
import { RegistryClient } from '../../client/schemas/registryClient.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import type { StartedCluster } from './prepareCluster.ts';
import { reseedCluster } from './seedCluster.ts';

/**
 * Checks the seed files first, so that an invalid one does not leave the cluster empty.
 * @param removeMessages sends the `reset` request to the brokers
 * @throws {SeedError}
 */
export async function resetCluster<Result>(
  file: LoadedClusterFile | undefined,
  {
    bootstrapServers,
    security,
    registryUrl,
    log,
  }: Pick<StartedCluster, 'bootstrapServers' | 'security' | 'registryUrl' | 'log'>,
  removeMessages: () => Promise<Result>,
): Promise<Result> {
  const service = new ClusterClient({
    profile: { id: 'embedded', name: 'embedded', bootstrapServers, security },
  });
  const registry = registryUrl === undefined ? undefined : new RegistryClient({ url: registryUrl });
  try {
    return await reseedCluster(file, { service, registry, log }, removeMessages);
  } finally {
    await service.close();
  }
}
