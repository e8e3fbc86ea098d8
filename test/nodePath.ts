import { execFileSync } from 'node:child_process';

/** The executable of Node itself. In `npm test -- --electron`, `process.execPath` is Electron. */
export const nodePath: string =
  process.versions.electron === undefined
    ? process.execPath
    : execFileSync('node', ['-p', 'process.execPath'], { encoding: 'utf8' }).trim();
