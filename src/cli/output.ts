/** What a command says, and to whom: results on standard output, everything else on standard error. */
/** Whoever read the output has seen enough, as `head` does: that is no failure. */
export function exitOnBrokenPipe(): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
    process.exit(0);
  });
}

/** For a command whose exit code is its result: it goes on to its end, though nobody reads. */
export function ignoreBrokenPipe(): void {
  process.stdout.removeAllListeners('error').on('error', () => {});
}

/** Resolves when it is written: whoever takes it sets the pace, and bytes may be used again. */
export async function writeStdout(text: string | Uint8Array): Promise<void> {
  if (text.length > 0) await new Promise<void>((resolve) => process.stdout.write(text, () => resolve()));
}

export function printError(message: string): void {
  process.stderr.write(`eddy: ${message}\n`);
}

/** A terminal that somebody looks at; undefined for a file or another program. */
export interface TerminalInfo {
  /** As it is at the moment: windows change their size. */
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
    // Without colours where NO_COLOR says so.
    isColoured: stdout.hasColors(),
  };
}
