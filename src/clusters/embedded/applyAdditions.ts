/** Applies the part of a changed cluster file that a running cluster can accept without a restart. */
import { formatChange, type TargetCluster } from '../../project/clusterPlan.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { provisionCluster } from '../../project/provisionCluster.ts';

/**
 * Seed files do not run, because a cluster is seeded only once.
 * @returns descriptions of the applied changes, and of the differences that remain
 */
export async function applyAdditions(
  file: LoadedClusterFile,
  { service, registry }: TargetCluster,
  { brokerCount, hasAuthorizer }: { readonly brokerCount: number; readonly hasAuthorizer: boolean },
): Promise<{ readonly changes: readonly string[]; readonly notes: readonly string[] }> {
  // The settings may have started fewer brokers than the file declares.
  const topics = Object.entries(file.content.topics ?? {}).map(([name, topic]) => [
    name,
    (topic.replicationFactor ?? 0) > brokerCount ? { ...topic, replicationFactor: brokerCount } : topic,
  ]);
  const content = {
    ...file.content,
    topics: Object.fromEntries(topics),
    ...(!hasAuthorizer && { acls: [] }),
  };
  const { changes, notes } = await provisionCluster(
    { ...file, content },
    { service, registry, seeds: false },
  );
  return { changes: changes.map(formatChange), notes };
}
