/** Adapts a workspace folder to the input of `TopicOrigins`. */
import type * as vscode from 'vscode';
import type { ScannedFolder } from '../../naming/topicOrigins.ts';

const unscanned: ScannedFolder = { origins: { serviceNames: {}, connectorRules: [] }, uses: [] };

/**
 * Adds the folder name as the last candidate for the service name, even if the folder has no manifest or has
 * not been scanned.
 */
export function scannedFolder(
  { name }: vscode.WorkspaceFolder,
  { origins, uses } = unscanned,
): ScannedFolder {
  const serviceNames = { ...origins.serviceNames, '.': [...(origins.serviceNames['.'] ?? []), name] };
  return { origins: { ...origins, serviceNames }, uses };
}
