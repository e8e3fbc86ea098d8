/** The indexes of the command line and the MCP server. An idle index does not keep the process alive. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describeAssignmentProblems } from '../../analysis/workspace/model/assignment.ts';
import { servicesFilePath } from '../../analysis/workspace/model/servicesFile.ts';
import { WorkspaceIndex } from '../../analysis/workspace/workspaceIndex.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { openScanner } from './openScanner.ts';

const indexes = new Map<string, WorkspaceIndex>();

/** Returns the same index for each call, so that a scan reuses the previous one. */
export function getFolderIndex(root: string): WorkspaceIndex {
  const index = indexes.get(root) ?? new WorkspaceIndex([root], openScanner);
  indexes.set(root, index);
  return index;
}

/** Returns the problems of `.eddy/services.json`. A folder without that file is not scanned. */
export async function checkServicesFile(root: string): Promise<readonly string[]> {
  if (!existsSync(join(root, servicesFilePath))) return [];
  const model = await getFolderIndex(root).read();
  if (model.problem !== undefined) return [`${servicesFilePath} was not checked. ${model.problem}`];
  return describeAssignmentProblems(model, englishLocalizer);
}
