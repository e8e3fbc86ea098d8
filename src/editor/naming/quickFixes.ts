/**
 * The quick fixes for naming findings: rename here or everywhere, ignore the name, adopt the convention, or
 * hide the name as incorrect.
 */

import * as vscode from 'vscode';
import { isCompleteSuggestion } from '../../formats/naming/check.ts';
import type { CommandId } from '../../views/commands/table.ts';
import { isKafkaFile } from '../common/blocks.ts';
import { diagnosticSource } from './diagnostics.ts';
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
        ...this.#actionsAt(document, occurrence),
        ...denialActions(document, occurrence),
      ]);
    for (const action of actions) action.diagnostics = diagnostics;
    return actions;
  }

  #actionsAt(document: vscode.TextDocument, occurrence: TopicOccurrence): readonly vscode.CodeAction[] {
    const { conventions, topics } = this.#sources;
    const findings = conventions.makeUnique(
      occurrence.name,
      occurrence.findings,
      topics.current,
      document.uri,
    );
    const suggestions = [...new Set(findings.flatMap(({ suggestion }) => suggestion ?? []))];
    const existingNames = [...new Set(findings.flatMap(({ existingName }) => existingName ?? []))];
    const actions: vscode.CodeAction[] = [];
    // Only folders on disk can be scanned.
    const isOnDisk = vscode.workspace.getWorkspaceFolder(document.uri)?.uri.scheme === 'file';
    const isDerived = occurrence.findings.some(({ code }) => code === 'derived-name');
    if (occurrence.isVerbatim) {
      const renames = suggestions.map((suggestion, index) => {
        const action = isOnDisk
          ? renameEverywhereAction(occurrence, suggestion)
          : renameHereAction(document, occurrence, suggestion);
        // Auto Fix applies a preferred action without showing it, so it must not have placeholders.
        action.isPreferred = index === 0 && isCompleteSuggestion(suggestion);
        return action;
      });
      actions.push(
        ...renames.filter(({ isPreferred }) => isPreferred),
        ...existingNames.map((name) => useExistingAction(document, occurrence, name, isOnDisk)),
        ...renames.filter(({ isPreferred }) => !isPreferred),
      );
    }
    if (isOnDisk && !isDerived) {
      const title = vscode.l10n.t('Edit the new name and preview the changes…');
      actions.push(commandAction(title, 'eddy.naming.renameEverywhere', [occurrence.name, suggestions[0]]));
    }
    if (isOnDisk && occurrence.isVerbatim)
      actions.push(...suggestions.map((suggestion) => renameHereAction(document, occurrence, suggestion)));
    if (!occurrence.findings.some(({ level }) => level === 'convention')) return actions;
    const ignoreTitle = vscode.l10n.t('Ignore {0} in this workspace', occurrence.name);
    actions.push(commandAction(ignoreTitle, 'eddy.naming.ignore', [occurrence.name, document.uri]));
    const hasTeamConfig = conventions.teamConfig(document.uri) !== undefined;
    if (!hasTeamConfig && isOnDisk) {
      const adoptTitle = vscode.l10n.t('Adopt the naming convention for new names only…');
      actions.push(commandAction(adoptTitle, 'eddy.naming.adopt', [document.uri]));
    }
    return actions;
  }
}

/** A name in a `.kafka` file is always a topic. */
function denialActions(
  document: vscode.TextDocument,
  { name }: TopicOccurrence,
): readonly vscode.CodeAction[] {
  const folder = vscode.workspace.getWorkspaceFolder(document.uri);
  if (folder?.uri.scheme !== 'file' || isKafkaFile(document)) return [];
  const title = vscode.l10n.t('Hide {0} as incorrect (not a topic)', name);
  return [commandAction(title, 'eddy.naming.markAsFalse', [name, document.uri])];
}

/** The action is never preferred, because only the user knows whether both names mean the same topic. */
function useExistingAction(
  document: vscode.TextDocument,
  { name, range }: TopicOccurrence,
  existingName: string,
  isOnDisk: boolean,
): vscode.CodeAction {
  const title = vscode.l10n.t('Use the existing name {0}', existingName);
  if (isOnDisk) return commandAction(title, 'eddy.naming.renameEverywhere', [name, existingName, true]);
  const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
  action.edit = new vscode.WorkspaceEdit();
  action.edit.replace(document.uri, range, existingName);
  return action;
}

function renameEverywhereAction({ name }: TopicOccurrence, suggestion: string): vscode.CodeAction {
  const title = vscode.l10n.t('Rename to {0} everywhere', suggestion);
  return commandAction(title, 'eddy.naming.renameEverywhere', [name, suggestion, true]);
}

/** If the suggestion has placeholders, it is inserted as a snippet. */
function renameHereAction(
  document: vscode.TextDocument,
  { range }: TopicOccurrence,
  suggestion: string,
): vscode.CodeAction {
  const title = vscode.l10n.t('Change only this occurrence to {0}', suggestion);
  const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
  action.edit = new vscode.WorkspaceEdit();
  if (isCompleteSuggestion(suggestion)) {
    action.edit.replace(document.uri, range, suggestion);
  } else {
    action.edit.set(document.uri, [new vscode.SnippetTextEdit(range, toSnippet(suggestion))]);
  }
  return action;
}

function commandAction(title: string, command: CommandId, args: unknown[]): vscode.CodeAction {
  const action = new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix);
  action.command = { title, command, arguments: args };
  return action;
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
