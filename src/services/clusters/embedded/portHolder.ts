/**
 * Finds the process that listens on a port, using /proc on Linux. It finds nothing on other platforms, or for
 * processes of other users.
 */
import { readdir, readFile, readlink } from 'node:fs/promises';

export interface PortHolder {
  readonly pid: number;
  /** `extensionHost` is another editor window, and `process` is any other program. */
  readonly kind: 'extensionHost' | 'process';
  /** The name of the executable, such as `java`. */
  readonly command: string;
}

/** @param proc the mount point of procfs; tests pass their own folder */
export async function findPortHolder(port: number, proc = '/proc'): Promise<PortHolder | undefined> {
  const inodes = await findListeningInodes(port, proc);
  if (inodes.size === 0) {
    return undefined;
  }
  const entries = await readdir(proc).catch(() => []);
  for (const pid of entries.filter((name) => /^\d+$/.test(name))) {
    if (await hasOpenSocket(inodes, `${proc}/${pid}/fd`)) {
      return await describeHolder(Number(pid), proc);
    }
  }
  return undefined;
}

/**
 * Returns the inodes of the sockets that listen on the port. The columns used are local address, state (0A is
 * LISTEN) and inode.
 */
async function findListeningInodes(port: number, proc: string): Promise<ReadonlySet<string>> {
  const suffix = `:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  const inodes = new Set<string>();
  for (const table of ['net/tcp', 'net/tcp6']) {
    const text = await readFile(`${proc}/${table}`, 'utf8').catch(() => '');
    for (const line of text.split('\n').slice(1)) {
      const columns = line.trim().split(/\s+/);
      const [, localAddress, , state, , , , , , inode] = columns;
      if (localAddress?.endsWith(suffix) === true && state === '0A' && inode !== undefined) {
        inodes.add(`socket:[${inode}]`);
      }
    }
  }
  return inodes;
}

async function hasOpenSocket(inodes: ReadonlySet<string>, folder: string): Promise<boolean> {
  const descriptors = await readdir(folder).catch(() => []);
  const targets = await Promise.all(descriptors.map((name) => readlink(`${folder}/${name}`).catch(() => '')));
  return targets.some((target) => inodes.has(target));
}

async function describeHolder(pid: number, proc: string): Promise<PortHolder> {
  const commandLine = await readFile(`${proc}/${pid}/cmdline`, 'utf8').catch(() => '');
  const [program, ownProgram] = await Promise.all(
    [pid, 'self'].map((entry) => readExecutablePath(`${proc}/${entry}`)),
  );
  // On desktop, all Electron utility processes have similar arguments, so the executable must be compared
  // too. Chromium rewrites the command line as a single string with spaces.
  const isUtility = commandLine.includes('--utility-sub-type=node.mojom.NodeService');
  const isExtensionHost = /--type=extensionHost\b|extensionHostProcess/.test(commandLine);
  const kind = isExtensionHost || (isUtility && program === ownProgram) ? 'extensionHost' : 'process';
  const executable = program ?? commandLine.split('\0')[0];
  return { pid, kind, command: executable?.split('/').at(-1) ?? '' };
}

function readExecutablePath(folder: string): Promise<string | undefined> {
  return readlink(`${folder}/exe`).catch(() => undefined);
}
