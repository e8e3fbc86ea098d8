/**
 * Decides which parts of the cluster file the embedded cluster gets after a start. A cluster that has data
 * gets no changes. They are pending until the user applies them.
 */
import type { ServerOptions } from '../../../cluster/server/control.ts';
import type { AppliedFile } from '../../project/appliedFile.ts';
import type { ClusterFile } from '../../project/clusterFile.ts';
import type { TargetCluster } from '../../project/clusterPlan.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { hasOnlyDisabledRules } from './startPlan.ts';

/** The applied file that a start has found with the data, and the topics that the start did not create. */
export interface StoredStart {
  readonly applied: AppliedFile;
  readonly topics: ServerOptions['topics'];
}

export interface Preparation {
  /** The file to give to the cluster. */
  readonly file: LoadedClusterFile;
  /** The file to store for the next start. */
  readonly fileToStore: LoadedClusterFile;
  /** The content that the cluster's data has last applied. Undefined for an empty cluster. */
  readonly previous: ClusterFile | undefined;
  /** The options of the start, with all topics of the file. */
  readonly options: ServerOptions;
}

/**
 * @param stored undefined at the first start of a cluster
 * @param seeds true for the only start that runs the seed files. It also creates what they need.
 */
export function planPreparation(
  file: LoadedClusterFile,
  options: ServerOptions,
  stored: StoredStart | undefined,
  seeds = stored === undefined,
): Preparation {
  const previous = seeds ? undefined : stored?.applied.content;
  const content = seeds ? file.content : { ...file.content, seed: [] };
  // A start applies no topics, so the configs that were removed from them must remain known.
  // A file with only `disabledRules` would lose its registry through another key.
  const contentToStore =
    previous && !hasOnlyDisabledRules(file.content)
      ? { ...file.content, topics: previous.topics ?? {} }
      : file.content;
  return {
    file: { ...file, content },
    fileToStore: { ...file, content: contentToStore },
    previous,
    options: { ...options, topics: stored?.topics ?? options.topics },
  };
}

/** Resolves when the file's topics, schemas, ACLs and seed messages are there, or when they are pending. */
export async function executePreparation(
  { file, previous, options }: Preparation,
  { registryAdvice, ...target }: TargetCluster & { readonly registryAdvice?: string | undefined },
  signal: AbortSignal,
  log: (warning: string) => void,
): Promise<'prepared' | 'pending'> {
  signal.throwIfAborted();
  if (previous !== undefined) {
    const { planClusterFile } = await import('../../project/applyClusterFile.ts');
    const plan = await planClusterFile(file, target, previous);
    if (plan.changes.length > 0) return 'pending';
  }
  const { prepareCluster } = await import('../../project/prepareCluster.ts');
  const { bootstrapServers, security = {}, schemaRegistry } = target.service.profile;
  const cluster = { options, security, bootstrapServers, registryUrl: schemaRegistry?.url, signal, log };
  const onSkipped = (change: string): void => log(`pending, because it can delete messages: ${change}`);
  await prepareCluster(file, { ...cluster, registryAdvice }, { allowsDeletion: false, onSkipped });
  return 'prepared';
}
