/**
 * Collects warnings about stored data that the cluster could not load at startup. They are shown in one
 * notification, with a Restore button if the data can be recovered. Every line also goes to the output
 * channel.
 */
import * as vscode from 'vscode';
import type { StorageLoss } from '../../cluster/server/control.ts';
import { showNotice } from '../common/showNotice.ts';

export class StorageWarnings {
  readonly #log: vscode.LogOutputChannel;
  readonly #restore: () => Promise<void>;
  #lines: string[] = [];
  #hasStrayLogs = false;

  /**
   * @param restore Restarts the cluster and restores the stray logs. These are partition directories that
   * were moved aside because the metadata did not list them.
   */
  constructor(log: vscode.LogOutputChannel, restore: () => Promise<void>) {
    this.#log = log;
    this.#restore = restore;
  }

  /** Writes a log line from the cluster to the output channel, and collects it if it reports lost data. */
  log(line: string, loss: StorageLoss | undefined): void {
    if (loss === undefined) {
      this.#log.info(line);
      return;
    }
    this.#log.warn(line);
    this.#lines.push(line);
    this.#hasStrayLogs ||= loss === 'movedAside';
  }

  /** Shows the collected warnings and clears them. Called once the cluster is running. */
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
    const choice = await showNotice('warning', message, ...actions);
    if (choice === restore) await this.#restore();
    else if (choice === showLog) this.#log.show(true);
  }
}
