/** Runs a program, and shows its output only if it fails. */
import { type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';

/** Rejects with the command line and the complete output, unless the program exits with code 0. */
export async function runQuietly(
  command: string,
  args: readonly string[],
  options: SpawnOptions,
): Promise<void> {
  const child = spawn(command, args, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
  const chunks: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => chunks.push(chunk));
  await once(child, 'close');
  if (child.exitCode === 0) return;
  const status = child.signalCode ?? `exit code ${child.exitCode}`;
  throw new Error(`${[command, ...args].join(' ')} ended with ${status}:\n${Buffer.concat(chunks)}`);
}
