/** Offers to add the topics that the code uses to an imported cluster file. */
import * as vscode from 'vscode';
import { describeScanGap } from '../../analysis/workspace/model/scanGap.ts';
import { errorMessage } from '../../base/errors.ts';
import type { CodeTopics } from '../../services/project/compose/findCodeTopics.ts';
import type { ComposeImport } from '../../services/project/compose/importCompose.ts';
import { listExplicitSettings, readClusterSettings } from '../clusters/settings.ts';
import { withProgress } from '../common/progress.ts';
import { pickMany } from '../common/quickInputs.ts';
import { showNotice } from '../common/showNotice.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';

/** Returns the selected topics. There are none if the user cancels the scan or the selection. */
export async function pickCodeTopics(
  names: WorkspaceNames,
  folder: vscode.WorkspaceFolder,
  { content, scriptWarning }: ComposeImport,
): Promise<CodeTopics> {
  await scanFolder(names, folder);
  const { references, declaredTopics, connectStorageTopics, unanalyzedPaths } = names.index.model;
  const isInFolder = ({ root }: { readonly root: string }) => root === folder.uri.fsPath;
  const code = {
    references: references.filter(isInFolder),
    declaredTopics: declaredTopics.filter(isInFolder),
    connectStorageTopics,
  };
  const { findCodeTopics, describeUnreadValues, configChecks } = await import(
    '../../services/threads/projectBundle.ts'
  );
  const { topics, notes, defaultPartitions } = findCodeTopics(code, content, configChecks.topic, vscode.l10n);
  const sentences = notes.concat(
    describeUnreadValues(folder.uri.fsPath, code.references, topics, vscode.l10n) ?? [],
    describeScanGap(unanalyzedPaths, vscode.l10n) ?? [],
  );
  if (sentences.length > 0) void showNotice('info', sentences.join(' '));
  if (topics.size === 0) return topics;
  if (scriptWarning !== undefined) void showNotice('warning', scriptWarning);
  const partitions = listExplicitSettings().has('defaultPartitions')
    ? readClusterSettings().defaultPartitions
    : defaultPartitions;
  const items = [...topics].map(([label, topic]) => ({
    label,
    value: [label, topic] as const,
    description: vscode.l10n.t('Partitions: {0}', topic.partitions ?? partitions),
    isSelected: scriptWarning === undefined,
  }));
  const selected = await pickMany(items, {
    title: vscode.l10n.t('Add the topics that your code uses?'),
    placeholder: vscode.l10n.t('Select topics to create, or press Escape for none'),
  });
  return new Map(selected);
}

/** The import continues after a failure. */
function scanFolder(names: WorkspaceNames, folder: vscode.WorkspaceFolder): Promise<void> {
  return withProgress(vscode.l10n.t('Searching the code for topics'), async (signal) => {
    try {
      await names.scan(folder, { signal, progress: () => {} });
    } catch (error) {
      if (signal.aborted) return;
      void showNotice(
        'warning',
        vscode.l10n.t('The code could not be searched for topics: {0}', errorMessage(error)),
      );
    }
  });
}
