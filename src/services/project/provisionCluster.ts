/** Gives a newly started embedded cluster the content of its cluster file. */
import { applyPlan, planClusterFile } from './applyClusterFile.ts';
import type { ClusterChange, ClusterPlan } from './clusterPlan.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { type SeedTarget, seedCluster } from './seedCluster.ts';

export interface ProvisionOptions extends SeedTarget {
  /** Whether to run the seed files. A stored cluster that was seeded before must not be seeded again. */
  readonly seeds: boolean;
  /** Returns the changes to apply. Default: all. */
  readonly select?: (changes: readonly ClusterChange[]) => Promise<readonly ClusterChange[]>;
}

/** Returns the applied plan. The caller should show its notes, which include the seed files' warnings. */
export async function provisionCluster(
  file: LoadedClusterFile,
  { seeds, select = async (changes) => changes, ...target }: ProvisionOptions,
): Promise<ClusterPlan> {
  const { changes, notes } = await planClusterFile(file, target);
  const plan = { changes: await select(changes), notes };
  await applyPlan(plan, target);
  const warnings = seeds ? await seedCluster(file, { environment: 'embedded', ...target }) : [];
  return { ...plan, notes: [...notes, ...warnings] };
}
