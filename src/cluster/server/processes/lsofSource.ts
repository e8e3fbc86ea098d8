/** Finds processes on macOS. With `-F`, `lsof` prints one field per line, after an identifying letter. */
import { basename } from 'node:path';
import { getSocketKey, type ProcessLaunch, type ProcessSource, type SocketPorts } from './processSource.ts';
import { runSystemTool } from './runSystemTool.ts';

/** Without a UTF-8 locale, both tools escape the letters outside ASCII. */
const toolEnvironment = {
  PATH: '/usr/sbin:/usr/bin:/bin',
  LC_ALL: process.platform === 'darwin' ? 'en_US.UTF-8' : 'C.UTF-8',
};

export const lsofSource: ProcessSource = { findOwners, readLaunch };

async function findOwners(sockets: readonly SocketPorts[]): Promise<ReadonlyMap<string, number>> {
  const ports = new Set(sockets.map(({ brokerPort }) => brokerPort));
  const output = await runLsof(`-iTCP:${[...ports].join(',')}`);
  const holders: { readonly key: string; readonly pid: number; readonly parentPid: number }[] = [];
  let pid = 0;
  let parentPid = 0;
  for (const line of output.split('\n')) {
    if (line.startsWith('p')) pid = Number(line.slice(1));
    if (line.startsWith('R')) parentPid = Number(line.slice(1));
    const match = /^n(.+):(\d+)->\1:(\d+)$/.exec(line);
    if (match === null) continue;
    const key = getSocketKey({ clientPort: Number(match[2]), brokerPort: Number(match[3]) });
    holders.push({ key, pid, parentPid });
  }
  const held = new Set(holders.map((holder) => `${holder.pid} ${holder.key}`));
  const owners = holders.filter((holder) => !held.has(`${holder.parentPid} ${holder.key}`));
  return new Map(owners.map((owner) => [owner.key, owner.pid]));
}

async function readLaunch(pid: number): Promise<ProcessLaunch | undefined> {
  const files = await runLsof('-p', String(pid), '-d', 'cwd,txt');
  const [executable, ...mapped] = [...files.matchAll(/^ftxt\nn(.+)$/gm)].map(([, path = '']) => path);
  if (executable === undefined) return undefined;
  const folder = /^fcwd\nn(.+)$/m.exec(files)?.[1];
  const commandLine = await runSystemTool('ps', ['-ww', '-o', 'args=', '-p', String(pid)], toolEnvironment);
  // The executable's path can contain spaces.
  const [, ...args] = commandLine.trim().replace(executable, 'executable').split(' ');
  return { executable, folder, args, isSplitAtSpaces: true, libraries: mapped.map((path) => basename(path)) };
}

function runLsof(...selection: readonly string[]): Promise<string> {
  const ownProcesses = ['-a', '-u', String(process.geteuid?.())];
  return runSystemTool('lsof', ['-nPw', '-FpRfn', ...ownProcesses, ...selection], toolEnvironment);
}
