/** Checks the editor's publishing against the workspace's cluster file, and offers Apply. */
import * as vscode from 'vscode';
import {
  findEddyControl,
  hasLoopbackAddress,
  isProjectCluster,
} from '../../services/clusters/isProjectCluster.ts';
import { ClusterFileGuard, describeRegistryRestart } from '../../services/project/clusterFileGuard.ts';
import type { CommandId } from '../../views/commands/table.ts';
import type { ClusterConnection } from '../commands/clusterConnection.ts';
import { showTextDocument } from '../common/openEditor.ts';
import type { ClusterProject } from './clusterProject.ts';
import { readEditedDeclarations } from './projectFile.ts';

/** @param project undefined for a saved cluster, which Apply does not change */
export function createEditorGuard(
  getCluster: () => ClusterConnection,
  project?: ClusterProject,
): ClusterFileGuard {
  /** The key and the value are checked at the same time, and share one prompt. */
  let applying: Promise<unknown> | undefined;
  const isEmbedded = (): boolean => getCluster().service.profile.id === 'embedded';
  return new ClusterFileGuard({
    getCluster,
    readFile: async () =>
      project || hasLoopbackAddress(getCluster().service) ? await readEditedDeclarations() : undefined,
    async isProjectCluster(file) {
      const { service } = getCluster();
      if (project === undefined) return await isProjectCluster(service, file);
      // The window attaches only to a cluster that has its port or its data.
      return isEmbedded() || (await findEddyControl(service)) !== undefined;
    },
    describeApply: () =>
      vscode.l10n.t(
        'To apply the file, run "{0}".',
        project ? vscode.l10n.t('Apply Cluster File…') : 'eddy apply',
      ),
    describeNoRegistry: ({ content }) =>
      isEmbedded() ? project?.describeNoRegistry(content) : describeRegistryRestart(vscode.l10n),
    async apply(reason) {
      if (project === undefined) return false;
      applying ??= Promise.resolve(
        vscode.commands.executeCommand('eddy.project.apply' satisfies CommandId, reason),
      );
      return (await applying.finally(() => (applying = undefined))) === true;
    },
    revealProblem({ path }, { line }) {
      const selection = new vscode.Range(line - 1, 0, line - 1, 0);
      void showTextDocument(vscode.Uri.file(path), { selection, preserveFocus: true });
    },
  });
}
