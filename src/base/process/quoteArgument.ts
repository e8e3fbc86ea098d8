/** Quotes an argument of a command that the user copies into a shell. */

/**
 * POSIX shells and PowerShell escape an apostrophe differently, so double quotes are used if they are safe.
 */
export function quoteArgument(argument: string): string {
  if (/^[\w./:-]+$/.test(argument)) return argument;
  const text = argument.replace(/[\p{Cc}\u2028\u2029\uFFFD]/gu, '*');
  if (text.includes("'") && !/["$`\\!“”„]/.test(text)) return `"${text}"`;
  return `'${text.replaceAll("'", "'\\''")}'`;
}
