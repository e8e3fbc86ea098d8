/**
 * Names a process so that no other is taken for it: by its number, which is given again after its end, by
 * when it began, and by the machine or container whose numbers these are. A lock on a disk outlives all
 * three.
 */

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { errorCode } from '../base/errors.ts';

export interface ProcessIdentity {
  readonly pid: number;
  /** The system's own words for when it began; undefined where nobody tells. */
  readonly startTime: string | undefined;
  /** Undefined where the name is none to rely on. */
  readonly host: string | undefined;
}

const unknownField = '-';

/** This process, as `parseProcess` reads it again. */
export function formatCurrentProcess(): string {
  return `${process.pid} ${getHostName() ?? unknownField} ${readStartTime(process.pid) ?? unknownField}`;
}

/** @returns undefined for what names no process. A number alone does, too */
export function parseProcess(text: string): ProcessIdentity | undefined {
  const [, pid, hostField = unknownField, startField = unknownField] =
    /^(\d+)(?: (\S+) (.+))?$/.exec(text) ?? [];
  if (pid === undefined) return undefined;
  const parseField = (field: string): string | undefined => (field === unknownField ? undefined : field);
  return { pid: Number(pid), host: parseField(hostField), startTime: parseField(startField) };
}

/**
 * Whether it may still live; of another machine's nobody here can say that it does not. What names this very
 * process is left over: it asks for nothing that it has.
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
 * A Mac's name changes with the network it is in; containers, whose numbers mean nothing to each other, are
 * Linux's.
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

/** Never by the clock, which may be set while a process lives. */
function readStartTime(pid: number): string | undefined {
  try {
    if (process.platform === 'linux') {
      const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
      const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
      // The 22nd field; the second is the program's name, which may hold anything.
      const ticks = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19];
      return `${boot}/${ticks}`;
    }
    if (process.platform === 'darwin')
      return (
        execFileSync('ps', ['-o', 'lstart=', '-p', String(pid)], { encoding: 'utf8' }).trim() || undefined
      );
  } catch {
    // Without it the number has to do.
  }
  return undefined;
}
