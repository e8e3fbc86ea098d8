/** Reports that the code has no match, together with the files that the scan did not cover. */
import * as vscode from 'vscode';
import { describeScanGap } from '../../analysis/workspace/model/scanGap.ts';
import { showNotice } from '../common/showNotice.ts';
import type { WorkspaceNames } from './workspaceNames.ts';

export function showNotFound({ index }: WorkspaceNames, text: string): void {
  const sentences = [text, vscode.l10n.t('Ignored files and dependencies are not searched.')];
  const gap = describeScanGap(index.model.unanalyzedPaths, vscode.l10n);
  if (gap !== undefined) sentences.push(gap);
  void showNotice('info', sentences.join(' '));
}
