/** Offers to apply another port of the schema registry. Restart Cluster would do it too, but empties a cluster in memory. */
import * as vscode from 'vscode';
import type { Clusters } from './clusters.ts';
import { clusterSection } from './settings.ts';

/** Nothing restarts by itself: applications are connected. Several changes are one question. */
export function watchRegistryPort(clusters: Clusters): vscode.Disposable {
  let isAsking = false;
  return vscode.workspace.onDidChangeConfiguration(async (change) => {
    if (!change.affectsConfiguration(`${clusterSection}.schemaRegistry.port`)) return;
    if (isAsking || clusters.local.status.kind !== 'running') return;
    isAsking = true;
    const restart = vscode.l10n.t('Restart');
    const message = vscode.l10n.t(
      'The schema registry port takes effect when the Kafka cluster restarts. Its topics and messages are kept.',
    );
    const answer = await vscode.window.showInformationMessage(message, restart);
    isAsking = false;
    if (answer === restart) await clusters.local.restartWithData();
  });
}
