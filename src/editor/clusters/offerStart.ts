/** The dialog of a command that needs the local cluster while it is stopped. */
import * as vscode from 'vscode';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';
import type { LocalCluster } from './localCluster.ts';

/** Starts the cluster without selecting it. Returns false if the user declines. */
export async function offerStart(local: LocalCluster): Promise<boolean> {
  const start = vscode.l10n.t('Start Cluster');
  const message = vscode.l10n.t('The embedded cluster is not running.');
  // A notification could hide, and the command would continue much later.
  if ((await vsCodeDialogs.confirm({ severity: 'info', message, actions: [start] })) !== start) return false;
  await local.start();
  return true;
}
