/** Checks the path of an Electron executable that the user has passed to a test command. */
import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';

/** Prints the versions, and returns the real path. Exits with code 2 if the file is not Electron. */
export function resolveElectron(path: string): string {
  // npm runs a script in the project's root, and passes the user's folder in this variable.
  const executable = resolve(process.env.INIT_CWD ?? '', path);
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1' };
  const readOutput = (...args: readonly string[]): string =>
    spawnSync(executable, args, { env, encoding: 'utf8', timeout: 60_000 }).stdout?.trim() ?? '';
  const nodeVersion = readOutput('--version');
  // An editor's shell command, such as `code`, prints no "v". With other arguments, it would open a window.
  const version = /^v\d/.test(nodeVersion) ? readOutput('-p', "process.versions.electron ?? ''") : '';
  if (version === '') {
    console.error(`${executable} is not an Electron executable that can run as Node.
Pass the program itself, and not its folder or its shell command. For example:
  Linux    /usr/share/code/code
  macOS    /Applications/NAME.app/Contents/MacOS/PROGRAM
  Windows  Code.exe in the installation folder`);
    process.exit(2);
  }
  console.log(`Electron ${version}, Node ${nodeVersion.slice(1)}`);
  return realpathSync(executable);
}
