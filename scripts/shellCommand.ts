/**
 * Starts npm, npx and `code` on every platform. On Windows, they are batch files, which only a shell can run.
 */

/**
 * Returns the arguments for `spawn`, `spawnSync` or `execFileSync`. Node.js does not quote the words that it
 * passes to a shell, so a path with a space would become two arguments.
 */
export function shellCommand<const Options extends object>(
  command: string,
  args: readonly string[],
  options: Options,
): [command: string, args: readonly string[], options: Options] {
  if (process.platform !== 'win32') return [command, args, options];
  // A batch file that is found on the PATH under a quoted name cannot locate its own folder.
  const quote = (word: string) => (/^[\w.:/\\-]+$/.test(word) ? word : `"${word.replaceAll('"', '""')}"`);
  return [[command, ...args].map(quote).join(' '), [], { ...options, shell: true }];
}
