/** Returns true if the process runs, and the user may control it. Signal 0 has no effect on the process. */
export function isOwnProcess(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
