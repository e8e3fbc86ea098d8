/**
 * Separates the options of `exec` from the command that it runs. Every start of Eddy loads this file to
 * detect `--help`, so it must not import the cluster's code.
 */
import { execDefinition } from '../definitions/execDefinition.ts';

export interface ExecArguments {
  /** Eddy's options and their values, which are not validated yet. */
  readonly optionArgs: readonly string[];
  /** The program and its arguments. */
  readonly command: readonly string[];
}

/**
 * The command starts after `--`, or at the first argument that is neither an option nor its value. `--` is
 * optional because PowerShell removes it from the arguments of a script, such as npm's `eddy.ps1`.
 */
export function splitExecArguments(args: readonly string[]): ExecArguments {
  const end = args.findIndex(
    (argument, index) => argument === '--' || !(argument.startsWith('-') || takesValue(args[index - 1])),
  );
  if (end < 0) return { optionArgs: args, command: [] };
  const start = args[end] === '--' ? end + 1 : end;
  return { optionArgs: args.slice(0, end), command: args.slice(start) };
}

function takesValue(argument: string | undefined): boolean {
  return Object.entries(execDefinition.options).some(
    ([name, { type }]) => argument === `--${name}` && type === 'string',
  );
}
