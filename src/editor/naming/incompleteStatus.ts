/**
 * Shows a status bar item if the scan for topic names failed, or if the analysis of a file reached a limit.
 * Otherwise, the item is hidden.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import type { Handlers } from '../commands/register.ts';
import { runCommand } from '../commands/runCommand.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { pick } from '../common/quickInputs.ts';
import { setStatusText, showNotice } from '../common/showNotice.ts';
import { toFileUri } from './workspaceFiles.ts';
import type { WorkspaceNames } from './workspaceNames.ts';

const command = 'eddy.naming.showIncomplete';

export class IncompleteStatus implements vscode.Disposable {
  readonly #names: WorkspaceNames;
  readonly #item = vscode.window.createStatusBarItem(
    'eddy.naming.incomplete',
    vscode.StatusBarAlignment.Left,
  );
  readonly #disposables = new DisposableStore();

  readonly commands = { [command]: () => this.#showDetails() } satisfies Handlers;

  constructor(names: WorkspaceNames) {
    this.#names = names;
    this.#item.name = vscode.l10n.t('Topic names');
    this.#item.command = command;
    this.#disposables.addAll(
      this.#item,
      names.onDidChange(() => this.#update()),
    );
  }

  dispose(): void {
    this.#disposables.dispose();
  }

  #getScanProblems(): { readonly files: readonly vscode.Uri[]; readonly failure: string | undefined } {
    const { folders } = this.#names.index;
    return {
      files: folders.flatMap(({ root, lastScan }) =>
        (lastScan?.skipped ?? [])
          .filter(({ reason }) => reason === 'incomplete')
          .map(({ path }) => toFileUri({ root, path })),
      ),
      failure: folders.find(({ failure }) => failure)?.failure?.reason,
    };
  }

  #update(): void {
    const { files, failure } = this.#getScanProblems();
    if (failure === undefined && files.length === 0) {
      this.#item.hide();
      return;
    }
    setStatusText(this.#item, `$(warning) ${vscode.l10n.t('Topic names incomplete')}`);
    this.#item.tooltip = failure === undefined ? limitReachedText(files.length) : searchFailedText(failure);
    this.#item.show();
  }

  async #showDetails(): Promise<void> {
    const { files, failure } = this.#getScanProblems();
    if (failure !== undefined) {
      const retry = vscode.l10n.t('Try Again');
      if ((await showNotice('warning', searchFailedText(failure), retry)) === retry)
        await runCommand('eddy.naming.checkWorkspace');
      return;
    }
    const items = files.map((uri) => ({ label: vscode.workspace.asRelativePath(uri), value: uri }));
    const picked = await pick(items, {
      title: vscode.l10n.t('Files that were not fully analyzed'),
      placeholder: vscode.l10n.t('Topic names in these files may be missing. Select a file to open it.'),
      returnsToEditor: true,
    });
    if (picked !== undefined) await showTextDocument(picked);
  }
}

function limitReachedText(fileCount: number): string {
  return fileCount === 1
    ? vscode.l10n.t('The analysis of 1 file reached a limit, so some topic names may be missing.')
    : vscode.l10n.t(
        'The analysis of {0} files reached a limit, so some topic names may be missing.',
        fileCount,
      );
}

function searchFailedText(reason: string): string {
  return vscode.l10n.t(
    'The search for topic names failed: {0}. To skip large or generated folders, list them in a .ignore file.',
    reason,
  );
}
