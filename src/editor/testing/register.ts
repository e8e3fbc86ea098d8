/** Integrates `.kafka` files with the Test Explorer, and provides the Run File and Debug File commands. */

import * as vscode from 'vscode';
import type { Handlers } from '../commands/register.ts';
import { isKafkaFile, parseDocument } from '../common/blocks.ts';
import { showNotice } from '../common/showNotice.ts';
import type { KafkaFileDependencies } from '../kafkaFiles/dependencies.ts';
import type { WorkspaceEnvironments } from '../kafkaFiles/environments.ts';
import { Debugging } from './debugging.ts';
import { TestRuns } from './testRuns.ts';
import { TestTree } from './testTree.ts';

type RunMode = 'run' | 'debug';

interface Testing {
  readonly controller: vscode.TestController;
  readonly profiles: Readonly<Record<RunMode, vscode.TestRunProfile>>;
  start(request: vscode.TestRunRequest): Promise<void>;
}

export function registerTesting(
  { subscriptions }: vscode.ExtensionContext,
  { clusters, topics }: KafkaFileDependencies,
  environments: WorkspaceEnvironments,
) {
  const { l10n, TestRunProfileKind } = vscode;
  let testing: Testing | undefined;
  const tree = new TestTree(() => getTesting().controller);
  const debugging = new Debugging(() => void runOpenFile('debug'));

  /** Creates the controller on first use, because VS Code shows the Testing icon as soon as one exists. */
  function getTesting(): Testing {
    if (testing !== undefined) return testing;
    const controller = vscode.tests.createTestController('eddy', 'Eddy');
    subscriptions.push(controller);
    controller.refreshHandler = () => tree.discover();
    const runs = new TestRuns({ controller, tree, debugging, clusters, environments });
    const start = async (request: vscode.TestRunRequest): Promise<void> => {
      await runs.start(request);
      // Publishing may have created topics.
      void topics.refresh(true);
    };
    const run = controller.createRunProfile(l10n.t('Run file'), TestRunProfileKind.Run, start, true);
    const debug = controller.createRunProfile(l10n.t('Debug file'), TestRunProfileKind.Debug, start, true);
    testing = { controller, start, profiles: { run, debug } };
    return testing;
  }

  /** @param uri The document of the editor whose button was clicked. It may not be the active editor. */
  async function runOpenFile(mode: RunMode, uri?: unknown): Promise<void> {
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
    await start(new vscode.TestRunRequest([item], [], profiles[mode], false, false));
  }

  subscriptions.push(tree, debugging);
  void tree.discover();
  return {
    'eddy.kafkaFile.runFile': (uri) => runOpenFile('run', uri),
    'eddy.kafkaFile.debugFile': (uri) => runOpenFile('debug', uri),
  } satisfies Handlers;
}
