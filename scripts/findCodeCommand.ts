/** Finds the command line of desktop VS Code. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const macCommand = 'Applications/Visual Studio Code.app/Contents/Resources/app/bin/code';

/** Returns the command's name or path, or undefined if VS Code is not found. */
export function findCodeCommand(env: NodeJS.ProcessEnv): string | undefined {
  if (listPathCandidates(env).some(existsSync)) return 'code';
  if (process.platform !== 'darwin') return undefined;
  // On macOS, the command is not on the PATH until the user adds it.
  const folders = env.HOME ? ['/', env.HOME] : ['/'];
  return folders.map((folder) => join(folder, macCommand)).find(existsSync);
}

/** Running the command is no test on Windows, where the shell reports a missing one only in translated text. */
function listPathCandidates({ PATH = '', PATHEXT = '.EXE;.CMD' }: NodeJS.ProcessEnv): string[] {
  const folders = PATH.split(delimiter);
  if (process.platform !== 'win32') return folders.map((folder) => join(folder, 'code'));
  const names = PATHEXT.split(delimiter)
    .filter(Boolean)
    .map((extension) => `code${extension}`);
  return folders.flatMap((folder) => names.map((name) => join(folder.replaceAll('"', ''), name)));
}
