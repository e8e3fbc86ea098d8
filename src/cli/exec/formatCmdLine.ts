/** Formats a program and its arguments as a command line for cmd.exe. */

export function formatCmdLine(program: string, args: readonly string[]): string {
  return [formatProgram(program), ...args.map(formatArgument)].join(' ');
}

/**
 * cmd.exe ends an unquoted name at a slash or an equals sign. A plain name stays unquoted, because a batch
 * file that is found on the PATH by a quoted name gets the wrong folder in `%~dp0`.
 */
function formatProgram(program: string): string {
  const path = program.replaceAll('/', '\\');
  return path.includes('=') ? quote(path) : formatArgument(path);
}

function formatArgument(argument: string): string {
  return /^[\w.:=/\\-]+$/.test(argument) ? argument : quote(argument);
}

function quote(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}
