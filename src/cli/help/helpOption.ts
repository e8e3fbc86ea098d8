/** Detects `--help`. It is separate from `help.ts`, so that other commands start without the help texts. */
import { splitExecArguments } from '../exec/execArguments.ts';

export function hasHelpOption(args: readonly string[]): boolean {
  return selectOwnArguments(args).some((argument) => argument === '--help' || argument === '-h');
}

/** The command of `exec` and the arguments after `--` are not options of Eddy. */
function selectOwnArguments(args: readonly string[]): readonly string[] {
  if (args[0] === 'exec') return splitExecArguments(args.slice(1)).optionArgs;
  return args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
}
