/**
 * The entry point of the bundle that `eddy lint`, `eddy rename` and `eddy sample` load. It connects them to
 * the process and to the linter's thread.
 */
import type { TopicPayloads } from '../../analysis/workspace/control.ts';
import { WorkspaceIndex } from '../../analysis/workspace/workspaceIndex.ts';
import { ProgressLine } from '../../base/process/progressLine.ts';
import { type CheckedFolder, type FolderLintOptions, lintFolder, runLintCommand } from './command.ts';
import { formatFileProgress } from './formatFileProgress.ts';
import { openScanner } from './openScanner.ts';
import type { TerminalInfo } from './report/terminalReport.ts';

export { NamingConfigError } from './namingConfig.ts';

const showsProgress = process.stderr.isTTY && process.env.TERM !== 'dumb';

/** Returns the exit code. */
export function runLint(args: readonly string[], terminal: TerminalInfo | undefined): Promise<number> {
  const open = (usesCache: boolean) => openScanner({ ownsProcess: true, usesCache });
  return runLintCommand(args, open, process.env.EDDY_VERSION ?? '0.0.0', {
    terminal,
    showsProgress,
    writeOutput: (text) => process.stdout.write(text),
    writeError: (text) => process.stderr.write(text),
  });
}

export async function checkFolder(root: string, options: FolderLintOptions): Promise<CheckedFolder> {
  const scanner = openScanner({ ownsProcess: true });
  const line = showsProgress ? new ProgressLine((text) => process.stderr.write(text)) : undefined;
  try {
    return await lintFolder(
      root,
      (folder) =>
        scanner.scan(folder, { progress: (progress) => line?.update(() => formatFileProgress(progress)) }),
      options,
    );
  } finally {
    line?.clear();
    await scanner.close();
  }
}

export async function findPayloads(folder: string, topic: string): Promise<TopicPayloads> {
  const index = new WorkspaceIndex([folder], () => openScanner({ ownsProcess: true }));
  try {
    return await index.findPayloads(folder, topic);
  } finally {
    await index.close();
  }
}
