/** Confirmation of a change, after the command has printed its preview. */
import { createInterface } from 'node:readline';
import { UsageError } from '../../base/errors.ts';
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { consoleInputHint, isEditorConsole } from './editorConsole.ts';

export interface PromptStreams {
  readonly input: NodeJS.ReadableStream & { readonly isTTY?: boolean };
  readonly output: NodeJS.WritableStream & { readonly isTTY?: boolean };
}

/**
 * Returns true if `--yes` was given or the user agrees. Otherwise it reports that nothing was changed, and
 * the command should exit with code 1. The prompt uses standard error, so results can still be piped.
 * @param question a complete question, such as "Delete the topic orders?"
 * @throws {UsageError} if there is neither `--yes` nor a terminal
 */
export async function confirm(
  question: string,
  hasYesOption: boolean | undefined,
  { input, output }: PromptStreams = { input: process.stdin, output: process.stderr },
): Promise<boolean> {
  if (hasYesOption) return true;
  if (isEditorConsole('stdin')) throw new UsageError(`nothing was changed. Add --yes. ${consoleInputHint}`);
  if (!input.isTTY || !output.isTTY)
    throw new UsageError('nothing was changed, because there is no terminal to confirm on. Add --yes');
  const isConfirmed = /^y(es)?$/i.test((await prompt(`${question} [y/N]`, { input, output })) ?? '');
  if (!isConfirmed) output.write('Nothing was changed.\n');
  return isConfirmed;
}

/** Returns the user's trimmed reply, or undefined at the end of the input. */
export async function prompt(
  question: string,
  { input, output }: PromptStreams,
): Promise<string | undefined> {
  output.write(`${escapeUnprintable(question)} `);
  // The terminal edits the line itself, so Ctrl+C still ends the process.
  const lines = createInterface({ input, terminal: false });
  const reply = await lines[Symbol.asyncIterator]().next();
  lines.close();
  return reply.done ? undefined : reply.value.trim();
}
