/** Compares a cluster file with the running embedded cluster. It changes nothing. */
import * as vscode from 'vscode';
import { listSettingChanges, type PendingChanges } from '../../services/clusters/embedded/pendingChanges.ts';
import type { RestartReason } from '../../services/clusters/embedded/startPlan.ts';
import { type ClusterPlan, canDeleteMessages, localizeChange } from '../../services/project/clusterPlan.ts';
import type { LoadedClusterFile } from '../../services/project/loadClusterFile.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';

export interface FileComparison extends PendingChanges {
  readonly plan: ClusterPlan;
  readonly restart: RestartReason | undefined;
}

/**
 * Returns undefined unless the cluster runs in this window.
 * @param file undefined if the workspace has no cluster file
 */
export async function compareClusterFile(
  { connection, embedded, project }: LocalCluster,
  file: LoadedClusterFile | undefined,
): Promise<FileComparison | undefined> {
  if (connection === undefined || embedded === undefined) return undefined;
  const restart = project.findRestartReason(file);
  const applied = project.file?.content ?? {};
  let plan: ClusterPlan = { changes: [], notes: [] };
  // A cluster with another number of brokers starts empty, and gets the whole file.
  if (file !== undefined && restart !== 'brokers') {
    const { planForRunningCluster } = await import(
      '../../services/clusters/embedded/planForRunningCluster.ts'
    );
    const target = { service: connection.service, registry: connection.registry, l10n: vscode.l10n };
    plan = await planForRunningCluster(file, target, applied, embedded.nodes.length);
  }
  const changes = [
    ...listSettingChanges(applied, file?.content ?? {}, restart, vscode.l10n),
    ...plan.changes.map((change) => ({
      text: localizeChange(change, vscode.l10n),
      canDeleteMessages: canDeleteMessages(change),
    })),
  ];
  // The restart can add the registry or the authorizer whose absence the notes report.
  return { changes, notes: restart === undefined ? plan.notes : [], plan, restart };
}
