/**
 * Text files of the workspace that the linter's commands read and change, through the editor where it has
 * them.
 */
import * as vscode from 'vscode';
import { type DecodedText, decodeText } from '../../base/decodeText.ts';

/** A file's text, where it is open that of the editor; undefined when there is no such file. */
export async function textOf(file: vscode.Uri): Promise<string | undefined> {
  return openDocument(file)?.getText() ?? (await read(file))?.text;
}

/**
 * The file in the editor, which keeps its byte order mark and line ends when it saves. Left alone, the editor
 * would take one in EUC-KR for UTF-8, and save it without its letters. Undefined when there is no such file.
 */
export async function openAsSaved(file: vscode.Uri): Promise<vscode.TextDocument | undefined> {
  const open = openDocument(file);
  if (open !== undefined) return open;
  const found = await read(file);
  if (found === undefined) return undefined;
  return await vscode.workspace.openTextDocument(file, found.isGuessed ? { encoding: found.encoding } : {});
}

function openDocument(file: vscode.Uri): vscode.TextDocument | undefined {
  return vscode.workspace.textDocuments.find(({ uri }) => uri.toString() === file.toString());
}

async function read(file: vscode.Uri): Promise<DecodedText | undefined> {
  try {
    return decodeText(await vscode.workspace.fs.readFile(file));
  } catch {
    return undefined;
  }
}
