/** Quick picks for a schema file and a subject. */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { packageFolders, toFolderGlob } from '../../base/skippedFolders.ts';
import { pickSchemaFile as pickProjectFile } from '../../views/dashboard/publish/pickSchemaFile.ts';
import { createQuickPick } from '../common/prompts.ts';
import { createWorkspaceScope } from '../schemas/encoders.ts';
import type { TopicNameCheck } from './annotations.ts';
import { mayBeSchemaFile } from './schemaDocument.ts';

const maxFiles = 500;

/** Lists the workspace's schema files, with the visible ones first. */
export async function pickSchemaFile(): Promise<vscode.Uri | undefined> {
  const { host, project } = createWorkspaceScope();
  const file = await pickProjectFile(host, { ...project, findSchemaFiles, listVisibleSchemaFiles });
  return file === undefined ? undefined : vscode.Uri.file(file);
}

export function listVisibleSchemaFiles(): readonly string[] {
  return vscode.window.visibleTextEditors.flatMap(({ document }) =>
    mayBeSchemaFile(document) ? document.uri.fsPath : [],
  );
}

/** Returns the workspace's schema files, sorted by path. */
export async function findSchemaFiles(): Promise<readonly string[]> {
  const workspaceFiles = await vscode.workspace.findFiles(
    '**/*.{avsc,proto,schema.json}',
    toFolderGlob(packageFolders),
    maxFiles,
  );
  return workspaceFiles.sort((a, b) => a.path.localeCompare(b.path)).map(({ fsPath }) => fsPath);
}

export interface SubjectChoices {
  /** The subjects that are associated with the file. */
  readonly fileSubjects: readonly string[];
  readonly registered: readonly string[];
  readonly topics: readonly string[];
}

/** The user can select a subject or enter a new one. */
export function pickSubject(
  file: vscode.Uri,
  { fileSubjects, registered, topics }: SubjectChoices,
  checkTopicName: TopicNameCheck,
): Promise<string | undefined> {
  const existing = new Set(registered);
  const topicSubjects = topics.filter((topic) => !topic.startsWith('_')).map((topic) => `${topic}-value`);
  const names = new Set([...fileSubjects, ...registered.toSorted(), ...topicSubjects.sort()]);
  const toItem = (label: string) => ({
    label,
    description: existing.has(label) ? '' : vscode.l10n.t('new subject'),
  });
  const items = Array.from(names, toItem);
  const picker = createQuickPick();
  picker.title = vscode.l10n.t('Subject for {0}', basename(file.fsPath));
  picker.placeholder = vscode.l10n.t('Select a subject or enter a name, such as orders-value');
  picker.items = items;
  picker.onDidChangeValue((value) => {
    const input = value.trim();
    // The input may be only a search term, so the new subject comes last and Enter selects a match first.
    const isNew = input !== '' && !names.has(input);
    const label = `$(add) ${vscode.l10n.t('New subject')}`;
    picker.items = isNew
      ? [...items, { label, description: input, detail: checkTopicName(input) ?? '', alwaysShow: true }]
      : items;
  });
  return new Promise((resolve) => {
    picker.onDidAccept(() => {
      const [item] = picker.selectedItems;
      const subject = item === undefined || item.alwaysShow ? picker.value.trim() : item.label;
      if (subject === '') return;
      resolve(subject);
      picker.hide();
    });
    picker.onDidHide(() => {
      resolve(undefined);
      picker.dispose();
    });
    picker.show();
  });
}
