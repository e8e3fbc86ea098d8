/** Reads the project's settings to confirm the stalls at messages without a type header. */
import { fileURLToPath } from 'node:url';
import { WorkspaceIndex } from '../analysis/workspace/workspaceIndex.ts';
import { compareFindings } from '../cluster/diagnosis/diagnoser.ts';
import type { StalledMessage } from '../cluster/diagnosis/report.ts';
import type { Finding } from '../cluster/diagnosis/rule.ts';
import { findProjectFolder } from '../services/project/findProjectFolder.ts';
import { confirmUntypedStalls } from '../services/project/workspaceFindingsReader.ts';
import { LintThread } from '../services/threads/lintThread.ts';

/** An idle index does not keep the process alive. */
export function openProjectIndex(clusterFile: string | undefined): WorkspaceIndex {
  const bundle = fileURLToPath(new URL('../lintWorker.cjs', import.meta.url));
  return new WorkspaceIndex([findProjectFolder(clusterFile)], () => new LintThread(bundle));
}

/** Returns all findings, errors first. */
export async function confirmStalls(
  findings: readonly Finding[],
  stalls: readonly StalledMessage[],
  index: WorkspaceIndex,
): Promise<readonly Finding[]> {
  const readCode = async () => {
    const code = await index.read();
    if (code.problem !== undefined) process.emitWarning(`Eddy's findings may be incomplete. ${code.problem}`);
    return code;
  };
  // The likeliest cause is a group's first stall, and a later finding replaces an earlier one.
  const all = await confirmUntypedStalls(findings, stalls.toReversed(), {
    readCode,
    checkTypeId: index.checkTypeId,
  });
  return all.toSorted(compareFindings);
}
