/**
 * The commands that start, stop and remove the example. The welcome view, the dashboard and the Command
 * Palette use them.
 */

import * as vscode from 'vscode';
import type { Example } from '../../views/dashboard/example/example.ts';
import { removeExample, startExample } from '../../views/dashboard/example/exampleActions.ts';
import { nameLocalCluster } from '../clusters/nameLocalCluster.ts';
import type { WindowClusters } from '../clusters/windowClusters.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { withViewProgress } from '../common/progress.ts';
import { showNotice } from '../common/showNotice.ts';
import { vsCodeDialogs } from '../common/vsCodeDialogs.ts';

export function exampleCommands(example: Example, clusters: WindowClusters) {
  return {
    'eddy.example.start': () => withViewProgress(() => start(example, clusters)),
    'eddy.example.stop': () => withViewProgress(async () => example.stop()),
    'eddy.example.remove': () => withViewProgress(() => remove(example, clusters)),
  } satisfies Handlers;
}

async function start(example: Example, clusters: WindowClusters): Promise<void> {
  await clusters.selectAndStartLocal();
  clusters.local.continueAfterConflict(() => runCommand('eddy.example.start'));
  // If the cluster failed to start, the user has already seen the error.
  if (clusters.embedded === undefined && clusters.current === undefined) return;
  await startExample(vsCodeDialogs, clusters.embedded && example, (target) =>
    runCommand('eddy.panel.open', { ...target, view: 'groups' }),
  );
}

async function remove(example: Example, { local }: WindowClusters): Promise<void> {
  const [severity, text] = await removeExample(example, vscode.l10n);
  void showNotice(severity, nameLocalCluster(text, local));
}
