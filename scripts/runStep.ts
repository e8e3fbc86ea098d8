/** Prints one line for a step of `npm start`. */

export interface StepOutput {
  readonly isTTY?: boolean;
  write(text: string): unknown;
}

const clearLine = '\r\x1b[K';

/**
 * Prints the title, and then the duration or the failure. In a terminal, each progress text replaces the
 * previous one. In a file or pipe, it is appended to the line.
 */
export async function runStep<Result>(
  title: string,
  action: (showProgress: (text: string) => void) => Promise<Result>,
  output: StepOutput = process.stdout,
): Promise<Result> {
  const startMs = performance.now();
  const label = `${title}...`;
  const show = (text: string): void =>
    void output.write(output.isTTY ? `${clearLine}${label} ${text}` : ` ${text}`);
  output.write(label);
  try {
    const result = await action(show);
    show(`done (${((performance.now() - startMs) / 1_000).toFixed(1)} s)\n`);
    return result;
  } catch (error) {
    show('failed\n');
    throw error;
  }
}
