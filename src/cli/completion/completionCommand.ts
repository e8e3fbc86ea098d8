/** The `completion` command: prints the completion script of a shell. */

import { UsageError } from '../../base/errors.ts';
import { parseOptions } from '../../base/process/parseOptions.ts';
import { printResult } from '../admin/subcommands.ts';
import { parseChoice } from '../common/formats.ts';
import { completionDefinition } from '../definitions/toolDefinitions.ts';
import { commandDefinitions } from '../help/help.ts';
import { toCompletion } from './completionTable.ts';
import { shellScripts } from './shellScripts.ts';

export async function completionCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseOptions({
    args: [...args],
    allowPositionals: true,
    options: completionDefinition.options,
  });
  const format = parseChoice('--format', values.format, completionDefinition.options.format);
  const shell = positionals.join(' ');
  const generate = shellScripts.get(shell);
  // The JSON is the same for all shells, so it does not need one.
  if (generate === undefined && (format === 'text' || shell !== '')) {
    const problem = shell === '' ? 'missing shell' : `unknown shell: ${shell}`;
    throw new UsageError(`${problem}. Use "eddy completion ${[...shellScripts.keys()].join('|')}"`);
  }
  const table = commandDefinitions.map(([command, definition]) => toCompletion(command, definition));
  await printResult(format, table, generate?.(table) ?? '');
  return 0;
}
