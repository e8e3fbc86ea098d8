/** Start, stop and remove the example from anywhere: the welcome view, the panel, the Command Palette. */
import * as vscode from 'vscode';
import { toKafkaError } from '../../client/errors.ts';
import type { Example } from '../../dashboard/example/example.ts';
import type { ExampleView } from '../../dashboard/example/exampleProtocol.ts';
import type { Clusters } from '../clusters/clusters.ts';

const viewId = 'eddy.explorer';

export function registerExampleCommands(example: Example, clusters: Clusters): vscode.Disposable {
  const commands: Readonly<Record<string, () => Promise<void> | void>> = {
    'eddy.example.start': () => start(example, clusters),
    'eddy.example.stop': () => example.stop(),
    'eddy.example.remove': () => remove(example),
  };
  return vscode.Disposable.from(
    ...Object.entries(commands).map(([name, run]) =>
      vscode.commands.registerCommand(name, () =>
        vscode.window.withProgress({ location: { viewId } }, async () => {
          await Promise.resolve(run()).catch(showFailure);
        }),
      ),
    ),
  );
}

/** Opens the view in which lag moves. */
async function start(example: Example, clusters: Clusters): Promise<void> {
  await clusters.local.start();
  if (clusters.own === undefined) {
    // Why a cluster did not start has been said.
    if (clusters.current === undefined) return;
    const why = vscode.l10n.t('The example runs only in the embedded cluster of this window.');
    void vscode.window.showInformationMessage(why);
    return;
  }
  const open = (target?: ExampleView | null) =>
    vscode.commands.executeCommand('eddy.panel.open', { ...target, view: 'groups' });
  // The page loads while the topic is made.
  void open();
  await open(await example.start());
}

async function remove(example: Example): Promise<void> {
  const said = (await example.remove())
    ? vscode.l10n.t('The example was removed: its topic, its group and its traffic.')
    : vscode.l10n.t('There is no example to remove.');
  vscode.window.setStatusBarMessage(said, 5_000);
}

function showFailure(error: unknown): void {
  const { name, message } = toKafkaError(error);
  void vscode.window.showErrorMessage(`${name}: ${message}`);
}
