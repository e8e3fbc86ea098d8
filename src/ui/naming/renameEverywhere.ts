/**
 * The Rename Topic in Workspace command. It prompts for the new name and previews all changes before they are
 * applied.
 */
import * as vscode from 'vscode';
import { findPlaceholder } from '../../naming/validity.ts';
import { showInputBox } from '../common/inputBox.ts';
import { showNotice } from '../common/showNotice.ts';
import { scanWithProgress } from './scanWithProgress.ts';
import { findingText } from './settings.ts';
import { type NameSources, occurrencesInSourceFile, type TopicOccurrence } from './topicOccurrences.ts';
import { openWithDetectedEncoding } from './workspaceText.ts';

/**
 * Without a valid `name` argument, uses the name at the cursor or prompts for one. Any extension can call the
 * command.
 */
export async function renameEverywhere(
  sources: NameSources,
  name: unknown,
  suggestion: unknown,
): Promise<void> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  for (const folder of folders) {
    if (!(await scanWithProgress(sources.names, folder))) return;
  }
  const occurrences = folders.flatMap((folder) =>
    sources.names.filesIn(folder).flatMap(({ uri }) => occurrencesInSourceFile(uri, sources)),
  );
  const oldName = typeof name === 'string' ? name : await pickTopicName(occurrences);
  if (oldName === undefined) return;
  const matches = occurrences.filter((occurrence) => occurrence.name === oldName);
  const replaceableOccurrences = matches.filter(({ isVerbatim }) => isVerbatim);
  if (replaceableOccurrences.length === 0) {
    void showNotice(
      'info',
      vscode.l10n.t('No references to topic {0} can be renamed in this workspace.', oldName),
    );
    return;
  }
  const newName = await promptForNewName(
    sources,
    oldName,
    typeof suggestion === 'string' ? suggestion : oldName,
  );
  if (newName === undefined) return;
  const affectedUris = new Set(replaceableOccurrences.map(({ uri }) => uri.toString()));
  for (const { uri, encoding } of folders.flatMap((folder) => sources.names.filesIn(folder))) {
    if (encoding !== undefined && affectedUris.has(uri.toString())) await openWithDetectedEncoding(uri);
  }
  // Refactor Preview does not preselect changes that need confirmation. If the user only clicked Apply,
  // nothing would change.
  void showNotice('info', vscode.l10n.t('Select the changes in Refactor Preview, then select Apply.'));
  await vscode.workspace.applyEdit(createRenameEdit(replaceableOccurrences, oldName, newName), {
    isRefactoring: true,
  });
  const skippedCount = matches.length - replaceableOccurrences.length;
  if (skippedCount > 0) {
    void showNotice(
      'warning',
      vscode.l10n.t(
        'References not changed: {0}. The code builds the name {1} from several parts.',
        skippedCount,
        oldName,
      ),
    );
  }
}

async function pickTopicName(occurrences: readonly TopicOccurrence[]): Promise<string | undefined> {
  const editor = vscode.window.activeTextEditor;
  const atCursor = occurrences.find(
    ({ uri, range }) =>
      uri.toString() === editor?.document.uri.toString() && range.contains(editor.selection.active),
  );
  if (atCursor !== undefined) return atCursor.name;
  const names = [...new Set(occurrences.map(({ name }) => name))].sort();
  if (names.length === 0) {
    void showNotice('info', vscode.l10n.t('No topic names were found in this workspace.'));
    return undefined;
  }
  return vscode.window.showQuickPick(names, {
    placeHolder: vscode.l10n.t('Select the topic name to change'),
  });
}

async function promptForNewName(
  sources: NameSources,
  oldName: string,
  suggestion: string,
): Promise<string | undefined> {
  const { start, end } = findPlaceholder(suggestion) ?? { start: 0, end: suggestion.length };
  return showInputBox({
    title: vscode.l10n.t('Rename {0} everywhere', oldName),
    prompt: vscode.l10n.t(
      'This changes the name in your files only. The topic in Kafka is not renamed, and its messages are not moved.',
    ),
    value: suggestion,
    valueSelection: [start, end],
    validateInput: (value) => {
      const [finding] = sources.conventions.check(value.trim(), []);
      if (finding === undefined) return undefined;
      const severity =
        finding.level === 'illegal'
          ? vscode.InputBoxValidationSeverity.Error
          : vscode.InputBoxValidationSeverity.Warning;
      return { message: findingText(finding), severity };
    },
  });
}

/** Every change needs confirmation, which makes VS Code show the Refactor Preview. */
function createRenameEdit(
  occurrences: readonly TopicOccurrence[],
  oldName: string,
  newName: string,
): vscode.WorkspaceEdit {
  const edit = new vscode.WorkspaceEdit();
  const metadata: vscode.WorkspaceEditEntryMetadata = {
    needsConfirmation: true,
    label: vscode.l10n.t('Rename topic {0}', oldName),
    description: newName,
  };
  for (const { uri, range } of occurrences) edit.replace(uri, range, newName.trim(), metadata);
  return edit;
}
