/**
 * The Import Cluster from File command. It prompts for the file, a cluster in that file, and the values of
 * undefined placeholders. The file is never modified. Secrets are copied only to the wizard's draft, and are
 * later saved in the secret storage.
 */

import { basename, dirname } from 'node:path';
import * as vscode from 'vscode';
import { errorMessage } from '../../../base/errors.ts';
import { generatedOrIdeFolders, toFolderGlob } from '../../../base/files/skippedFolders.ts';
import type { ClusterDraft } from '../../../services/savedClusters/clusterDraft.ts';
import type { ImportCandidate } from '../../../services/savedClusters/import/configFile.ts';
import { formatImportNote } from '../../../services/savedClusters/import/formatImportNote.ts';
import { importCandidate, locateNote } from '../../../services/savedClusters/import/importCandidate.ts';
import type { FileSearchPaths } from '../../../services/savedClusters/import/locateFiles.ts';
import type { MissingPlaceholder } from '../../../services/savedClusters/import/placeholders.ts';
import { YamlSyntaxError } from '../../../services/savedClusters/import/yamlFile.ts';
import type { SavedCluster } from '../../../services/savedClusters/savedCluster.ts';
import { findOwnFiles } from '../../common/findOwnFiles.ts';
import { input, loadForPrompt, pick } from '../../common/quickInputs.ts';
import { showDialog, showNotice } from '../../common/showNotice.ts';
import { type OpenedConfig, openConfig, statKind, uriWithPath } from './openConfig.ts';
import { showFileMessage } from './showFileMessage.ts';

const configFileGlob =
  '**/{application*.yml,application*.yaml,application*.properties,*client*.properties,*kafka*.properties}';
const excludedFoldersGlob = toFolderGlob(generatedOrIdeFolders);
const maxFiles = 50;

/**
 * Returns a draft with the settings from the file. Returns undefined if the user cancels or the file defines
 * no cluster.
 */
export async function importFromFile(
  defaults: SavedCluster,
  requestedUri: vscode.Uri | undefined,
  log: vscode.LogOutputChannel,
): Promise<ClusterDraft | undefined> {
  const uri = requestedUri ?? (await pickFile());
  if (uri === undefined) return undefined;
  const l10n = vscode.l10n;
  const file = basename(uri.fsPath);
  const roots = (vscode.workspace.workspaceFolders ?? []).map((folder) => folder.uri.fsPath);
  const searchPaths = { directory: dirname(uri.fsPath), roots };
  const config = await loadForPrompt(openOrNotify(uri, file, searchPaths));
  if (config === undefined) return undefined;
  const candidate = await pickCandidate(config.candidates, file);
  if (candidate === undefined) return undefined;
  const imported = await importCandidate(candidate, config.file, {
    searchPaths,
    environment: vscode.workspace.isTrusted ? process.env : undefined,
    getFileKind: (path) => statKind(uriWithPath(uri, path)),
    prompt: promptForPlaceholder,
  });
  if (imported === undefined) return undefined;
  const { connection, secrets } = imported;
  const name = [candidate.profile, candidate.role].filter((part) => part !== undefined).join(' ');
  const notes = [...config.notes, ...imported.notes];
  const messages = notes.map((note) => formatImportNote(note, l10n, locateNote(note, candidate)));
  for (const sentence of messages) log.info(`${file}: ${sentence}`);
  const isFullyImported = notes.every(({ kind }) => kind === 'notConnection');
  if (!isFullyImported && !(await confirmNotes(file, messages))) return undefined;
  if (isFullyImported && messages.length > 0) void showNotice('info', messages.join(' '));
  return { saved: { ...defaults, ...connection, name }, secrets, stored: new Set() };
}

/** Notifies the user and returns undefined if the file is unreadable or defines no cluster. */
async function openOrNotify(
  uri: vscode.Uri,
  file: string,
  searchPaths: FileSearchPaths,
): Promise<OpenedConfig | undefined> {
  try {
    const config = await openConfig(uri, searchPaths);
    if (config.candidates.length > 0) return config;
    const notFoundMessage = vscode.l10n.t(
      'No Kafka cluster found in {0}. The file must contain bootstrap.servers or spring.kafka.bootstrap-servers.',
      file,
    );
    const importMessages = config.notes.map((note) => formatImportNote(note, vscode.l10n, locateNote(note)));
    void showFileMessage('warning', [notFoundMessage, ...importMessages].join(' '), { uri });
  } catch (error) {
    const reason = error instanceof YamlSyntaxError ? error.describe(vscode.l10n) : errorMessage(error);
    // The error can be in a base file or an imported file.
    const location = error instanceof YamlSyntaxError ? error : { file, line: 1 };
    const message = vscode.l10n.t('Cannot read {0}: {1}', location.file, reason);
    if (location.file === file) void showFileMessage('error', message, { uri, line: location.line });
    else void showNotice('error', message);
  }
  return undefined;
}

async function pickFile(): Promise<vscode.Uri | undefined> {
  const files = await loadForPrompt(findOwnFiles(configFileGlob, excludedFoldersGlob, maxFiles));
  if (files === undefined) return undefined;
  if (files.length === 0) return await browse();
  const items = files
    .map((uri) => ({ label: vscode.workspace.asRelativePath(uri), value: uri }))
    .toSorted((a, b) => a.label.localeCompare(b.label));
  const browseItem = { label: `$(folder-opened) ${vscode.l10n.t('Select File…')}`, value: null };
  const title = vscode.l10n.t('Import Cluster');
  const placeholder = vscode.l10n.t('client.properties (Java) or application.yml (Spring)');
  const picked = await pick<vscode.Uri | null>([...items, browseItem], { title, placeholder });
  return picked === null ? await browse() : picked;
}

async function browse(): Promise<vscode.Uri | undefined> {
  const [uri] =
    (await vscode.window.showOpenDialog({
      title: vscode.l10n.t('Import Cluster'),
      openLabel: vscode.l10n.t('Import'),
      ...(vscode.workspace.workspaceFolders?.[0] && { defaultUri: vscode.workspace.workspaceFolders[0].uri }),
      filters: { [vscode.l10n.t('Configuration files')]: ['properties', 'yml', 'yaml', 'config', 'conf'] },
    })) ?? [];
  return uri;
}

async function pickCandidate(
  candidates: readonly ImportCandidate[],
  file: string,
): Promise<ImportCandidate | undefined> {
  if (candidates.length <= 1) return candidates[0];
  const items = candidates.map((candidate) => ({
    label: candidateLabel(candidate),
    description: candidate.settings.get('bootstrap.servers')?.text ?? '',
    value: candidate,
  }));
  const title = vscode.l10n.t('Select a cluster from {0}', file);
  return await pick(items, { title, matchOnDescription: true });
}

function candidateLabel({ profile, role }: ImportCandidate): string {
  const profileLabel =
    profile === undefined ? vscode.l10n.t('No profile') : vscode.l10n.t('Profile {0}', profile);
  return role === undefined ? profileLabel : `${profileLabel} · ${role}`;
}

async function promptForPlaceholder(
  { name, key }: MissingPlaceholder,
  isSecret: boolean,
): Promise<string | undefined> {
  return await input({
    title: vscode.l10n.t('Import Cluster'),
    prompt: vscode.l10n.t('{1} uses {0}, which is not defined in the file or the environment.', name, key),
    placeholder: name,
    password: isSecret,
  });
}

async function confirmNotes(file: string, messages: readonly string[]): Promise<boolean> {
  const continueLabel = vscode.l10n.t('Continue');
  const message = vscode.l10n.t('Check these settings of {0}.', file);
  const detail = messages.join('\n\n');
  return (await showDialog('warning', message, detail, continueLabel)) === continueLabel;
}
