/** Runs `eddy rename` with the linter in this thread. */
import { readRenameArguments } from '../../../../src/cli/rename/renameArguments.ts';
import { runRename } from '../../../../src/cli/rename/runRename.ts';
import { lintFolder } from '../../../../src/services/lint/command.ts';
import { scannerInThisThread } from '../../analysis/workspace/analysis/installedGrammars.ts';

export async function renameIn(root: string, args: readonly string[], isTerminal = false) {
  const output = { stdout: '', notes: [] as string[] };
  const request = readRenameArguments(args);
  const code = await runRename(request, await lintFolder(root, scannerInThisThread().scan, request), {
    isTerminal,
    write: async (text) => {
      output.stdout += text;
    },
    note: (text) => output.notes.push(text),
  });
  return { code, ...output };
}
