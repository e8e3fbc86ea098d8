/**
 * Shows a language status item if the active file is not fully checked for topic names. It explains why
 * expected warnings are missing.
 */

import * as vscode from 'vscode';
import { DisposableStore } from '../../base/async/disposable.ts';
import type { WorkspaceNames } from './workspaceNames.ts';

export class UncheckedStatus implements vscode.Disposable {
  readonly #names: WorkspaceNames;
  readonly #disposables = new DisposableStore();
  #item: vscode.LanguageStatusItem | undefined;

  constructor(names: WorkspaceNames) {
    this.#names = names;
    this.#disposables.addAll(
      names.onDidChange(() => this.#update()),
      vscode.window.onDidChangeActiveTextEditor(() => this.#update()),
    );
    this.#update();
  }

  dispose(): void {
    this.#disposables.dispose();
    this.#item?.dispose();
  }

  #update(): void {
    const uri = vscode.window.activeTextEditor?.document.uri;
    const reason = uri === undefined ? undefined : this.#names.getSkipReason(uri);
    this.#item?.dispose();
    this.#item = undefined;
    if (reason === undefined) return;
    this.#item = vscode.languages.createLanguageStatusItem('eddy.naming.unchecked', '*');
    this.#item.name = vscode.l10n.t('Topic names');
    if (reason === 'incomplete') {
      this.#item.text = vscode.l10n.t('Topic names in this file may be missing');
      this.#item.detail = vscode.l10n.t('Its analysis reached a limit.');
      return;
    }
    this.#item.text = vscode.l10n.t('Topic names are not checked in this file');
    this.#item.detail =
      reason === 'large'
        ? vscode.l10n.t('It is too large.')
        : vscode.l10n.t('It is minified, bundled or compiled. Check its sources instead.');
  }
}
