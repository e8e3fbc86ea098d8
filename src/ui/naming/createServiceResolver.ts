/** Adapts the scans of the workspace folders to the input of `ServiceResolver`. */
import * as vscode from 'vscode';
import type { FolderScanResult } from '../../workspace/control.ts';
import { ServiceResolver } from '../../workspace/model/services.ts';

interface FolderServices extends Partial<Pick<FolderScanResult, 'projects' | 'programPackages'>> {
  readonly folder: vscode.WorkspaceFolder;
}

/** Returns a resolver for the paths of URIs. */
export function createServiceResolver(folders: readonly FolderServices[]): ServiceResolver {
  const toFullPath = ({ uri }: vscode.WorkspaceFolder, path: string) => vscode.Uri.joinPath(uri, path).path;
  return new ServiceResolver(
    folders.flatMap(({ folder, projects = [] }) =>
      ['.', ...projects].map((path) => toFullPath(folder, path)),
    ),
    folders.flatMap(({ folder, programPackages = [] }) =>
      programPackages.map(
        ([path, program]) => [toFullPath(folder, path), toFullPath(folder, program)] as const,
      ),
    ),
  );
}
