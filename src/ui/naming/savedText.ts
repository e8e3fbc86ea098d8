/**
 * Text files of the workspace that the linter's commands read and change, through the editor where it has
 * them.
 */
import * as vscode from 'vscode';
import { type DecodedText, decodeText } from '../../base/decodeText.ts';

/** A file's text, where it is open that of the editor; undefined when there is no such file. */
export async function readWorkspaceText(file: vscode.Uri): Promise<string | undefined> {
  return findOpenDocument(file)?.getText() ?? (await readFromDisk(file))?.text;
}

/**
 * The file in the editor, which keeps its byte order mark and line ends when it saves. Left alone, the editor
 * would take one in EUC-KR for UTF-8, and save it without its letters. Undefined when there is no such file.
 */
export async function openWithDetectedEncoding(file: vscode.Uri): Promise<vscode.TextDocument | undefined> {
  const document = findOpenDocument(file);
  if (document !== undefined) return document;
  const decoded = await readFromDisk(file);
  if (decoded === undefined) return undefined;
  return await vscode.workspace.openTextDocument(
    file,
    decoded.isGuessed ? { encoding: decoded.encoding } : {},
  );
}

function findOpenDocument(file: vscode.Uri): vscode.TextDocument | undefined {
  return vscode.workspace.textDocuments.find(({ uri }) => uri.toString() === file.toString());
}

async function readFromDisk(file: vscode.Uri): Promise<DecodedText | undefined> {
  try {
    return decodeText(await vscode.workspace.fs.readFile(file));
  } catch {
    return undefined;
  }
}
