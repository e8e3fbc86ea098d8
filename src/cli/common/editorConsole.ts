/**
 * Detects the Windows console on the editor's runtime. Electron is not a console program: it cannot read the
 * console, and opens it only for writing, so Node.js does not report a terminal.
 */
import { fstatSync } from 'node:fs';

export const consoleInputHint =
  "On Windows, typed input requires Node.js 22.15 or later on the PATH, because the editor's runtime cannot read the console";

/** Also returns true for NUL. Returns false for a file or a pipe, and on every other runtime. */
export function isEditorConsole(name: 'stdin' | 'stdout'): boolean {
  if (process.platform !== 'win32' || process.versions.electron === undefined) return false;
  if (process[name].isTTY) return false;
  try {
    return fstatSync(name === 'stdin' ? 0 : 1).isCharacterDevice();
  } catch {
    // Windows has no file information for a console or a missing handle.
    return true;
  }
}
