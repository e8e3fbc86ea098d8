/**
 * Reads the lock file of a data directory, and checks whether its holder is still running. The file contains
 * `PID HOST STAMP`. A PID alone is not enough, because a lock file can outlive its process, the PID can be
 * reused, and containers have separate PID spaces.
 *
 * On Linux and macOS, the stamp is the start time of the process. On Windows, Node cannot read that time.
 * There, the holder keeps the file open, and the system closes it when the process ends.
 */

import { execFileSync } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { errorCode } from '../errors.ts';
import { readFile } from '../files/retryingFs.ts';
import { getProcessState } from '../process/processState.ts';

export interface LockHolder {
  readonly path: string;
  readonly text: string;
  readonly pid: number;
  /** The host name, if the holder ran on another machine or in another container. */
  readonly otherHost: string | undefined;
  /** Undefined if it was unavailable. */
  readonly stamp: string | undefined;
}

export const lockFileName = '.lock';

const unknownField = '-';
const heldOpenStamp = 'held-open';
const utcSuffix = ' +0000';
/** libuv's `UV_FS_O_EXLOCK` on Windows. With it, opening fails if any process has the file open. */
const exclusiveOpenFlag = 0x1000_0000;

/** Returns the contents of a lock file that this process holds. */
export function formatCurrentProcess(): string {
  const stamp = process.platform === 'win32' ? heldOpenStamp : readStartTime(process.pid);
  return `${process.pid} ${getHostName() ?? unknownField} ${stamp ?? unknownField}`;
}

/**
 * Returns undefined if the file is missing or malformed.
 * @throws if the file cannot be read, because it may belong to a running process
 */
export async function readLockHolder(path: string): Promise<LockHolder | undefined> {
  try {
    const text = await readFile(path, 'utf8');
    const [, pid, host = unknownField, stamp = unknownField] = /^(\d+) (\S+) (.+)$/.exec(text) ?? [];
    if (pid === undefined) return undefined;
    const otherHost = host === unknownField || host === getHostName() ? undefined : host;
    const knownStamp = stamp === unknownField ? undefined : stamp;
    return { path, text, pid: Number(pid), otherHost, stamp: knownStamp };
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

/**
 * Returns true if the holder may be another running process on this machine. If a lock file contains this
 * process's own PID, the lock is stale, because a process never acquires a lock twice.
 */
export function isRunningLocally({ path, pid, stamp }: LockHolder): boolean {
  if (pid === process.pid || getProcessState(pid) === 'ended') return false;
  if (stamp === undefined) return true;
  if (process.platform === 'win32') return isHeldOpen(path);
  const startTime = readStartTime(pid);
  return startTime === undefined || startTime === stamp;
}

/**
 * Returns the real host name on Linux only, where it distinguishes containers. On macOS it changes with the
 * network. The constant name there is part of the locks that clusters leave after a crash.
 */
function getHostName(): string | undefined {
  if (process.platform === 'darwin') return 'localhost';
  return process.platform === 'linux' ? hostname() : undefined;
}

function isHeldOpen(path: string): boolean {
  try {
    closeSync(openSync(path, exclusiveOpenFlag));
    return false;
  } catch {
    return true;
  }
}

/** Returns a start time that does not depend on the system clock, the locale or the time zone. */
function readStartTime(pid: number): string | undefined {
  try {
    if (process.platform === 'linux') {
      const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
      const status = readFileSync(`/proc/${pid}/stat`, 'utf8');
      // Field 22 is the start time. Skip past field 2, the program name, which can contain any character.
      const ticks = status.slice(status.lastIndexOf(')') + 2).split(' ')[19];
      return `${boot}/${ticks}`;
    }
    if (process.platform === 'darwin') {
      const env = { LC_ALL: 'C', TZ: 'UTC0' };
      const time = execFileSync('/bin/ps', ['-o', 'lstart=', '-p', String(pid)], { encoding: 'utf8', env });
      if (time.trim() !== '') return time.trim() + utcSuffix;
    }
  } catch {
    // Fall back to the PID alone.
  }
  return undefined;
}
