/** Integrates `.kafka` files with the Test Explorer, and provides the Run File and Debug File commands. */

import * as vscode from 'vscode';
import type { CommandCluster } from '../commands/commandCluster.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { isKafkaFile, parseDocument } from '../common/blocks.ts';
import { showNotice } from '../common/showNotice.ts';
import type { BlockDependencies } from '../kafkaFiles/dependencies.ts';
import type { WorkspaceEnvironments } from '../kafkaFiles/environments.ts';
import { Debugging } from './debugging.ts';
import { TestRuns } from './testRuns.ts';
import { TestTree } from './testTree.ts';

type RunMode = 'run' | 'debug';

interface Testing {
  readonly controller: vscode.TestController;
  readonly profiles: Readonly<Record<RunMode, vscode.TestRunProfile>>;
  start(cluster: CommandCluster, request: vscode.TestRunRequest): Promise<void>;
}

export function registerTesting(
  { subscriptions }: vscode.ExtensionContext,
  { topics }: BlockDependencies,
  environments: WorkspaceEnvironments,
) {
  const { l10n, TestRunProfileKind } = vscode;
  let testing: Testing | undefined;
  const tree = new TestTree(() => getTesting().controller);
  const debugging = new Debugging(() => void runCommand('eddy.kafkaFile.debugFile'));

  /** Creates the controller on first use, because VS Code shows the Testing icon as soon as one exists. */
  function getTesting(): Testing {
    if (testing !== undefined) return testing;
    const controller = vscode.tests.createTestController('eddy', 'Eddy');
    subscriptions.push(controller);
    controller.refreshHandler = () => tree.discover();
    const runs = new TestRuns({ controller, tree, debugging, environments });
    const start = async (cluster: CommandCluster, request: vscode.TestRunRequest): Promise<void> => {
      await runs.start(cluster, request);
      // Publishing may have created topics.
      void topics.refresh(true);
    };
    const runTests = (request: vscode.TestRunRequest) => runCommand('eddy.kafkaFile.runTests', request);
    const run = controller.createRunProfile(l10n.t('Run file'), TestRunProfileKind.Run, runTests, true);
    const debug = controller.createRunProfile(l10n.t('Debug file'), TestRunProfileKind.Debug, runTests, true);
    testing = { controller, start, profiles: { run, debug } };
    return testing;
  }

  /** @param uri The document of the editor whose button was clicked. It may not be the active editor. */
  async function runOpenFile(cluster: CommandCluster, mode: RunMode, uri?: unknown): Promise<void> {
    const document =
      uri instanceof vscode.Uri
        ? await vscode.workspace.openTextDocument(uri)
        : vscode.window.activeTextEditor?.document;
    if (document === undefined || !isKafkaFile(document)) {
      void showNotice('info', l10n.t('Open a .kafka file first.'));
      return;
    }
    const item = tree.show(document.uri, parseDocument(document));
    const { start, profiles } = getTesting();
    await start(cluster, new vscode.TestRunRequest([item], [], profiles[mode], false, false));
  }

  subscriptions.push(tree, debugging);
  void tree.discover();
  return {
    'eddy.kafkaFile.runFile': (cluster, uri) => runOpenFile(cluster, 'run', uri),
    'eddy.kafkaFile.debugFile': (cluster, uri) => runOpenFile(cluster, 'debug', uri),
    'eddy.kafkaFile.runTests': (cluster, request) =>
      request instanceof vscode.TestRunRequest ? getTesting().start(cluster, request) : undefined,
  } satisfies Handlers;
}
