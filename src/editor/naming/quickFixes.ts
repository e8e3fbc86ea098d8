/** The quick fixes for naming findings: the fix, an edit of the name, and the ways to ignore it. */

import * as vscode from 'vscode';
import { isCompleteSuggestion } from '../../formats/naming/check.ts';
import { type NameFix, selectFix } from '../../formats/naming/selectFix.ts';
import type { CommandId } from '../../views/commands/table.ts';
import { diagnosticSource } from './diagnostics.ts';
import { listIgnoreOptions } from './ignoreOptions.ts';
import { type NameSources, occurrencesInDocument, type TopicOccurrence } from './topicOccurrences.ts';

export class NamingQuickFixes implements vscode.CodeActionProvider {
  readonly #sources: NameSources;

  constructor(sources: NameSources) {
    this.#sources = sources;
  }

  provideCodeActions(
    document: vscode.TextDocument,
    range: vscode.Range,
    context: vscode.CodeActionContext,
  ): vscode.CodeAction[] {
    const diagnostics = context.diagnostics.filter(({ source }) => source === diagnosticSource);
    const actions = occurrencesInDocument(document, this.#sources)
      .filter(
        (occurrence) => occurrence.range.intersection(range) !== undefined && occurrence.findings.length > 0,
      )
      .flatMap((occurrence) => [
        ...this.#renameActions(document, occurrence),
        ...this.#ignoreActions(document, occurrence),
      ]);
    for (const action of actions) action.diagnostics = diagnostics;
    return actions;
  }

  #renameActions(document: vscode.TextDocument, occurrence: TopicOccurrence): readonly vscode.CodeAction[] {
    const { conventions, topics } = this.#sources;
    const findings = conventions.makeUnique(
      occurrence.name,
      occurrence.findings,
      topics.current,
      document.uri,
    );
    const fix = selectFix(findings);
    const actions: vscode.CodeAction[] = [];
    // Only folders on disk can be scanned.
    const isOnDisk = vscode.workspace.getWorkspaceFolder(document.uri)?.uri.scheme === 'file';
    if (fix !== undefined && occurrence.isVerbatim)
      actions.push(
        isOnDisk ? renameEverywhereAction(occurrence.name, fix) : renameHereAction(occurrence, fix),
      );
    if (isOnDisk && !findings.some(({ code }) => code === 'derived-name')) {
      const title = vscode.l10n.t('Edit the new name and preview the changes…');
      const [newName = fix?.newName] = findings.flatMap(({ suggestion }) => suggestion ?? []);
      actions.push(commandAction(title, 'eddy.naming.renameEverywhere', [occurrence.name, newName]));
    }
    return actions;
  }

  #ignoreActions(
    document: vscode.TextDocument,
    { name, findings }: TopicOccurrence,
  ): readonly vscode.CodeAction[] {
    const canExempt = findings.some(({ level }) => level === 'convention');
    const options = listIgnoreOptions(this.#sources, name, document, canExempt);
    if (options.length <= 1)
      return options.map(({ label, command, args }) => commandAction(label, command, args));
    const title = vscode.l10n.t('Ignore {0}…', name);
    return [commandAction(title, 'eddy.naming.pickIgnoreOption', [name, document.uri])];
  }
}

export function renameEverywhereAction(
  name: string,
  { newName, isExisting, isPreferred }: NameFix,
): vscode.CodeAction {
  const title = isExisting
    ? vscode.l10n.t('Use the existing name {0}', newName)
    : vscode.l10n.t('Rename to {0} everywhere', newName);
  return { ...commandAction(title, 'eddy.naming.renameEverywhere', [name, newName, true]), isPreferred };
}

export function describeMerge(name: string): string {
  return vscode.l10n.t('{0} is already in use. With that name, the two topics would become one.', name);
}

export function commandAction(
  title: string,
  command: CommandId,
  args: readonly unknown[],
): vscode.CodeAction {
  return { title, kind: vscode.CodeActionKind.QuickFix, command: { title, command, arguments: [...args] } };
}

/** If the new name has placeholders, it is inserted as a snippet. */
function renameHereAction(
  { uri, range }: TopicOccurrence,
  { newName, isExisting, isPreferred }: NameFix,
): vscode.CodeAction {
  const edit = new vscode.WorkspaceEdit();
  if (isExisting) {
    edit.replace(uri, range, newName, { needsConfirmation: true, label: describeMerge(newName) });
  } else if (isCompleteSuggestion(newName)) {
    edit.replace(uri, range, newName);
  } else {
    edit.set(uri, [new vscode.SnippetTextEdit(range, toSnippet(newName))]);
  }
  const title = vscode.l10n.t('Change only this occurrence to {0}', newName);
  return { title, kind: vscode.CodeActionKind.QuickFix, edit, isPreferred };
}

/**
 * Turns each placeholder into a snippet tab stop. The brackets are kept, so that an unedited placeholder is
 * not accepted as a valid name segment.
 */
function toSnippet(suggestion: string): vscode.SnippetString {
  const snippet = new vscode.SnippetString();
  for (const part of suggestion.split(/(<[^>]*>)/)) {
    if (part.startsWith('<')) {
      snippet.appendPlaceholder(part);
    } else {
      snippet.appendText(part);
    }
  }
  return snippet;
}
