/** Quick picks for a schema file and a subject. */
import { basename } from 'node:path';
import * as vscode from 'vscode';
import { packageFolders, toFolderGlob } from '../../base/files/skippedFolders.ts';
import type { PickItem } from '../../views/dashboard/host/dashboardHost.ts';
import { pickSchemaFile as pickProjectFile } from '../../views/dashboard/publish/pickSchemaFile.ts';
import { findOwnFiles } from '../common/findOwnFiles.ts';
import { pick } from '../common/quickInputs.ts';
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
  const workspaceFiles = await findOwnFiles(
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
  const toItem = (label: string): PickItem<string> => {
    if (existing.has(label)) return { label, value: label };
    return { label, description: vscode.l10n.t('new subject'), isFallback: true, value: label };
  };
  return pick(Array.from(names, toItem), {
    title: vscode.l10n.t('Subject for {0}', basename(file.fsPath)),
    placeholder: vscode.l10n.t('Select a subject or enter a name, such as orders-value'),
    itemsForText(text) {
      if (names.has(text)) return [];
      return [{ ...toItem(text), detail: checkTopicName(text) ?? '', alwaysShow: true }];
    },
  });
}
