/**
 * What of its stored data a cluster could not use when it started. A person who has pressed Start hears of it
 * in one message, with the way back where there is one; the output channel has every line.
 */
import * as vscode from 'vscode';
import type { StorageLoss } from '../../server/control.ts';

export class StorageWarnings {
  readonly #log: vscode.LogOutputChannel;
  readonly #restore: () => Promise<void>;
  #lines: string[] = [];
  #hasStrayLogs = false;

  /** @param restore starts the cluster again with what was put aside */
  constructor(log: vscode.LogOutputChannel, restore: () => Promise<void>) {
    this.#log = log;
    this.#restore = restore;
  }

  /** One line of the cluster, whatever it is about. */
  log(line: string, loss: StorageLoss | undefined): void {
    if (loss === undefined) {
      this.#log.info(line);
      return;
    }
    this.#log.warn(line);
    this.#lines.push(line);
    this.#hasStrayLogs ||= loss === 'aside';
  }

  /** The cluster serves: says what there is to say, once. */
  async notify(): Promise<void> {
    const lines = this.#lines;
    const hasStrayLogs = this.#hasStrayLogs;
    this.#lines = [];
    this.#hasStrayLogs = false;
    if (lines.length === 0) return;
    const restore = vscode.l10n.t('Restore');
    const showLog = vscode.l10n.t('Show Log');
    const message = vscode.l10n.t('The cluster could not use all of its stored data: {0}', lines.join('; '));
    const actions = hasStrayLogs ? [restore, showLog] : [showLog];
    const choice = await vscode.window.showWarningMessage(message, ...actions);
    if (choice === restore) await this.#restore();
    else if (choice === showLog) this.#log.show(true);
  }
}
