/** Start, stop and remove the example from anywhere: the welcome view, the panel, the Command Palette. */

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

/** Opens the view in which lag moves. */
async function start(example: Example, clusters: Clusters): Promise<void> {
  await clusters.local.start();
  if (clusters.embedded === undefined) {
    // Why a cluster did not start has been said.
    if (clusters.current === undefined) return;
    const message = vscode.l10n.t('The example runs only in the embedded cluster of this window.');
    void vscode.window.showInformationMessage(message);
    return;
  }
  const open = (target?: ExampleView | null) => runCommand('eddy.panel.open', { ...target, view: 'groups' });
  // The page loads while the topic is made.
  void open();
  await open(await example.start());
}

async function remove(example: Example): Promise<void> {
  const message = (await example.remove())
    ? vscode.l10n.t('The example was removed: its topic, its group and its traffic.')
    : vscode.l10n.t('There is no example to remove.');
  vscode.window.setStatusBarMessage(message, 5_000);
}
