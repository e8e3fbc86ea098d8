/** The entry of the bundle that `eddy lint` loads: the command on the process's own streams. */

import { join } from 'node:path';
import { lintCommand } from './command.ts';
import { ParserThread } from './parserThread.ts';
import type { Terminal } from './report/terminalReport.ts';

/** The exit code. */
export function runLint(args: readonly string[], terminal: Terminal | undefined): Promise<number> {
  const parser = new ParserThread(join(__dirname, 'parserWorker.cjs'));
  return lintCommand(args, parser, process.env.EDDY_VERSION ?? '0.0.0', {
    terminal,
    out: (text) => process.stdout.write(text),
    complain: (text) => process.stderr.write(text),
  }).finally(() => parser.close());
}
