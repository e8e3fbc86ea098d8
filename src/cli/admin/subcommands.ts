/** Shared code of the commands that have subcommands: argument checks and output. */

import { UsageError } from '../../base/errors.ts';
import { stringifyWithOffsets } from '../../base/kafka/formatOffset.ts';
import { findSimilarName } from '../../base/text/findSimilarName.ts';
import { escapeControls, writeStdout, writeStyled } from '../common/output.ts';
import { connectionOptions } from '../definitions/commandDefinition.ts';

export type OutputFormat = 'text' | 'json';

export interface Subcommand {
  /** The names of the required arguments, as in the help. */
  readonly operands: readonly string[];
  /** The options that it accepts in addition to `commonOptions`. */
  readonly options: readonly string[];
}

const commonOptions = [...Object.keys(connectionOptions), 'format'];

/**
 * Returns the selected subcommand and its arguments. An option of another subcommand is an error, so that it
 * is never ignored silently.
 * @param hint added to the error for a missing or unknown subcommand
 * @throws {UsageError}
 */
export function selectSubcommand<Selected extends Subcommand>(
  command: string,
  subcommands: Readonly<Record<string, Selected>>,
  { values, positionals }: { readonly values: object; readonly positionals: readonly string[] },
  hint = '',
): { readonly subcommand: Selected; readonly operands: readonly string[] } {
  const [name = '', ...operands] = positionals;
  const subcommand = Object.hasOwn(subcommands, name) ? subcommands[name] : undefined;
  if (subcommand === undefined) {
    const names = Object.keys(subcommands);
    const similar = findSimilarName(name, names)?.name;
    const problem = name === '' ? 'missing subcommand' : `unknown subcommand: ${name}`;
    const advice = similar ? `Did you mean "${similar}"?` : `Use "eddy ${command} ${names.join('|')}"${hint}`;
    throw new UsageError(`${problem}. ${advice}`);
  }
  const missing = subcommand.operands.find((_, index) => !operands[index]);
  if (missing !== undefined) throw new UsageError(`${command} ${name}: missing ${missing}`);
  const extra = operands[subcommand.operands.length];
  if (extra !== undefined) throw new UsageError(`${command} ${name}: unexpected argument: ${extra}`);
  const accepted = [...commonOptions, ...subcommand.options];
  const foreign = Object.keys(values).find((option) => !accepted.includes(option));
  if (foreign !== undefined) throw new UsageError(`${command} ${name} does not accept --${foreign}`);
  return { subcommand, operands };
}

/** Prints the text, or one line of JSON for each object. */
export async function printResult(
  format: OutputFormat,
  objects: readonly object[],
  text: string,
): Promise<void> {
  await writeStdout(
    format === 'json' ? objects.map((item) => `${stringifyWithOffsets(item)}\n`).join('') : text,
  );
}

/** Like `printResult`, for the results of `formatTable`. */
export async function printTables(
  format: OutputFormat,
  objects: readonly object[],
  tables: readonly string[],
): Promise<void> {
  if (format === 'json') await printResult(format, objects, '');
  else await writeStyled(tables.filter((table) => table !== '').join('\n'));
}

/** A preview goes to standard error, like the prompt, so that it is visible when the result is piped. */
export function printPreview(text: string): void {
  process.stderr.write(escapeControls(text));
}

/** Formats a number with a noun whose plural ends with "s". */
export function countOf(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** @throws {UsageError} unless the text is a whole number from 1 to `max` */
export function parseCount(option: string, text: string | undefined, max: number): number | undefined {
  if (text === undefined) return undefined;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= max) return Number(text);
  throw new UsageError(`${option} ${text}: expected a number from 1 to ${max}`);
}
