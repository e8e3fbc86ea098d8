/** Renames every use of a topic in the workspace, as one edit. */
import * as vscode from 'vscode';
import { getIntendedName } from '../../formats/naming/misspellings.ts';
import { findPlaceholder } from '../../formats/naming/validity.ts';
import { input, loadForPrompt, pick } from '../common/quickInputs.ts';
import { confirmSuggestion } from './confirmSuggestion.ts';
import { describeMerge } from './quickFixes.ts';
import { type RenameSources, runRename } from './runRename.ts';
import { scanWorkspace } from './scanWithProgress.ts';
import { findingText } from './settings.ts';
import { showNotFound } from './showNotFound.ts';
import { type NameSources, occurrencesInSourceFile, type TopicOccurrence } from './topicOccurrences.ts';

/**
 * Without a valid `name` argument, uses the name at the cursor or prompts for one. Any extension can call the
 * command.
 * @param isAccepted true if the user has already selected the suggestion. Only its placeholders, a merge of
 * two topics and uncertain changes then need a prompt.
 */
export async function renameEverywhere(
  sources: RenameSources,
  name: unknown,
  suggestion: unknown,
  isAccepted: boolean,
): Promise<void> {
  const search = findOccurrences(sources);
  const occurrences = await (isAccepted ? search : loadForPrompt(search));
  if (occurrences === undefined) return;
  const oldName = typeof name === 'string' ? name : await pickTopicName(sources, occurrences);
  if (oldName === undefined) return;
  const match = occurrences.find((occurrence) => occurrence.name === oldName && occurrence.isVerbatim);
  if (match === undefined) {
    const text = vscode.l10n.t('No references to topic {0} can be renamed in this workspace.', oldName);
    return showNotFound(sources.names, text);
  }
  const otherNames = new Set([
    ...occurrences.map((occurrence) => occurrence.name),
    ...sources.topics.current,
  ]);
  const selected = typeof suggestion === 'string' ? suggestion : undefined;
  const suggested = await confirmSuggestion(sources, match, selected, otherNames);
  if (suggested === undefined) return;
  const intendedName = getIntendedName(match.findings);
  if (intendedName !== undefined) otherNames.add(intendedName);
  otherNames.delete(oldName);
  // Even a probable typo can be a real topic whose publisher is in another repository.
  const mayMergeTopics = otherNames.has(suggested);
  const isFinal = isAccepted && findPlaceholder(suggested) === undefined && !mayMergeTopics;
  const newName = isFinal ? suggested : await promptForNewName(sources, match, suggested, otherNames);
  if (newName === undefined || newName === oldName) return;
  await runRename(sources, new Map([[oldName, newName]]), {
    isAccepted,
    correctsTypo: newName === intendedName,
  });
}

/** Returns undefined if the user cancels the scan. */
async function findOccurrences(sources: NameSources): Promise<readonly TopicOccurrence[] | undefined> {
  if (!(await scanWorkspace(sources.names))) return undefined;
  const folders = vscode.workspace.workspaceFolders ?? [];
  // A file in nested workspace folders is listed once for each folder.
  const files = folders.flatMap((folder) => sources.names.filesIn(folder));
  const uris = new Map(files.map(({ uri }) => [uri.toString(), uri]));
  return [...uris.values()].flatMap((uri) => occurrencesInSourceFile(uri, sources));
}

async function pickTopicName(
  sources: NameSources,
  occurrences: readonly TopicOccurrence[],
): Promise<string | undefined> {
  const editor = vscode.window.activeTextEditor;
  const atCursor = occurrences.find(
    ({ uri, range }) =>
      uri.toString() === editor?.document.uri.toString() && range.contains(editor.selection.active),
  );
  if (atCursor !== undefined) return atCursor.name;
  const names = [...new Set(occurrences.map(({ name }) => name))].sort();
  if (names.length === 0) {
    showNotFound(sources.names, vscode.l10n.t('No topic names were found in this workspace.'));
    return undefined;
  }
  const items = names.map((label) => ({ label, value: label }));
  return pick(items, { placeholder: vscode.l10n.t('Select the topic name to change') });
}

async function promptForNewName(
  sources: NameSources,
  { name: oldName, uri }: TopicOccurrence,
  suggestion: string,
  otherNames: ReadonlySet<string>,
): Promise<string | undefined> {
  const { start, end } = findPlaceholder(suggestion) ?? { start: 0, end: suggestion.length };
  const scopeNote = vscode.l10n.t(
    'This changes the name in your files only. The topic in Kafka is not renamed, and its messages are not moved.',
  );
  const entered = await input({
    title: vscode.l10n.t('Rename {0} everywhere', oldName),
    // The initial value is validated only on Enter.
    prompt: otherNames.has(suggestion) ? describeMerge(suggestion) : scopeNote,
    value: suggestion,
    selection: { start, end },
    validate: (value) => {
      if (otherNames.has(value.trim())) {
        const message = describeMerge(value.trim());
        return { message, severity: 'warning' };
      }
      const [finding] = sources.conventions.check(value.trim(), [], uri);
      if (finding === undefined) return undefined;
      const severity = finding.level === 'illegal' ? 'error' : 'warning';
      return { message: findingText(finding), severity };
    },
  });
  return entered?.trim();
}
