/** Adapts a workspace folder to the input of `TopicOrigins`. */
import type * as vscode from 'vscode';
import type { ScannedFolder } from '../../naming/topicOrigins.ts';

const unscanned: ScannedFolder = { origins: { serviceNames: {}, connectorRules: [] }, uses: [] };

/**
 * The folder name is the last candidate for the service, also if the folder has no manifest or was not
 * scanned yet.
 */
export function scannedFolder(
  { name }: vscode.WorkspaceFolder,
  { origins, uses } = unscanned,
): ScannedFolder {
  const serviceNames = { ...origins.serviceNames, '.': [...(origins.serviceNames['.'] ?? []), name] };
  return { origins: { ...origins, serviceNames }, uses };
}
