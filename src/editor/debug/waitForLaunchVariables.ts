/** Delays a debug launch while the cluster starts, because its addresses are not known until then. */
import * as vscode from 'vscode';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { findProjectFile, loadProjectFile } from '../clusters/projectFile.ts';
import { withProgress } from '../common/progress.ts';
import { showNotice } from '../common/showNotice.ts';

/**
 * Returns false if the user cancels. There is no timeout, because the start may be waiting for a prompt.
 * @throws if the cluster file is invalid
 */
export async function waitForLaunchVariables(
  local: LocalCluster,
  { request, name }: vscode.DebugConfiguration,
  log: vscode.LogOutputChannel,
  token: vscode.CancellationToken | undefined,
): Promise<boolean> {
  const { pendingStart, connection } = local;
  if (request !== 'launch' || pendingStart === undefined || connection !== undefined) return true;
  if (!(await enablesVariables(local, log))) return true;
  const hasEnded = await withProgress(
    vscode.l10n.t('Waiting for the Kafka cluster to start'),
    (signal) =>
      new Promise<boolean>((resolve, reject) => {
        signal.addEventListener('abort', () => resolve(false));
        token?.onCancellationRequested(() => resolve(false));
        pendingStart.then(() => resolve(true), reject);
      }),
  );
  if (hasEnded && local.connection === undefined) {
    const message = vscode.l10n.t(
      '"{0}" starts without the Kafka variables, because the cluster did not start. Start the cluster, then launch again.',
      name,
    );
    void showNotice('warning', message);
  }
  return hasEnded;
}

async function enablesVariables(local: LocalCluster, log: vscode.LogOutputChannel): Promise<boolean> {
  if (local.project.file?.content.terminalVariables === true) return true;
  // The start may not have read the file yet.
  const path = findProjectFile(log);
  return path !== undefined && (await loadProjectFile(path)).content.terminalVariables === true;
}
