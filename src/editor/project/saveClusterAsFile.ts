/** The Save Cluster as Project File command. It writes the topics and schemas of the selected cluster. */

import { join } from 'node:path';
import * as vscode from 'vscode';
import { formatLimitedList } from '../../base/text/formatLimitedList.ts';
import { prefixClusterName } from '../../client/clusterName.ts';
import type { ClusterProfile } from '../../client/model.ts';
import type { ComparedEntry } from '../../services/project/baseline.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import type { ClusterDescription, DescribedCluster } from '../../services/project/describeAsClusterFile.ts';
import { addSaved } from '../../services/project/mergeDescription.ts';
import type { LocalCluster } from '../clusters/localCluster.ts';
import { escapeLinksAndIcons } from '../common/escapeLinksAndIcons.ts';
import { withViewProgress } from '../common/progress.ts';
import { pick, pickMany } from '../common/quickInputs.ts';
import { showDialog, showNotice } from '../common/showNotice.ts';
import {
  findClusterFileFolder,
  requireProjectFolders,
  saveOpenFile,
  showClusterFile,
} from './projectFolders.ts';
import { findOtherProfile, recordBaseline } from './recordBaseline.ts';
import { warnOfRegistryLoss } from './warnOfRegistryLoss.ts';

const maxListedOmissions = 2;

/** @param local uses the file, even if the saved cluster is another one */
export async function saveClusterAsFile(cluster: DescribedCluster, local: LocalCluster): Promise<void> {
  const folder = findClusterFileFolder() ?? (await pickFolder());
  if (folder === undefined) return;
  const project = await import('../../services/threads/projectBundle.ts');
  const { profile } = cluster.service;
  const root = folder.uri.fsPath;
  const path = join(root, clusterFilePath);
  await saveOpenFile(path);
  const toFiles = (saved: ClusterDescription) =>
    new Map([
      ...saved.files,
      [clusterFilePath, project.formatClusterFile(saved.content, formatNotes(saved))],
    ]);
  const running = await withViewProgress(() => project.describeAsClusterFile(cluster));
  const existing = project.findExistingFiles(root, toFiles(running));
  const choice =
    existing.length === 0 ? 'replace' : await promptForExistingFiles(profile, existing, formatNotes(running));
  if (choice === undefined) return;
  const description = choice === 'merge' ? await promptAndMerge(cluster, local, path) : running;
  if (description === undefined) return;
  project.writeProjectFiles(root, toFiles(description), vscode.l10n);
  if (findOtherProfile(local, cluster) === undefined) {
    const content = addSaved(local.project.file?.content ?? {}, running.content, description.content);
    await local.project.markApplied({ path, root, content });
  }
  await withViewProgress(() =>
    recordBaseline(local, cluster, { path, root, content: description.content }, 'save'),
  );
  await showClusterFile(folder);
  const { topics = {}, schemas = {} } = description.content;
  const counts = vscode.l10n.t(
    'Saved {0} (topics: {1}, schemas: {2}). Messages, broker configs, users, and ACLs were not copied.',
    clusterFilePath,
    Object.keys(topics).length,
    Object.keys(schemas).length,
  );
  const summary = prefixClusterName(counts, profile);
  if (description.notes.length === 0) void showNotice('info', summary);
  else void showNotice('warning', `${summary} ${describeDifferences(description)}`);
  warnOfRegistryLoss(local, folder, description.content);
}

/** Returns undefined if the user cancels. */
async function promptAndMerge(
  cluster: DescribedCluster,
  local: LocalCluster,
  path: string,
): Promise<ClusterDescription | undefined> {
  const project = await import('../../services/threads/projectBundle.ts');
  const loadFile = async () => {
    await saveOpenFile(path);
    return await project.loadCheckedFile(path, vscode.l10n);
  };
  const baseline = local.project.getBaseline(findOtherProfile(local, cluster));
  const entries = await withViewProgress(async () =>
    project.compareEntries(cluster, await loadFile(), baseline),
  );
  const removals = entries.filter(project.isRemoval);
  const describe = (entry: ComparedEntry) => escapeLinksAndIcons(project.describeEntry(entry, vscode.l10n));
  const selected =
    removals.length === 0 ? [] : await pickRemovals(removals, describe, cluster.service.profile);
  if (selected === undefined) return undefined;
  // The user can edit the file while the list is open.
  const file = await loadFile();
  return await withViewProgress(() =>
    project.mergeCluster(cluster, file, { baseline, selected }, vscode.l10n),
  );
}

function pickRemovals(
  removals: readonly ComparedEntry[],
  describe: (entry: ComparedEntry) => string,
  profile: ClusterProfile,
): Promise<readonly ComparedEntry[] | undefined> {
  const items = removals
    .toSorted((a, b) => Number(a.file === undefined) - Number(b.file === undefined))
    .map((entry) => ({ label: describe(entry), detail: describeEffect(entry), value: entry }));
  return pickMany(items, {
    title: prefixClusterName(vscode.l10n.t('Merge into {0}', clusterFilePath), profile),
    placeholder: vscode.l10n.t('Select the changes to the file. The cluster does not change.'),
  });
}

function describeEffect({ file, cluster }: ComparedEntry): string {
  if (file === undefined) return vscode.l10n.t('No longer in the file. Select to add it again.');
  if (cluster === undefined)
    return vscode.l10n.t('No longer in the cluster. Select to remove it from the file.');
  return vscode.l10n.t(
    'Only {0} in the cluster. Select to reduce the number in the file from {1}.',
    cluster,
    file,
  );
}

function formatNotes({ notes }: ClusterDescription): readonly string[] {
  // Several versions of a subject can cause the same note.
  return [...new Set(notes.map(({ text }) => text(vscode.l10n)))];
}

function describeDifferences({ notes }: ClusterDescription): string {
  const subjects = [...new Set(notes.flatMap(({ subject }) => subject ?? []))];
  const conflicts = [...new Set(notes.flatMap(({ conflict }) => conflict ?? []))];
  if (conflicts.length > 0)
    return vscode.l10n.t(
      'The file keeps values that differ from the cluster, in {0}. The comments at its top explain how.',
      formatLimitedList([...new Set([...conflicts, ...subjects])], vscode.l10n),
    );
  if (subjects.length === 0)
    return vscode.l10n.t('The file differs from the cluster. The comments at its top explain how.');
  return vscode.l10n.t(
    'These subjects differ from the cluster: {0}. The comments at the top of the file explain how.',
    formatLimitedList(subjects, vscode.l10n),
  );
}

async function pickFolder(): Promise<vscode.WorkspaceFolder | undefined> {
  const folders = requireProjectFolders();
  if (folders.length === 1) return folders[0];
  const items = folders.map((folder) => ({ label: folder.name, value: folder }));
  const placeholder = vscode.l10n.t('Select the folder for the cluster file');
  return await pick(items, { placeholder });
}

async function promptForExistingFiles(
  profile: ClusterProfile,
  paths: readonly string[],
  omissions: readonly string[],
): Promise<'merge' | 'replace' | undefined> {
  const [merge, replace] = [vscode.l10n.t('Merge'), vscode.l10n.t('Replace')];
  const canMerge = paths.includes(clusterFilePath);
  const listed = formatLimitedList(paths.toSorted(), vscode.l10n);
  const lines = [vscode.l10n.t('These files already exist: {0}', listed)];
  // The notes of the schemas are last, and a replacement loses most through them.
  lines.push(...omissions.slice(-maxListedOmissions));
  if (canMerge)
    lines.push(
      vscode.l10n.t(
        'Merge adds the topics and schemas to the cluster file, and keeps its other settings. Replace discards those settings. Both remove its comments.',
      ),
    );
  const choice = await showDialog(
    'warning',
    prefixClusterName(vscode.l10n.t('Overwrite the project files?'), profile),
    lines.join('\n\n'),
    ...(canMerge ? [merge, replace] : [replace]),
  );
  if (choice === undefined) return undefined;
  return choice === merge ? 'merge' : 'replace';
}
