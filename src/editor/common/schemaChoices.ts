/** Reads `.eddy/schemas.json`, which assigns schemas to topics for a workspace folder. */
import * as vscode from 'vscode';
import { readTopicChoices, type TopicChoices } from '../../client/schemas/topicChoices.ts';

/** The files are small, so every call reads them from disk. Never rejects. */
export async function readWorkspaceSchemaChoices(): Promise<TopicChoices> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  return await readTopicChoices(folders.map(({ uri }) => uri.fsPath));
}
