/**
 * Reads, opens and writes the workspace files that commands change. An open document takes precedence
 * over the file on disk.
 */
import { existsSync } from 'node:fs';
import * as vscode from 'vscode';
import { type DecodedText, decodeText, getFallbackEncoding } from '../../base/text/decodeText.ts';

/** Returns undefined if the file does not exist. */
export async function readWorkspaceText(file: vscode.Uri): Promise<string | undefined> {
  const document = findOpenDocument(file);
  // A saved document stays open with its old text after Git deletes the file.
  const saved = await readFromDisk(file);
  if (saved === undefined && !document?.isDirty) return undefined;
  return document?.getText() ?? saved?.text;
}

/**
 * Opens a file as a text document, which preserves its byte order mark and line endings on save. Returns
 * undefined if the file does not exist.
 */
export async function openWorkspaceDocument(file: vscode.Uri): Promise<vscode.TextDocument | undefined> {
  const document = findOpenDocument(file);
  if (document !== undefined) return document;
  const decoded = await readFromDisk(file);
  if (decoded === undefined) return undefined;
  // Unless the user has stated an encoding, ISO 8859-1 retains the bytes that UTF-8 would replace.
  const keepsBytes = decoded.isFallback && ['utf8', 'iso88591'].includes(decoded.encoding);
  return await vscode.workspace.openTextDocument(file, keepsBytes ? { encoding: 'iso88591' } : {});
}

/** Returns true if VS Code could not decode some bytes of the file. Saving would replace them. */
export async function hasUndecodedBytes(document: vscode.TextDocument): Promise<boolean> {
  return document.getText().includes('\uFFFD') && (await readFromDisk(document.uri))?.isFallback === true;
}

/** An existing file is changed through its text document, which preserves unsaved edits and the encoding. */
export async function writeWorkspaceText(file: vscode.Uri, text: string): Promise<void> {
  const document = await openWorkspaceDocument(file);
  if (document === undefined) {
    if (existsSync(file.fsPath))
      throw new Error(
        vscode.l10n.t('{0} was not changed, because it cannot be read. Check its permissions.', file.fsPath),
      );
    await vscode.workspace.fs.writeFile(file, new TextEncoder().encode(text));
    return;
  }
  if (text.includes('\uFFFD') && (await readFromDisk(file))?.isFallback)
    throw new Error(vscode.l10n.t('{0} is not a text file in UTF-8. Save it as UTF-8.', file.fsPath));
  const edit = new vscode.WorkspaceEdit();
  const fullRange = new vscode.Range(document.positionAt(0), document.positionAt(document.getText().length));
  edit.replace(file, fullRange, text);
  await vscode.workspace.applyEdit(edit);
  await document.save();
}

function findOpenDocument(file: vscode.Uri): vscode.TextDocument | undefined {
  return vscode.workspace.textDocuments.find(({ uri }) => uri.toString() === file.toString());
}

async function readFromDisk(file: vscode.Uri): Promise<DecodedText | undefined> {
  try {
    const stated = vscode.workspace.getConfiguration('files', file).get<string>('encoding');
    return decodeText(await vscode.workspace.fs.readFile(file), getFallbackEncoding(file.path, stated));
  } catch {
    return undefined;
  }
}
