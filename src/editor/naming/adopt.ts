/**
 * The Adopt Naming Convention command. It writes `.eddy/naming.json` with the convention, and offers to
 * rename the names that violate it. It exempts the remaining ones, as `eddy lint --write-baseline` does.
 */
import * as vscode from 'vscode';
import { type BaselineUpdate, mayHideNames, updateBaseline } from '../../formats/naming/baseline.ts';
import { getVerdict } from '../../formats/naming/check.ts';
import { getIntendedName } from '../../formats/naming/misspellings.ts';
import { addToIgnoreList, readTeamConfig, teamConfigPath } from '../../formats/naming/teamConfig.ts';
import { showTextDocument } from '../common/openEditor.ts';
import { loadForPrompt, pick } from '../common/quickInputs.ts';
import { showNotice, showStatus } from '../common/showNotice.ts';
import { offerRenameAll } from './offerRenameAll.ts';
import { pickConvention } from './pickConvention.ts';
import type { RenameSources } from './runRename.ts';
import { scanWithProgress } from './scanWithProgress.ts';
import { namingSection, readConvention } from './settings.ts';
import { findConfigRoot } from './teamConfigFile.ts';
import type { NameSources } from './topicOccurrences.ts';
import { relativePath } from './workspaceFiles.ts';
import { readWorkspaceText, writeWorkspaceText } from './workspaceText.ts';

/** The maximum number of added or removed names in a notification. */
const maxListedNames = 5;

/**
 * @param resource A file in the workspace folder to use. If it is omitted, the user is prompted for a folder.
 * The quick fix for new names only passes it, so no rename is offered then.
 */
export async function adoptConvention(sources: RenameSources, resource: unknown): Promise<void> {
  const { names, conventions } = sources;
  const folder =
    resource instanceof vscode.Uri ? vscode.workspace.getWorkspaceFolder(resource) : await pickFolder();
  if (folder === undefined || !(await loadForPrompt(scanWithProgress(names, folder)))) return;
  const configRoot = findConfigRoot(folder);
  const file = vscode.Uri.joinPath(configRoot, teamConfigPath);
  const listOccurrences = () =>
    names.filesIn(folder).flatMap(({ uri, names: located }) =>
      located.map((occurrence) => ({
        ...occurrence,
        path: relativePath(folder, uri),
        ...names.check(uri, occurrence),
      })),
    );
  const contextOf = (name: string) => ({
    service: conventions.service(folder.uri),
    origin: conventions.getOrigin(name),
  });
  const existingText = await readWorkspaceText(file);
  const text =
    existingText ?? (await pickConvention(listOccurrences(), readConvention(folder.uri), contextOf));
  if (text === undefined) return;
  const parsed = readTeamConfig(text, readConvention(folder.uri));
  if ('problems' in parsed) return await showInvalidConfig(file);
  const offersRename = !(resource instanceof vscode.Uri);
  if (offersRename && !(await offerRenameAll(sources, folder, parsed.config))) return;
  const { baseline, convention } = parsed.config;
  // The rename may have changed the file.
  const currentText = (await readWorkspaceText(file)) ?? text;
  const occurrences = listOccurrences();
  // The baseline would hide the finding of a typo.
  const typos = new Set(
    occurrences
      .filter(({ mention, findings }) => !mention && getIntendedName(findings) !== undefined)
      .map(({ name }) => name),
  );
  const accepted = occurrences.filter(({ name }) => !typos.has(name));
  const update = updateBaseline(currentText, baseline, {
    names: accepted.map(({ name, verdict }) => {
      // The verdicts of the scan are for the settings, and a new file may have another convention.
      const isCurrent = existingText !== undefined || verdict === 'collision';
      return { name, verdict: isCurrent ? verdict : getVerdict(name, convention, contextOf(name)) };
    }),
    // The scan of a subfolder cannot show that an entry of the root's baseline is unused.
    isComplete:
      configRoot === folder.uri &&
      names.index.folders.some(
        ({ root, failure, lastScan }) =>
          root === folder.uri.fsPath &&
          failure === undefined &&
          lastScan?.skipped.some(mayHideNames) === false,
      ),
  });
  await writeWorkspaceText(file, update.text);
  await conventions.refresh();
  await showTextDocument(file);
  showStatus(baseline.size === 0 ? describeAdoption(update) : describeUpdate(update));
  if (typos.size === 0) return;
  const warning = vscode.l10n.t(
    'Probable typos were not added to the baseline: {0}. Correct or ignore them in the Problems panel.',
    summarizeNames([...typos]),
  );
  void showNotice('warning', warning);
}

async function showInvalidConfig(file: vscode.Uri): Promise<void> {
  await showTextDocument(file);
  void showNotice(
    'warning',
    vscode.l10n.t('Cannot read {0}. Fix the errors shown in the Problems panel first.', teamConfigPath),
  );
}

function describeAdoption({ added }: BaselineUpdate): string {
  if (added.length === 0)
    return vscode.l10n.t('Naming convention adopted. Commit {0} to share it with your team.', teamConfigPath);
  return vscode.l10n.t(
    'Naming convention adopted for new names (existing names excluded: {0}).',
    added.length,
  );
}

function describeUpdate({ added, removed }: BaselineUpdate): string {
  return vscode.l10n.t(
    'Baseline updated. Added: {0}. Removed as unused: {1}.',
    summarizeNames(added),
    summarizeNames(removed),
  );
}

/** Returns the number of names, and the first few of them. */
function summarizeNames(names: readonly string[]): string {
  if (names.length === 0) return '0';
  const ellipsis = names.length > maxListedNames ? ', …' : '';
  return `${names.length} (${names.slice(0, maxListedNames).join(', ')}${ellipsis})`;
}

/** Adds a name to the ignore list in `.eddy/naming.json`, or in the settings if there is no such file. */
export async function ignoreName(
  { conventions }: NameSources,
  name: unknown,
  resource: unknown,
): Promise<void> {
  if (typeof name !== 'string') return;
  const uri = resource instanceof vscode.Uri ? resource : undefined;
  const folder =
    uri === undefined ? vscode.workspace.workspaceFolders?.[0] : vscode.workspace.getWorkspaceFolder(uri);
  const file = folder && vscode.Uri.joinPath(findConfigRoot(folder), teamConfigPath);
  const text = file && (await readWorkspaceText(file));
  if (file !== undefined && text !== undefined) {
    if ('problems' in readTeamConfig(text, readConvention(folder?.uri))) return await showInvalidConfig(file);
    await writeWorkspaceText(file, addToIgnoreList(text, name));
    await conventions.refresh();
    return;
  }
  const ignored = readConvention(uri).ignore;
  if (ignored.includes(name)) return;
  const section = vscode.workspace.getConfiguration(namingSection, uri);
  await section.update('ignore', [...ignored, name], configurationTarget(section, folder));
}

/** A folder's own ignore list overrides the workspace's list, so update it if it exists. */
function configurationTarget(
  section: vscode.WorkspaceConfiguration,
  folder: vscode.WorkspaceFolder | undefined,
): vscode.ConfigurationTarget {
  if (folder === undefined) return vscode.ConfigurationTarget.Global;
  return section.inspect('ignore')?.workspaceFolderValue === undefined
    ? vscode.ConfigurationTarget.Workspace
    : vscode.ConfigurationTarget.WorkspaceFolder;
}

async function pickFolder(): Promise<vscode.WorkspaceFolder | undefined> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  if (folders.length === 0) {
    void showNotice('info', vscode.l10n.t('Open a folder first. The naming convention is saved in it.'));
  }
  if (folders.length <= 1) return folders[0];
  const items = folders.map((value) => ({ label: value.name, description: value.uri.fsPath, value }));
  return await pick(items, { placeholder: vscode.l10n.t('Select the folder for the naming convention') });
}
