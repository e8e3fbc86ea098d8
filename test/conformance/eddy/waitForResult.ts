/** Collects the output of a CLI process. Unlike `terminal.ts`, this module does not start the shared cluster. */
import assert from 'node:assert/strict';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { waitForProcess } from '../deadline.ts';

export interface CliResult {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export async function waitForResult(child: ChildProcess): Promise<CliResult> {
  const { stdout, stderr } = child;
  assert.ok(stdout !== null && stderr !== null);
  const closed = Promise.all([text(stdout), text(stderr), once(child, 'close')]);
  const [output, errorOutput] = await waitForProcess(describeExit(child), child, closed);
  return { code: child.exitCode, stdout: output, stderr: errorOutput };
}

export function describeExit({ spawnargs }: ChildProcess): string {
  return `the exit of ${spawnargs.slice(1).join(' ')}`;
}
