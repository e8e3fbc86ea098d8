/** Compares a cluster file with the embedded cluster or an attached Eddy cluster. It changes nothing. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterFile } from '../../project/clusterFile.ts';
import {
  type ClusterPlan,
  canDeleteMessages,
  localizeChange,
  type TargetCluster,
} from '../../project/clusterPlan.ts';
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { describeBrokerChange, listSettingChanges, type PendingChanges } from './pendingChanges.ts';
import type { RestartReason } from './startPlan.ts';

/** The part of the window's local cluster that a comparison reads. */
export interface ComparedCluster {
  readonly connection: TargetCluster | undefined;
  /** Undefined unless the cluster runs in this window. */
  readonly embedded: { readonly nodes: readonly unknown[] } | undefined;
  /** Undefined unless an Eddy cluster runs in this window or is attached. */
  readonly control?: { readonly nodes: readonly unknown[] } | undefined;
  readonly project: {
    /** The cluster file as it was last applied. */
    readonly file: LoadedClusterFile | undefined;
    findRestartReason(file: LoadedClusterFile | undefined): RestartReason | undefined;
    /** Returns the number of brokers that the file and the current settings select. */
    countBrokers(file: LoadedClusterFile | undefined): number | undefined;
    startsRegistry(content: ClusterFile): boolean;
  };
}

export interface FileComparison extends PendingChanges {
  readonly plan: ClusterPlan;
  readonly restart: RestartReason | undefined;
}

/**
 * Returns undefined without an Eddy cluster. An attached cluster keeps its settings, as with `eddy apply`.
 * @param file undefined if the workspace has no cluster file
 */
export async function compareClusterFile(
  { connection, embedded, control = embedded, project }: ComparedCluster,
  file: LoadedClusterFile | undefined,
  l10n: Localizer,
): Promise<FileComparison | undefined> {
  if (connection === undefined || control === undefined) return undefined;
  const restart = embedded && project.findRestartReason(file);
  const applied = embedded && (project.file?.content ?? {});
  let plan: ClusterPlan = { changes: [], notes: [] };
  let creations: readonly string[] = [];
  if (file !== undefined && restart === 'brokers') {
    // A cluster with another number of brokers starts empty, and its start applies the whole file.
    const { listCreations } = await import('./listCreations.ts');
    creations = listCreations(file.content, project.startsRegistry(file.content), l10n);
  } else if (file !== undefined) {
    const { planClusterFile } = await import('../../project/applyClusterFile.ts');
    const target = { service: connection.service, registry: connection.registry, l10n };
    plan = await planClusterFile(file, target, applied);
  }
  const changes = [
    ...(restart === 'brokers'
      ? [describeBrokerChange(control.nodes.length, project.countBrokers(file), l10n)]
      : []),
    ...(applied === undefined ? [] : listSettingChanges(applied, file?.content ?? {}, restart, l10n)),
    ...creations.map((text) => ({ text, canDeleteMessages: false })),
    ...plan.changes.map((change) => ({
      text: localizeChange(change, l10n),
      canDeleteMessages: canDeleteMessages(change),
    })),
  ];
  const lacksRegistry = embedded === undefined && connection.registry === undefined;
  const skippedSubjectCount = lacksRegistry ? Object.keys(file?.content.schemas ?? {}).length : 0;
  // The restart can add the registry or the authorizer whose absence the notes report.
  return { changes, notes: restart === undefined ? plan.notes : [], skippedSubjectCount, plan, restart };
}
