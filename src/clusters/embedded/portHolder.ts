/**
 * Who listens on a port, where the system tells without a tool: Linux, from /proc. Elsewhere, and for
 * processes of other users, the answer is that nobody knows. It knows no VS Code.
 */
import { readdir, readFile, readlink } from 'node:fs/promises';

export interface PortHolder {
  readonly pid: number;
  /** `extensionHost` = a window of the editor; `process` = anything else. */
  readonly kind: 'extensionHost' | 'process';
  /** The file name of what runs, e.g. `java`. */
  readonly command: string;
}

/** `proc` is where the system shows its processes; tests hand in a folder of their own. */
export async function findPortHolder(port: number, proc = '/proc'): Promise<PortHolder | undefined> {
  const inodes = await listeningInodes(port, proc);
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
 * Socket inodes in state LISTEN on the port; the columns are local address, state (0A = LISTEN) and inode.
 */
async function listeningInodes(port: number, proc: string): Promise<ReadonlySet<string>> {
  const suffix = `:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  const inodes = new Set<string>();
  for (const table of ['net/tcp', 'net/tcp6']) {
    const text = await readFile(`${proc}/${table}`, 'utf8').catch(() => '');
    for (const commandLine of text.split('\n').slice(1)) {
      const columns = commandLine.trim().split(/\s+/);
      const [, local, , state, , , , , , inode] = columns;
      if (local?.endsWith(suffix) === true && state === '0A' && inode !== undefined) {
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
  // On a desktop all that VS Code starts by Electron's utility processes looks alike: only the program tells
  // whose it is. Their words are one text with spaces, since Chromium writes its own over them.
  const isUtility = commandLine.includes('--utility-sub-type=node.mojom.NodeService');
  const isExtensionHost = /--type=extensionHost\b|extensionHostProcess/.test(commandLine);
  const kind = isExtensionHost || (isUtility && program === ownProgram) ? 'extensionHost' : 'process';
  const executable = program ?? commandLine.split('\0')[0];
  return { pid, kind, command: executable?.split('/').at(-1) ?? '' };
}

function readExecutablePath(folder: string): Promise<string | undefined> {
  return readlink(`${folder}/exe`).catch(() => undefined);
}
