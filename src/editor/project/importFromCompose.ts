/** The Import from Docker Compose command, which is the editor's form of `eddy init`. */

import { relative } from 'node:path';
import * as vscode from 'vscode';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import { listOverrides } from '../../services/clusters/embedded/listOverrides.ts';
import type { ClusterFile } from '../../services/project/clusterFile.ts';
import type { ImportReport } from '../../services/project/compose/describeImport.ts';
import { defaultPort, getRegistryPort } from '../../services/project/mergeServerOptions.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { readSettingSources } from '../clusters/settings.ts';
import { runCommand } from '../commands/runCommand.ts';
import { confirmDeletion } from '../common/confirmDeletion.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { withViewProgress } from '../common/progress.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { copyWithStatus, showNotice } from '../common/showNotice.ts';
import type { WorkspaceNames } from '../naming/workspaceNames.ts';
import { pickCodeTopics } from './pickCodeTopics.ts';
import {
  findClusterFileFolder,
  listProjectFolders,
  requireProjectFolders,
  showClusterFile,
} from './projectFolders.ts';
import { warnOfRegistryLoss } from './warnOfRegistryLoss.ts';

interface ComposeFile {
  readonly folder: vscode.WorkspaceFolder;
  /** Relative to the folder. */
  readonly path: string;
}

/** Returns the workspace's Compose files that have a Kafka broker. */
export async function listComposeFiles(): Promise<readonly ComposeFile[]> {
  const { findComposeFiles } = await import('../../services/threads/projectBundle.ts');
  const files: ComposeFile[] = [];
  for (const folder of listProjectFolders())
    files.push(...(await findComposeFiles(folder.uri.fsPath)).map((path) => ({ folder, path })));
  return files;
}

/** @param resource the file that was clicked in the Explorer */
export async function importFromCompose(
  names: WorkspaceNames,
  local: LocalCluster,
  resource: unknown,
): Promise<void> {
  requireProjectFolders();
  const source = toComposeFile(resource) ?? (await pickComposeFile());
  if (source === undefined) return;
  const project = await import('../../services/threads/projectBundle.ts');
  const root = source.folder.uri.fsPath;
  const imported = await project.importCompose(root, [source.path], project.configRules, vscode.l10n);
  const existing = project.findExistingFiles(root, project.formatProjectFiles(imported));
  if (existing.length > 0 && !(await confirmReplace(existing))) return;
  const result = project.addTopics(imported, await pickCodeTopics(names, source.folder, imported));
  project.writeProjectFiles(root, project.formatProjectFiles(result, vscode.l10n), vscode.l10n);
  await showClusterFile(source.folder);
  const report = project.describeImport(root, result, vscode.l10n);
  const warnings = describeOverrides(result.content).concat(report.warnings, imported.unservedWarning ?? []);
  void notifyImported({ ...report, warnings });
  warnOfRegistryLoss(local, source.folder, result.content);
  await startCluster(local, source.folder);
}

/** The services of the project also rely on the default ports, which the imported file omits. */
function describeOverrides(content: ClusterFile): string[] {
  const port = getRegistryPort(content);
  const expected = { port: defaultPort, ...content, schemaRegistry: port !== undefined && { port } };
  return listOverrides(expected, readSettingSources(), vscode.l10n).map(({ explanation }) => explanation);
}

function toComposeFile(resource: unknown): ComposeFile | undefined {
  if (typeof resource !== 'object' || resource === null || !('fsPath' in resource)) return undefined;
  const uri = resource as vscode.Uri;
  const folder = vscode.workspace.getWorkspaceFolder(uri);
  return folder && { folder, path: relative(folder.uri.fsPath, uri.fsPath) };
}

async function pickComposeFile(): Promise<ComposeFile | undefined> {
  const files = await loadForPrompt(withViewProgress(listComposeFiles));
  if (files === undefined) return undefined;
  if (files.length === 0) await notifyNoComposeFile();
  if (files.length <= 1) return files[0];
  const isMultiRoot = listProjectFolders().length > 1;
  const items = files.map((file) => ({
    label: file.path,
    description: isMultiRoot ? file.folder.name : '',
    value: file,
  }));
  const options = {
    title: vscode.l10n.t('Import from Docker Compose'),
    placeholder: vscode.l10n.t('Select a Compose file'),
  };
  return await pick(items, options);
}

async function notifyNoComposeFile(): Promise<void> {
  const { describeComposeSearch } = await import('../../services/threads/projectBundle.ts');
  const notes = listProjectFolders().flatMap(({ uri }) => describeComposeSearch(uri.fsPath, vscode.l10n));
  const text = vscode.l10n.t(
    'Found no Compose file with Kafka. To import a file in a deeper folder, use its context menu in the Explorer.',
  );
  void showNotice('info', [text, ...new Set(notes)].join(' '));
}

function confirmReplace(paths: readonly string[]): Promise<boolean> {
  return confirmDeletion(
    vscode.l10n.t('Replace the files of the existing project cluster?'),
    vscode.l10n.t('Your changes to these files will be lost: {0}', formatLimitedList(paths, vscode.l10n)),
    vscode.l10n.t('Replace'),
  );
}

/** The notification has only the first warning. An editor shows all, because a dialog does not scroll. */
async function notifyImported(report: ImportReport): Promise<void> {
  const { summary, lossWarning, instructions, command, warnings } = report;
  const sentences = [summary, lossWarning, ...instructions].filter((sentence) => sentence !== undefined);
  const title = vscode.l10n.t('Warnings from the import ({0}):', warnings.length);
  const [copy, showAll] = [vscode.l10n.t('Copy Command'), vscode.l10n.t('Show All')];
  const actions = command === undefined ? [] : [copy];
  const [warning] = warnings;
  if (warning !== undefined) sentences.push(title, warning);
  const nextSteps = command === undefined ? [] : [vscode.l10n.t('Start your services with: {0}', command)];
  const severity = (warning ?? lossWarning) === undefined ? 'info' : 'warning';
  const buttons = warnings.length > 1 ? [showAll, ...actions] : actions;
  const choice = await showNotice(severity, [...sentences, ...nextSteps].join(' '), ...buttons);
  if (choice === showAll) {
    const content = [title, ...warnings, ...nextSteps].join('\n\n');
    await showTextDocument(await vscode.workspace.openTextDocument({ language: 'plaintext', content }));
  }
  if (choice === copy && command !== undefined) await copyWithStatus(command);
}

async function startCluster(local: LocalCluster, folder: vscode.WorkspaceFolder): Promise<void> {
  const usedFolder = findClusterFileFolder() ?? folder;
  if (usedFolder.index !== folder.index) {
    const message = vscode.l10n.t(
      'This window uses the cluster file of "{0}". To run the imported cluster, open "{1}" in its own window.',
      usedFolder.name,
      folder.name,
    );
    return void showNotice('warning', message);
  }
  if (local.control !== undefined) void offerApply();
  // A cluster that already has data shows the imported file as pending changes.
  await runCommand('eddy.cluster.start');
}

/** A button closes its notification, so this one is separate from the one with the Compose command. */
async function offerApply(): Promise<void> {
  const message = vscode.l10n.t(
    'The running cluster keeps its address and topics until you apply the imported file. Apply it before you start your services.',
  );
  const apply = vscode.l10n.t('Apply Cluster File…');
  if ((await showNotice('warning', message, apply)) === apply) await runCommand('eddy.project.apply');
}
