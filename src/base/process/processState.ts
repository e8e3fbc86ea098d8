/** Checks whether a process is running. */
import { errorCode } from '../errors.ts';

/** Returns false if the process has ended or belongs to another user. */
export function isOwnProcess(pid: number): boolean {
  return getProcessState(pid) === 'own';
}

/** A `foreign` process is running, but the user may not control it. Signal 0 has no effect on a process. */
export function getProcessState(pid: number): 'own' | 'foreign' | 'ended' {
  try {
    process.kill(pid, 0);
    return 'own';
  } catch (error) {
    return errorCode(error) === 'EPERM' ? 'foreign' : 'ended';
  }
}
