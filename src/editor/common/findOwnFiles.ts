/** Limits the editor's searches and documents to the checkouts that the user has opened. */
import * as vscode from 'vscode';
import { isInOtherCheckout } from '../../base/files/otherCheckouts.ts';

/** Higher than the limits of the callers, so that copies in worktrees do not displace the project's files. */
const maxCandidates = 20_000;

export function belongsToOtherCheckout(uri: vscode.Uri): boolean {
  const folder = vscode.workspace.getWorkspaceFolder(uri);
  return folder?.uri.scheme === 'file' && isInOtherCheckout(folder.uri.fsPath, uri.fsPath);
}

export async function findOwnFiles(
  include: vscode.GlobPattern,
  exclude: string,
  maxFiles = maxCandidates,
): Promise<vscode.Uri[]> {
  const files: vscode.Uri[] = [];
  for (const uri of await vscode.workspace.findFiles(include, exclude, maxCandidates)) {
    if (files.length < maxFiles && !belongsToOtherCheckout(uri)) files.push(uri);
  }
  return files;
}
