/** Locates Eddy's folder in the user's cache folder, following the convention of each platform. */
import { homedir } from 'node:os';
import { join } from 'node:path';

export function getUserCacheFolder(): string {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env;
  if (XDG_CACHE_HOME) return join(XDG_CACHE_HOME, 'eddy');
  if (process.platform === 'win32' && LOCALAPPDATA) return join(LOCALAPPDATA, 'eddy', 'cache');
  return join(homedir(), process.platform === 'darwin' ? 'Library/Caches' : '.cache', 'eddy');
}
