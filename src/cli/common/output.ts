/** Output of the commands. Results go to standard output, and everything else goes to standard error. */
import { escapeUnprintable } from '../../base/text/textWidth.ts';
import { isEditorConsole } from './editorConsole.ts';
import { clearProgress, hideProgressForOutput } from './terminalProgress.ts';

/**
 * Makes the process exit with code 0 when the next program in a pipeline, such as `head`, closes the pipe.
 */
export function exitOnBrokenPipe(): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
    process.exit(0);
  });
}

/**
 * Makes the process continue when the next program in a pipeline closes the pipe. Commands use this if their
 * main result is the exit code.
 */
export function ignoreBrokenPipe(): void {
  process.stdout.removeAllListeners('error').on('error', () => {});
}

/**
 * Resolves after the write completes. This applies backpressure, and the caller may then reuse the buffer.
 * On a terminal, control characters are escaped. A file or a pipe receives the exact text.
 */
export async function writeStdout(text: string | Uint8Array): Promise<void> {
  if (!process.stdout.isTTY && !isEditorConsole('stdout')) return await writeStyled(text);
  await writeStyled(escapeControls(typeof text === 'string' ? text : Buffer.from(text).toString()));
}

/** Like `writeStdout`, for text with colours. The caller must have escaped all text from the cluster. */
export async function writeStyled(text: string | Uint8Array): Promise<void> {
  if (text.length === 0) return;
  hideProgressForOutput();
  await new Promise<void>((resolve) => process.stdout.write(text, () => resolve()));
}

/**
 * Prints one line. Line breaks are escaped, because the IDs of groups and clients can contain them. Only the
 * indented frames of a stack trace keep their own lines.
 */
export function printError(message: string): void {
  const lines = message.split(/\n(?= {4}at )/);
  printErrorLines(lines.map(escapeUnprintable).join('\n'));
}

/** Prints a text that has its own line breaks, such as a stack trace or the problems of a file. */
export function printErrorLines(message: string): void {
  clearProgress();
  process.stderr.write(`eddy: ${escapeControls(message)}\n`);
}

/** Like `escapeUnprintable`, but keeps tabs and line endings. */
export function escapeControls(text: string): string {
  return text.replace(/[^\r\n\t]+|\r(?!\n)/g, escapeUnprintable);
}

/** An interactive terminal. There is none if the output goes to a file or a pipe. */
export interface TerminalInfo {
  /** The current width. It changes when the window is resized. */
  readonly columns: number;
  readonly isColoured: boolean;
}

export function getTerminal(): TerminalInfo | undefined {
  const { stdout } = process;
  if (!stdout.isTTY) return undefined;
  return {
    get columns() {
      return stdout.columns || 80;
    },
    // `hasColors` respects NO_COLOR.
    isColoured: stdout.hasColors(),
  };
}
