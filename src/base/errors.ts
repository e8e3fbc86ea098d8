/** Reads the message, stack and code of a thrown value, which can have any type. */

export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Returns the stack trace, or the message if there is none. Use it for unexpected errors. */
export function errorStack(error: unknown): string {
  return (error instanceof Error ? error.stack : undefined) ?? errorMessage(error);
}

/** Returns the code of a Node.js error, such as `ENOENT`. */
export function errorCode(error: unknown): string | undefined {
  const code = (error as { readonly code?: unknown } | null | undefined)?.code;
  return typeof code === 'string' ? code : undefined;
}

/** Thrown for invalid arguments of a command or a tool. The command line exits with code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}
