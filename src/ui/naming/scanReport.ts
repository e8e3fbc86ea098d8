/**
 * Records the files that were not fully scanned in one workspace folder, and any scan failure. The log and
 * the status bar show them.
 */

import * as vscode from 'vscode';
import { errorMessage } from '../../base/errors.ts';
import { mayHideNames } from '../../naming/baseline.ts';
import type { FolderScanResult } from '../../workspace/control.ts';

export class ScanReport {
  /** The files whose analysis reached a limit in the last scan. */
  incompleteFiles: readonly vscode.Uri[] = [];
  /** The reason why the last scan failed. */
  failure: string | undefined;
  /** True once a scan has succeeded. */
  hasResult = false;
  /** True if the last scan analyzed every file of the project. */
  isComplete = false;
  readonly folder: vscode.Uri;
  readonly #log: vscode.LogOutputChannel;
  /** A folder is scanned after every change, but each file is logged only once. */
  readonly #loggedFiles = new Set<string>();

  constructor(folder: vscode.Uri, log: vscode.LogOutputChannel) {
    this.folder = folder;
    this.#log = log;
  }

  recordSuccess(skipped: FolderScanResult['skipped']): void {
    this.failure = undefined;
    this.hasResult = true;
    this.isComplete = !skipped.some(mayHideNames);
    this.incompleteFiles = skipped
      .filter(({ reason }) => reason === 'incomplete')
      .map(({ path }) => vscode.Uri.joinPath(this.folder, path));
    for (const { path, reason, detail = '' } of skipped) {
      if (this.#loggedFiles.has(`${reason} ${path}`)) continue;
      this.#loggedFiles.add(`${reason} ${path}`);
      if (reason === 'failed') this.#log.warn(`The linter could not read ${path}: ${detail}`);
      else if (reason === 'incomplete')
        this.#log.warn(`The analysis of ${path} reached a limit. Topic names may be missing.`);
      else if (reason === 'generated' || reason === 'large')
        this.#log.info(`Topic names are not checked in ${path}: ${reason}`);
    }
  }

  recordFailure(error: unknown): void {
    this.failure = errorMessage(error);
    this.isComplete = false;
    this.#log.warn(`The search for topic names in ${this.folder.fsPath} failed: ${this.failure}`);
  }
}
