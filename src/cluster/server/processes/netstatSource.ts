/** Finds processes on Windows. Its tools translate headings and states, so only the values are parsed. */
import { win32 } from 'node:path';
import { isOwnProcess } from '../../../base/process/processState.ts';
import { getRuntime } from './findProgram.ts';
import { getSocketKey, type ProcessSource } from './processSource.ts';
import { runSystemTool } from './runSystemTool.ts';

/** A connection within one address. A state can have several words, and a closed connection has PID 0. */
const socketRow = /^ *TCP +(\S+):(\d+) +\1:(\d+) .* ([1-9]\d*) *$/gm;

export function createNetstatSource(run = runWindowsTool): ProcessSource {
  return {
    async findOwners(sockets) {
      const keys = new Set(sockets.map(getSocketKey));
      const rows = [...(await run('netstat.exe', ['-ano'])).matchAll(socketRow)];
      if (rows.length === 0) throw new Error('netstat listed no connection with a process ID');
      const owners = new Map<string, number>();
      for (const [, , local, remote, pid] of rows) {
        const key = getSocketKey({ clientPort: Number(local), brokerPort: Number(remote) });
        if (keys.has(key) && isOwnProcess(Number(pid))) owners.set(key, Number(pid));
      }
      return owners;
    },
    async readLaunch(pid) {
      const query = ['/fo', 'csv', '/nh', '/fi', `PID eq ${pid}`];
      const output = await run('tasklist.exe', query);
      const executable = new RegExp(`^"([^"]+)","${pid}"`, 'm').exec(output)?.[1];
      if (executable === undefined) return undefined;
      const launch = { executable, args: [] };
      if (getRuntime(launch) !== 'java') return launch;
      // The modules show whether the JDWP agent is loaded. After a failure, only that is unknown.
      const modules = await run('tasklist.exe', [...query, '/m']).catch(() => '');
      return { ...launch, libraries: modules.match(/[\w.-]+\.dll/gi) ?? [] };
    },
  };
}

/** Without the full path, Windows would prefer a file with that name in the working folder. */
function runWindowsTool(name: string, args: readonly string[]): Promise<string> {
  return runSystemTool(win32.join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', name), args);
}
