/** Reads and writes `.eddy/schemas.json`, which assigns schemas to topics for a workspace folder. */
import { existsSync } from 'node:fs';
import * as vscode from 'vscode';
import {
  choicesPath,
  parseTopicChoices,
  type RecordField,
  readTopicChoices,
  type SchemaChoice,
  type TopicChoices,
  withChoice,
} from '../../client/schemas/topicChoices.ts';

/** The files are small, so every call reads them from disk. Never rejects. */
export async function readWorkspaceSchemaChoices(): Promise<TopicChoices> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  return await readTopicChoices(folders.map(({ uri }) => uri.fsPath));
}

/**
 * Writes a choice to the file and opens the file. Shows an error and returns false if that is not possible.
 */
export async function saveWorkspaceSchemaChoice(
  topic: string,
  side: RecordField,
  choice: SchemaChoice,
): Promise<boolean> {
  const { workspace, window, Uri } = vscode;
  const folder =
    choice.file === undefined
      ? workspace.workspaceFolders?.[0]
      : workspace.getWorkspaceFolder(Uri.file(choice.file));
  if (folder === undefined) {
    void window.showErrorMessage(
      vscode.l10n.t(
        '{0} can refer only to files in the workspace. Copy the schema file into the workspace first.',
        choicesPath,
      ),
    );
    return false;
  }
  const uri = Uri.joinPath(folder.uri, choicesPath);
  const oldText = existsSync(uri.fsPath) ? (await workspace.openTextDocument(uri)).getText() : '';
  const [problem] = parseTopicChoices(oldText, folder.uri.fsPath).problems;
  if (problem === undefined) {
    const text = withChoice(oldText, folder.uri.fsPath, { ...choice, topic, side });
    await workspace.fs.writeFile(uri, Buffer.from(text));
  } else {
    void window.showErrorMessage(problem);
  }
  await window.showTextDocument(uri, { viewColumn: vscode.ViewColumn.Beside });
  return problem === undefined;
}
