/**
 * The commands that start, stop and remove the example. The welcome view, the dashboard and the Command
 * Palette use them.
 */

import * as vscode from 'vscode';
import type { Example } from '../../dashboard/example/example.ts';
import type { ExampleView } from '../../dashboard/example/exampleProtocol.ts';
import type { Clusters } from '../clusters/clusters.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { withViewProgress } from '../common/progress.ts';

export function exampleCommands(example: Example, clusters: Clusters) {
  return {
    'eddy.example.start': () => withViewProgress(() => start(example, clusters)),
    'eddy.example.stop': () => withViewProgress(async () => example.stop()),
    'eddy.example.remove': () => withViewProgress(() => remove(example)),
  } satisfies Handlers;
}

/** Starts the example and opens the Groups view, where the user can watch the lag change. */
async function start(example: Example, clusters: Clusters): Promise<void> {
  await clusters.local.start();
  if (clusters.embedded === undefined) {
    // If the cluster failed to start, the user has already seen the error.
    if (clusters.current === undefined) return;
    const message = vscode.l10n.t('The example runs only in the embedded cluster of this window.');
    void vscode.window.showInformationMessage(message);
    return;
  }
  const open = (target?: ExampleView | null) => runCommand('eddy.panel.open', { ...target, view: 'groups' });
  // Load the page while the topic is being created.
  void open();
  await open(await example.start());
}

async function remove(example: Example): Promise<void> {
  const message = (await example.remove())
    ? vscode.l10n.t('The example was removed: its topic, its group and its traffic.')
    : vscode.l10n.t('There is no example to remove.');
  vscode.window.setStatusBarMessage(message, 5_000);
}
