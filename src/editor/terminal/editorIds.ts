/** The IDs of the editor and its windows. They stay the same after a reload and after an update. */
import { createHash } from 'node:crypto';
import * as vscode from 'vscode';

type Storage = Pick<vscode.ExtensionContext, 'globalStorageUri'>;

/** Each editor installation and profile has its own global storage. */
export function getEditorId({ globalStorageUri }: Storage): string {
  return hash(globalStorageUri.fsPath);
}

/** Windows without a workspace have the same ID. They also share the storage of their cluster. */
export function getWindowId({ globalStorageUri }: Storage): string {
  const { workspaceFile, workspaceFolders } = vscode.workspace;
  const workspace = workspaceFile ?? workspaceFolders?.[0]?.uri;
  return hash(`${globalStorageUri.fsPath}\n${workspace?.fsPath ?? ''}`);
}

function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}
