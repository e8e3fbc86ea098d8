/** Warns if a cluster file that the editor has written will turn off the running schema registry. */
import * as vscode from 'vscode';
import { type ClusterFile, clusterFilePath } from '../../services/project/clusterFile.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { showNotice } from '../common/showNotice.ts';
import { findClusterFileFolder } from './projectFolders.ts';

export function warnOfRegistryLoss(
  { embedded, connection, project }: LocalCluster,
  folder: vscode.WorkspaceFolder,
  content: ClusterFile,
): void {
  const isRegistryRunning = embedded !== undefined && connection?.registry !== undefined;
  const isFileUsed = findClusterFileFolder()?.index === folder.index;
  if (!isRegistryRunning || !isFileUsed || project.startsRegistry(content)) return;
  const message = vscode.l10n.t(
    'The schema registry will be off after a start with {0}. To keep it, set "schemaRegistry": true in that file.',
    clusterFilePath,
  );
  void showNotice('warning', message);
}
