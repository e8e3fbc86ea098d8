/**
 * Identifies a process by its PID, start time and host. A PID alone is not enough, because a lock file can
 * outlive the process, the PID can be reused, and containers have separate PID spaces.
 */

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { errorCode } from '../base/errors.ts';

export interface ProcessIdentity {
  readonly pid: number;
  /** The start time in a platform-specific format, or undefined if it is unavailable. */
  readonly startTime: string | undefined;
  /** Undefined on platforms where the host name is not stable. */
  readonly host: string | undefined;
}

const unknownField = '-';

/** Returns the identity of this process in the format of `parseProcess`. */
export function formatCurrentProcess(): string {
  return `${process.pid} ${getHostName() ?? unknownField} ${readStartTime(process.pid) ?? unknownField}`;
}

/** Returns undefined if the text is malformed. A bare PID is accepted. */
export function parseProcess(text: string): ProcessIdentity | undefined {
  const [, pid, hostField = unknownField, startField = unknownField] =
    /^(\d+)(?: (\S+) (.+))?$/.exec(text) ?? [];
  if (pid === undefined) return undefined;
  const parseField = (field: string): string | undefined => (field === unknownField ? undefined : field);
  return { pid: Number(pid), host: parseField(hostField), startTime: parseField(startField) };
}

/**
 * Returns true if the process may still be running. A process on another host is always assumed to be
 * running. If a lock file contains this process's own PID, the lock is stale, because a process never
 * acquires a lock twice.
 */
export function isRunning({ pid, startTime: recordedStart, host: recordedHost }: ProcessIdentity): boolean {
  if (recordedHost !== undefined && recordedHost !== getHostName()) return true;
  if (pid === process.pid || !exists(pid)) return false;
  const actualStart = recordedStart === undefined ? undefined : readStartTime(pid);
  return actualStart === undefined || actualStart === recordedStart;
}

export function describeProcess({ pid, host: recordedHost }: ProcessIdentity): string {
  return recordedHost === undefined || recordedHost === getHostName()
    ? `process ${pid}`
    : `process ${pid} on ${recordedHost}`;
}

/**
 * Returns the host name on Linux only, where it distinguishes containers. On macOS it changes with the
 * network.
 */
function getHostName(): string | undefined {
  return process.platform === 'linux' ? hostname() : undefined;
}

function exists(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return errorCode(error) === 'EPERM';
  }
}

/** Returns a start time that does not change when the system clock is set. */
function readStartTime(pid: number): string | undefined {
  try {
    if (process.platform === 'linux') {
      const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
      const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
      // Field 22 is the start time. Skip past field 2, the program name, which can contain any character.
      const ticks = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19];
      return `${boot}/${ticks}`;
    }
    if (process.platform === 'darwin')
      return (
        execFileSync('ps', ['-o', 'lstart=', '-p', String(pid)], { encoding: 'utf8' }).trim() || undefined
      );
  } catch {
    // Fall back to the PID alone.
  }
  return undefined;
}
