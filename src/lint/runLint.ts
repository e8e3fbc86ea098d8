/**
 * The entry point of the bundle that `eddy lint` loads. It connects the command to the process and to the
 * linter's thread.
 */
import { join } from 'node:path';
import { getUserCacheFolder } from '../base/userCacheFolder.ts';
import { LintThread } from '../host/lintThread.ts';
import { runLintCommand } from './command.ts';
import type { TerminalInfo } from './report/terminalReport.ts';

/** Returns the exit code. */
export function runLint(args: readonly string[], terminal: TerminalInfo | undefined): Promise<number> {
  const openScanner = (usesCache: boolean) =>
    new LintThread(join(__dirname, 'lintWorker.cjs'), {
      ownsProcess: true,
      cacheDirectory: usesCache
        ? join(process.env.EDDY_CACHE_DIR || getUserCacheFolder(), 'lint')
        : undefined,
    });
  return runLintCommand(args, openScanner, process.env.EDDY_VERSION ?? '0.0.0', {
    terminal,
    showsProgress: process.stderr.isTTY && process.env.TERM !== 'dumb',
    writeOutput: (text) => process.stdout.write(text),
    writeError: (text) => process.stderr.write(text),
  });
}
