/**
 * The Import Cluster from File command. It prompts for the file, a cluster in that file, and the values of
 * undefined placeholders. The file is never modified. Secrets are copied only to the wizard's draft, and are
 * later saved in the secret storage.
 */

import { basename, dirname } from 'node:path';
import * as vscode from 'vscode';
import { errorMessage } from '../../../base/errors.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { generatedOrIdeFolders, toFolderGlob } from '../../../base/skippedFolders.ts';
import type { ClusterDraft } from '../../../services/savedClusters/clusterDraft.ts';
import {
  type ImportedCluster,
  type ImportNote,
  importCluster,
  isConnectionKey,
} from '../../../services/savedClusters/import/clientProperties.ts';
import type { ImportCandidate } from '../../../services/savedClusters/import/configFile.ts';
import { readProviderValues } from '../../../services/savedClusters/import/configProviders.ts';
import { formatImportNote } from '../../../services/savedClusters/import/formatImportNote.ts';
import {
  importRegistry,
  isRegistryKey,
  withRegistry,
} from '../../../services/savedClusters/import/importRegistry.ts';
import { type FileSearchPaths, locateFiles } from '../../../services/savedClusters/import/locateFiles.ts';
import { findEncodingOddity } from '../../../services/savedClusters/import/oddValues.ts';
import {
  lookUpPlaceholder,
  resolvePlaceholders,
} from '../../../services/savedClusters/import/placeholders.ts';
import type { ClientSettings, ConfigFile } from '../../../services/savedClusters/import/settings.ts';
import { hasSpringKafkaSettings } from '../../../services/savedClusters/import/springConfig.ts';
import { YamlSyntaxError } from '../../../services/savedClusters/import/yamlFile.ts';
import type { SavedCluster } from '../../../services/savedClusters/savedCluster.ts';
import { showInputBox, showQuickPick } from '../../common/prompts.ts';
import { showNotice } from '../../common/showNotice.ts';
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
  const config = await openOrNotify(uri, file, searchPaths);
  if (config === undefined) return undefined;
  const candidate = await pickCandidate(config.candidates, file);
  if (candidate === undefined) return undefined;
  const settings = await fillPlaceholders(candidate, searchPaths, l10n);
  if (settings === undefined) return undefined;
  const name = [candidate.profile, candidate.role].filter((part) => part !== undefined).join(' ');
  const getFileKind = (path: string) => statKind(uriWithPath(uri, path));
  const cluster = await locateFiles(importCluster(settings), searchPaths, getFileKind);
  const imported = withRegistry(
    cluster,
    await locateFiles(importRegistry(settings, cluster), searchPaths, getFileKind),
  );
  const { connection, secrets } = imported;
  const notes = [...config.notes, ...imported.notes, ...encodingNotes(imported, config.file, settings)];
  const messages = notes.map((note) => formatImportNote(note, l10n, noteLocation(note, candidate)));
  for (const sentence of messages) log.info(`${file}: ${sentence}`);
  const isFullyImported = notes.every(({ kind }) => kind === 'notConnection');
  if (isFullyImported) for (const sentence of messages) void showNotice('info', sentence);
  else if (!(await confirmNotes(file, messages))) return undefined;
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
    const importMessages = config.notes.map((note) =>
      formatImportNote(note, vscode.l10n, noteLocation(note)),
    );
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

/** Returns the file and line that a note refers to, if they are known. */
function noteLocation(note: ImportNote, candidate?: ImportCandidate): string | undefined {
  if ('where' in note) return note.where;
  const settings = [...(candidate?.settings.values() ?? [])];
  if (note.kind === 'missingFile') return settings.find(({ text }) => text === note.file)?.where;
  if (note.kind === 'authorities') return settings.find(({ text }) => text === note.text)?.where;
  return 'key' in note ? candidate?.settings.get(note.key)?.where : undefined;
}

function encodingNotes(
  { connection, secrets }: ImportedCluster,
  file: ConfigFile,
  settings: ClientSettings,
): readonly ImportNote[] {
  const { username } = connection;
  const { password } = secrets;
  return Object.entries({ username, password }).flatMap(([field, value]): ImportNote[] => {
    const key = settings.has('sasl.jaas.config') ? 'sasl.jaas.config' : `sasl.${field}`;
    const issue = typeof value === 'string' ? findEncodingOddity(file, value) : undefined;
    return issue === undefined ? [] : [{ kind: 'odd', field, oddity: issue, key }];
  });
}

async function pickFile(): Promise<vscode.Uri | undefined> {
  const files = await vscode.workspace.findFiles(configFileGlob, excludedFoldersGlob, maxFiles);
  if (files.length === 0) return await browse();
  const items = files
    .map((uri) => ({ label: vscode.workspace.asRelativePath(uri), uri }))
    .toSorted((a, b) => a.label.localeCompare(b.label));
  const browseItem = { label: `$(folder-opened) ${vscode.l10n.t('Select File…')}`, uri: undefined };
  const title = vscode.l10n.t('Import Cluster');
  const placeHolder = vscode.l10n.t('client.properties (Java) or application.yml (Spring)');
  const picked = await showQuickPick([...items, browseItem], { title, placeHolder });
  return picked === undefined ? undefined : (picked.uri ?? (await browse()));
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
    candidate,
  }));
  const title = vscode.l10n.t('Select a cluster from {0}', file);
  return (await showQuickPick(items, { title, matchOnDescription: true }))?.candidate;
}

function candidateLabel({ profile, role }: ImportCandidate): string {
  const profileLabel =
    profile === undefined ? vscode.l10n.t('No profile') : vscode.l10n.t('Profile {0}', profile);
  return role === undefined ? profileLabel : `${profileLabel} · ${role}`;
}

/** Input is masked for placeholders whose name or setting matches this pattern. */
const secretSettingPattern = /password|secret|jaas|\.key$|\.pem$|token|user\.info/i;

async function fillPlaceholders(
  { settings, file }: ImportCandidate,
  searchPaths: FileSearchPaths,
  l10n: Localizer,
): Promise<ClientSettings | undefined> {
  // An untrusted file could send environment variables or other files to an attacker's server.
  const { isTrusted } = vscode.workspace;
  const environment = isTrusted ? process.env : {};
  const enteredValues = new Map(
    isTrusted ? await readProviderValues(settings, searchPaths, environment) : [],
  );
  for (;;) {
    const resolveName = (name: string) =>
      lookUpPlaceholder(name, { typed: enteredValues, environment, file });
    const resolved = resolvePlaceholders(
      settings,
      resolveName,
      hasSpringKafkaSettings([file]) ? 'spring' : 'kafka',
    );
    const missingPlaceholder = resolved.missing.find(({ key }) => isConnectionKey(key) || isRegistryKey(key));
    if (missingPlaceholder === undefined) return resolved.settings;
    const value = await showInputBox({
      title: l10n.t('Import Cluster'),
      prompt: l10n.t(
        '{1} uses {0}, which is not defined in the file or the environment.',
        missingPlaceholder.name,
        missingPlaceholder.key,
      ),
      placeHolder: missingPlaceholder.name,
      password:
        secretSettingPattern.test(missingPlaceholder.key) ||
        secretSettingPattern.test(missingPlaceholder.name),
    });
    if (value === undefined) return undefined;
    enteredValues.set(missingPlaceholder.name, value);
  }
}

async function confirmNotes(file: string, messages: readonly string[]): Promise<boolean> {
  const continueLabel = vscode.l10n.t('Continue');
  const message = vscode.l10n.t('Check these settings of {0}.', file);
  const detail = messages.join('\n\n');
  return (
    (await vscode.window.showWarningMessage(message, { modal: true, detail }, continueLabel)) ===
    continueLabel
  );
}
