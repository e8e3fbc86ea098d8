/** Thrown for invalid command-line input. The process exits with code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}
