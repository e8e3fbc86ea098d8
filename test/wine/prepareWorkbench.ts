/** Makes the browser workbench that Linux has installed usable under Wine, which cannot download it. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { basename, join } from 'node:path';
import { codeServerCache, getCodeServerFolder } from '../../scripts/codeServer.ts';
import { replaceNativeModules } from '../../scripts/replaceNativeModules.ts';
import { unpackOnce } from './unpackOnce.ts';

export async function prepareWorkbench(winePrefix: string): Promise<void> {
  // This step needs esbuild, which is installed only for Linux.
  await replaceNativeModules(getCodeServerFolder());
  addWindowsWatcher();
  addRandomLibrary(join(winePrefix, 'drive_c/windows/system32'));
  const cache = join(winePrefix, 'drive_c/Users', userInfo().username, '.cache');
  mkdirSync(cache, { recursive: true });
  symlinkSync(codeServerCache, join(cache, basename(codeServerCache)));
}

/** npm installs the file watcher's binary only for its own platform. */
function addWindowsWatcher(): void {
  const scope = join(getCodeServerFolder(), 'lib/vscode/node_modules/@parcel');
  const { version } = JSON.parse(readFileSync(join(scope, 'watcher/package.json'), 'utf8'));
  unpackOnce(`@parcel/watcher-win32-x64@${version}`, join(scope, 'watcher-win32-x64'));
}

/** VS Code finds files with ripgrep, which imports a function that Wine 8 has only under an older name. */
function addRandomLibrary(systemFolder: string): void {
  const library = 'bcryptprimitives.dll';
  if (existsSync(join(systemFolder, library))) return;
  const definition = [`LIBRARY ${library}`, 'EXPORTS', 'ProcessPrng = advapi32.SystemFunction036', ''];
  writeFileSync(join(systemFolder, 'exports.def'), definition.join('\n'));
  const args = ['-m', 'i386pep', '--shared', '--entry=0', `--output=${library}`, 'exports.def'];
  execFileSync('ld', args, { cwd: systemFolder });
}
