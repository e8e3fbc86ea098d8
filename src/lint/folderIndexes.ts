/** The indexes of the command line and the MCP server. An idle index does not keep the process alive. */
import { join } from 'node:path';
import { LintThread } from '../host/lintThread.ts';
import { WorkspaceIndex } from '../workspace/workspaceIndex.ts';

const indexes = new Map<string, WorkspaceIndex>();

/** Returns the same index for each call, so that a scan reuses the previous one. */
export function getFolderIndex(root: string): WorkspaceIndex {
  const index = indexes.get(root) ?? new WorkspaceIndex([root], openBackgroundScanner);
  indexes.set(root, index);
  return index;
}

/** The thread exists only in a build, and starts with the first request. */
export function openBackgroundScanner(): LintThread {
  return new LintThread(join(__dirname, 'lintWorker.cjs'));
}
