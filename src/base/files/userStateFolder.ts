/** Locates Eddy's folder for the user's private state, following the convention of each platform. */
import { homedir } from 'node:os';
import { join } from 'node:path';

/** `XDG_STATE_HOME` is ignored, because MCP clients start their servers with only a few variables. */
export function getUserStateFolder(): string {
  const byPlatform: Partial<Record<NodeJS.Platform, string>> = {
    win32: 'AppData/Local',
    darwin: 'Library/Application Support',
  };
  const base = byPlatform[process.platform] ?? '.local/state';
  return process.env.EDDY_STATE_DIR || join(homedir(), base, 'eddy');
}
