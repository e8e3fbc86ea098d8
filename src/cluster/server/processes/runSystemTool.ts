/** Runs a program of the operating system, without a shell. */
import { execFile } from 'node:child_process';

const limits = { timeout: 10_000, maxBuffer: 16 * 1024 * 1024 };

/** Returns the standard output. Exit code 1 is accepted, because `lsof` and `ps` use it for "no match". */
export function runSystemTool(file: string, args: readonly string[], env = process.env): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(file, args, { ...limits, env, windowsHide: true }, (error, stdout) => {
      if (error === null || error.code === 1) resolve(stdout);
      else reject(new Error(`${file} failed with ${error.code ?? error.signal}`));
    });
  });
}
