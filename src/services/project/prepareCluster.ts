/**
 * Brings a cluster that Eddy has just started to the state in its cluster file. A stored cluster is seeded
 * only once.
 */

import { ClusterClient } from '../../client/clusterClient.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { RegistryClient } from '../../client/schemas/registryClient.ts';
import type { ServerOptions } from '../../cluster/server/control.ts';
import { applyPlan, planClusterFile } from './applyClusterFile.ts';
import type { ClusterFile } from './clusterFile.ts';
import { ClusterFileGuard, describeRegistryRestart } from './clusterFileGuard.ts';
import { type ClusterChange, canDeleteMessages, formatChange, type TargetCluster } from './clusterPlan.ts';
import { checkOverride } from './compose/checkOverride.ts';
import { findNonEmptyTopics } from './findNonEmptyTopics.ts';
import type { DeletionPolicy } from './guardStoredCluster.ts';
import type { ClusterAccess } from './internalUser.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';
import { provisionCluster } from './provisionCluster.ts';
import { isSeeded, markSeeded } from './seedMarker.ts';

export interface StartedCluster extends ClusterAccess {
  readonly bootstrapServers: readonly string[];
  readonly registryUrl: string | undefined;
  /** Explains why there is no registry, and how to get one. */
  readonly registryAdvice?: string | undefined;
  /** Explains how to apply the file. By default, it names `eddy apply`. */
  readonly applyAdvice?: string;
  /** Stops the seed files. */
  readonly signal?: AbortSignal;
  /** Receives the differences from the file that a stored cluster or the Compose override has. */
  log(message: string): void;
}

export type SeededCluster = Omit<StartedCluster, 'options'>;

/** Resolves when the file's topics, schemas, ACLs and seed messages are there. */
export async function prepareCluster(
  file: LoadedClusterFile,
  cluster: StartedCluster,
  policy: DeletionPolicy,
): Promise<void> {
  const { options } = cluster;
  const { service, registry } = connectForSeeds(file, cluster);
  const content = { ...file.content, topics: getStartedTopics(file.content, options) };
  try {
    const directory = (content.seed ?? []).length > 0 ? options.storage?.directory : undefined;
    const marker = directory === undefined ? undefined : await readMarker(directory, service);
    const { notes } = await provisionCluster(
      { ...file, content },
      {
        service,
        registry,
        signal: cluster.signal,
        seeds: marker?.isSeeded !== true,
        select: (changes) => selectChanges(changes, cluster, policy),
      },
    );
    for (const note of notes) cluster.log(note);
    const warning = options.containers && (await checkOverride(file));
    if (warning !== undefined) cluster.log(warning);
    // The marker is written last. The brokers have stored every message that they have acknowledged.
    if (marker?.isSeeded === false) await markSeeded(marker.directory, marker.clusterId);
  } finally {
    await service.close();
  }
}

/** Seeds follow the file that lists them. A missing topic of a seed is created as declared. */
export function connectForSeeds(
  file: LoadedClusterFile | undefined,
  { bootstrapServers, security, registryUrl, registryAdvice, applyAdvice }: SeededCluster,
): TargetCluster {
  const projectGuard = new ClusterFileGuard({
    getCluster: () => target,
    readFile: async () => file,
    isProjectCluster: async () => true,
    describeApply: (l10n) =>
      applyAdvice ??
      l10n.t('To apply the file, run "{0}".', `eddy apply --bootstrap-servers ${bootstrapServers[0]}`),
    describeNoRegistry: (_file, l10n) => registryAdvice ?? describeRegistryRestart(l10n),
    async apply(_reason, topic) {
      const entry = file?.content.topics?.[topic];
      if (file === undefined || entry === undefined) return false;
      const plan = await planClusterFile({ ...file, content: { topics: { [topic]: entry } } }, target);
      await applyPlan(
        { ...plan, changes: plan.changes.filter(({ kind }) => kind === 'createTopic') },
        target,
      );
      return true;
    },
  });
  const profile = { id: 'embedded', name: 'embedded', bootstrapServers, security, projectGuard };
  const registry = registryUrl === undefined ? undefined : new RegistryClient({ url: registryUrl });
  const target: TargetCluster = { service: new ClusterClient({ profile }), registry };
  return target;
}

async function selectChanges(
  changes: readonly ClusterChange[],
  cluster: StartedCluster,
  policy: DeletionPolicy,
): Promise<readonly ClusterChange[]> {
  const { storage } = cluster.options;
  const needsCheck = storage !== undefined && changes.some(canDeleteMessages);
  const nonEmptyTopics = needsCheck ? await findNonEmptyTopics(storage.directory) : undefined;
  return changes.filter((change) => {
    const isEmptyTopic = change.kind === 'setTopicConfigs' && nonEmptyTopics?.has(change.topic) === false;
    return reviewChange(isEmptyTopic ? { ...change, canDeleteMessages: false } : change, cluster, policy);
  });
}

/** Reports a change to an existing topic, which only a stored cluster has. Returns whether to apply it. */
function reviewChange(change: ClusterChange, { log }: StartedCluster, policy: DeletionPolicy): boolean {
  if (!canDeleteMessages(change)) {
    if ('topic' in change) log(`applying a change: ${formatChange(change)}`);
    return true;
  }
  if (policy.allowsDeletion) log(`applying a change that can delete messages: ${formatChange(change)}`);
  else policy.onSkipped(formatChange(change));
  return policy.allowsDeletion;
}

/** Returns the file's topics with the values of the explicit options, so that those are not reverted. */
function getStartedTopics(file: ClusterFile, options: ServerOptions): NonNullable<ClusterFile['topics']> {
  const declared = new Map(Object.entries(file.topics ?? {}));
  return Object.fromEntries(
    options.topics.flatMap(({ name, partitions, ...rest }) => {
      const topic = declared.get(name);
      if (topic === undefined) return [];
      return [[name, topic.partitions === undefined ? rest : { ...rest, partitions }]];
    }),
  );
}

async function readMarker(
  directory: string,
  service: ClusterService,
): Promise<{ readonly directory: string; readonly clusterId: string; readonly isSeeded: boolean }> {
  const clusterId = String((await service.metadata()).clusterId);
  return { directory, clusterId, isSeeded: await isSeeded(directory, clusterId) };
}
