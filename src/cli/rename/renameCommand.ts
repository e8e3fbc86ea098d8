/** The `rename` command. It renames topics in the files of the current folder, and uses no cluster. */
import { errorMessage, UsageError } from '../../base/errors.ts';
import { ignoreBrokenPipe, printErrorLines, writeStdout } from '../common/output.ts';
import { readRenameArguments } from './renameArguments.ts';
import { runRename } from './runRename.ts';

export async function renameCommand(args: readonly string[]): Promise<number> {
  const request = readRenameArguments(args);
  ignoreBrokenPipe();
  const { checkFolder, NamingConfigError } = await import('../../services/lint/runLint.ts');
  try {
    return await runRename(request, await checkFolder(process.cwd(), request), {
      write: writeStdout,
      note: printErrorLines,
      isTerminal: process.stdout.isTTY === true,
    });
  } catch (error) {
    if (error instanceof UsageError) throw error;
    printErrorLines(errorMessage(error));
    return error instanceof NamingConfigError ? 2 : 3;
  }
}
