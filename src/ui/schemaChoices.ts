/** The schemas that the folders of the workspace have chosen for topics, in `.eddy/schemas.json`. */
import * as vscode from 'vscode';
import {
  choicesPath,
  parseTopicChoices,
  readTopicChoices,
  type SchemaChoice,
  type TopicChoices,
  withChoice,
} from '../client/schemas/topicChoices.ts';
import type { Side } from '../schema/wire.ts';

/** As saved now: the files are small, and are read for each call. Never rejects. */
export async function workspaceChoices(): Promise<TopicChoices> {
  const folders = vscode.workspace.workspaceFolders ?? [];
  return await readTopicChoices(folders.map(({ uri }) => uri.fsPath));
}

/** Writes a choice into the file, and shows that. False when it could not; why has been said then. */
export async function shareChoice(topic: string, side: Side, choice: SchemaChoice): Promise<boolean> {
  const { workspace, window, Uri } = vscode;
  const folder =
    choice.file === undefined
      ? workspace.workspaceFolders?.[0]
      : workspace.getWorkspaceFolder(Uri.file(choice.file));
  if (folder === undefined) {
    void window.showErrorMessage(
      vscode.l10n.t(
        '{0} can only name files of the workspace. Copy the schema file into it first.',
        choicesPath,
      ),
    );
    return false;
  }
  const uri = Uri.joinPath(folder.uri, choicesPath);
  const creation = new vscode.WorkspaceEdit();
  creation.createFile(uri, { ignoreIfExists: true });
  await workspace.applyEdit(creation);
  const editor = await window.showTextDocument(uri, { viewColumn: vscode.ViewColumn.Beside });
  const { document } = editor;
  const [problem] = parseTopicChoices(document.getText(), folder.uri.fsPath).problems;
  if (problem !== undefined) {
    void window.showErrorMessage(problem);
    return false;
  }
  const text = withChoice(document.getText(), folder.uri.fsPath, { ...choice, topic, side });
  const isEdited = await editor.edit((edit) =>
    edit.replace(new vscode.Range(0, 0, document.lineCount, 0), text),
  );
  return isEdited && (await document.save());
}
