/** When the window closes, VS Code rejects its pending calls, such as an open dialog, with this error. */
export function isCanceled(error: unknown): boolean {
  return error instanceof Error && error.name === 'Canceled';
}
