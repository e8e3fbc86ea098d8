/** Registers the diagnostics, quick fixes and commands of the topic name linter. */

import * as vscode from 'vscode';
import { describeScanGap } from '../../analysis/workspace/model/scanGap.ts';
import type { Handlers } from '../commands/register.ts';
import { showNotice } from '../common/showNotice.ts';
import { adoptConvention, ignoreName } from './adopt.ts';
import { TopicAudits } from './auditTopics.ts';
import { NamingDiagnostics } from './diagnostics.ts';
import { pickIgnoreOption } from './ignoreOptions.ts';
import { IncompleteStatus } from './incompleteStatus.ts';
import { NamingQuickFixes } from './quickFixes.ts';
import { renameEverywhere } from './renameEverywhere.ts';
import { reportUnhandledTypes } from './reportUnhandledTypes.ts';
import type { RenameSources } from './runRename.ts';
import { scanWithProgress } from './scanWithProgress.ts';
import { UncheckedStatus } from './uncheckedStatus.ts';
import type { WorkspaceNames } from './workspaceNames.ts';

export function registerNaming(context: vscode.ExtensionContext, sources: Omit<RenameSources, 'cluster'>) {
  const incompleteStatus = new IncompleteStatus(sources.names);
  const audits = new TopicAudits(sources.conventions);
  context.subscriptions.push(
    new NamingDiagnostics(sources),
    reportUnhandledTypes(sources.names.index),
    new UncheckedStatus(sources.names),
    incompleteStatus,
    audits,
    sources.names.onDidChange(() => sources.conventions.setWorkspaceNames(listNames(sources.names))),
    vscode.languages.registerCodeActionsProvider({ pattern: '**' }, new NamingQuickFixes(sources), {
      providedCodeActionKinds: [vscode.CodeActionKind.QuickFix],
    }),
  );
  return {
    ...incompleteStatus.commands,
    ...audits.commands,
    'eddy.naming.ignore': (name, resource) => ignoreName(sources, name, resource),
    'eddy.naming.pickIgnoreOption': (name, resource) => pickIgnoreOption(sources, name, resource),
    'eddy.naming.renameEverywhere': (cluster, name, suggestion, isAccepted) =>
      renameEverywhere({ ...sources, cluster }, name, suggestion, isAccepted === true),
    'eddy.topic.renameInCode': (cluster, { topic }) =>
      renameEverywhere({ ...sources, cluster }, topic, undefined, false),
    'eddy.naming.adopt': (cluster, resource) => adoptConvention({ ...sources, cluster }, resource),
    'eddy.naming.checkWorkspace': () => checkWorkspace(sources.names),
  } satisfies Handlers;
}

function listNames(names: WorkspaceNames): readonly string[] {
  const files = (vscode.workspace.workspaceFolders ?? []).flatMap((folder) => names.filesIn(folder));
  return files.flatMap((file) => file.names.map(({ name }) => name));
}

/** Scans all workspace folders and opens the Problems panel. */
async function checkWorkspace(names: WorkspaceNames): Promise<void> {
  for (const folder of vscode.workspace.workspaceFolders ?? []) {
    if (!(await scanWithProgress(names, folder))) return;
  }
  const gap = describeScanGap(names.index.model.unanalyzedPaths, vscode.l10n);
  if (gap !== undefined) void showNotice('info', gap);
  // Use the focus command, because the toggle command would hide the panel if it already has the focus.
  await vscode.commands.executeCommand('workbench.panel.markers.view.focus');
}
