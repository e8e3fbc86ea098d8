/** Finds processes on Linux. The socket table has a connection's inode, and its owner has a link to it. */
import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { readdir, readFile, readlink } from 'node:fs/promises';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { createProcDebuggerCheck } from './createProcDebuggerCheck.ts';
import { getSocketKey, type ProcessLaunch, type ProcessSource, type SocketPorts } from './processSource.ts';

/** Descriptors are read synchronously and in slices, because the thread pool needs more CPU time. */
const readsPerSlice = 200;
const maxReads = 200_000;
/** An established connection within one address. Captures the address, both ports, the user and the inode. */
const socketRow = /: (\w+):(\w{4}) \1:(\w{4}) 01 \S+ \S+ \S+ +(\d+) +\d+ (\d+)/g;

export const procSource: ProcessSource = {
  findOwners,
  readLaunch,
  createDebuggerCheck: createProcDebuggerCheck,
};

async function findOwners(sockets: readonly SocketPorts[]): Promise<ReadonlyMap<string, number>> {
  const keysByLink = await readSocketLinks(new Set(sockets.map(getSocketKey)));
  const owners = new Map<string, number>();
  const pids = (await readdir('/proc')).map(Number).filter(Number.isInteger);
  let readCount = 0;
  // A new connection usually belongs to a recent process.
  for (const pid of pids.sort((a, b) => b - a)) {
    if (++readCount % readsPerSlice === 0) await nextTurn();
    for (const descriptor of listOwnDescriptors(pid)) {
      if (owners.size === keysByLink.size || readCount >= maxReads) return owners;
      const link = readDescriptor(pid, descriptor);
      const key = keysByLink.get(link);
      if (key !== undefined && !mayBeInherited(pid, descriptor, link)) owners.set(key, pid);
      if (++readCount % readsPerSlice === 0) await nextTurn();
    }
  }
  return owners;
}

/** Returns the keys of the user's own sockets, by the target of their links. */
async function readSocketLinks(keys: ReadonlySet<string>): Promise<ReadonlyMap<string, string>> {
  const keysByLink = new Map<string, string>();
  const addRows = (table: string): void => {
    for (const [, , local, remote, userId, inode] of table.matchAll(socketRow)) {
      const key = getSocketKey({ clientPort: Number(`0x${local}`), brokerPort: Number(`0x${remote}`) });
      if (keys.has(key) && Number(userId) === process.geteuid?.()) keysByLink.set(`socket:[${inode}]`, key);
    }
  };
  addRows(await readFile('/proc/net/tcp', 'latin1'));
  // Java uses IPv6 sockets even for 127.0.0.1. The file is missing if IPv6 is disabled.
  if (keysByLink.size < keys.size) addRows(await readFile('/proc/net/tcp6', 'latin1').catch(() => ''));
  return keysByLink;
}

function listOwnDescriptors(pid: number): readonly string[] {
  try {
    if (statSync(`/proc/${pid}`).uid !== process.geteuid?.()) return [];
    return readdirSync(`/proc/${pid}/fd`);
  } catch {
    // The process has ended, or is protected.
    return [];
  }
}

function readDescriptor(pid: number, descriptor: string): string {
  try {
    return readlinkSync(`/proc/${pid}/fd/${descriptor}`);
  } catch {
    // The descriptor was closed.
    return '';
  }
}

function mayBeInherited(pid: number, descriptor: string, link: string): boolean {
  try {
    const parentPid = Number(/^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);
    return readDescriptor(parentPid, descriptor) === link;
  } catch {
    // The process has ended.
    return true;
  }
}

async function readLaunch(pid: number): Promise<ProcessLaunch | undefined> {
  try {
    const [executable, folder, commandLine] = await Promise.all([
      readPath(`/proc/${pid}/exe`),
      readPath(`/proc/${pid}/cwd`),
      readFile(`/proc/${pid}/cmdline`, 'utf8'),
    ]);
    return { executable, folder, args: commandLine.split('\0').slice(1, -1) };
  } catch {
    return undefined;
  }
}

/** Linux marks the path of a running executable that a build has replaced. */
async function readPath(link: string): Promise<string> {
  return (await readlink(link)).replace(/ \(deleted\)$/, '');
}
