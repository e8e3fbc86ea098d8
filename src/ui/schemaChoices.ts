/** The schemas that the folders of the workspace have chosen for topics, in `.eddy/schemas.json`. */
import * as vscode from 'vscode';
import { readTopicChoices, type TopicChoices } from '../client/schemas/topicChoices.ts';

/** As saved now: the files are small, and are read for each call. Never rejects. */
export async function workspaceChoices(): Promise<TopicChoices> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  return await readTopicChoices(folders.map(({ uri }) => uri.fsPath));
}
