/**
 * The Delete Stored Data command. It permanently deletes the embedded cluster's data for this workspace while
 * the cluster is stopped.
 */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as vscode from 'vscode';
import { lockFileName } from '../../base/lockHolder.ts';
import { listMemoryFiles } from '../../base/memoryFilePaths.ts';
import { rm } from '../../base/retryingFs.ts';
import { listCandidateDirectories } from '../../clusters/embedded/dataPaths.ts';
import { showNotice } from '../common/showNotice.ts';
import type { WindowClusters } from './windowClusters.ts';

export async function deleteStoredData(clusters: WindowClusters): Promise<void> {
  const { storagePaths, status } = clusters.local;
  if (status.kind === 'running' || status.kind === 'starting') {
    const runningMessage = vscode.l10n.t('Stop the cluster before you delete its stored data.');
    void showNotice('warning', runningMessage);
    return;
  }
  const { dataDirectory, memoryFile } = storagePaths;
  if (![dataDirectory, ...listMemoryFiles(memoryFile)].some((path) => existsSync(path))) {
    const noDataMessage = vscode.l10n.t('There is no stored data for this workspace.');
    void showNotice('info', noDataMessage);
    return;
  }
  // All windows without an open folder share one data directory.
  if (existsSync(join(dataDirectory, lockFileName))) {
    const lockedMessage = vscode.l10n.t('A cluster is using the stored data, possibly in another window.');
    const deleteAnywayLabel = vscode.l10n.t('Delete Anyway…');
    if ((await vscode.window.showWarningMessage(lockedMessage, deleteAnywayLabel)) !== deleteAnywayLabel)
      return;
  }
  const question = vscode.l10n.t('Delete all stored cluster data?');
  const detail = vscode.l10n.t(
    'All topics, messages, consumer groups, and offsets of this workspace are deleted permanently.',
  );
  const action = vscode.l10n.t('Delete');
  if ((await vscode.window.showWarningMessage(question, { modal: true, detail }, action)) !== action) return;
  for (const directory of [dataDirectory, dirname(memoryFile)])
    for (const path of listCandidateDirectories(directory)) await rm(path, { recursive: true, force: true });
  // The stored data may have caused the last failure. `stop` resets the `failed` status and discards the
  // stored options of the last run.
  if (status.kind === 'failed' || status.kind === 'stopped') await clusters.local.stop();
}
