/** Runs the CLI as a child process that connects to the shared cluster. */
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { bootstrapServers } from '../cluster.ts';
import { waitForProcess } from '../deadline.ts';
import { type CliResult, describeExit, waitForResult } from './waitForResult.ts';

const root = join(import.meta.dirname, '..', '..', '..');
/** With Apache Kafka as the cluster, `EDDY_CLI` selects the bundle. It starts much faster than the sources. */
const usesBundle = (process.env.EDDY_CLI ?? process.env.EDDY_CLUSTER) === 'dist';
/** The CLI's entry point. */
export const cli = join(root, usesBundle ? 'dist/cli.cjs' : 'src/cli/cli.ts');

export function start(...args: readonly string[]): ChildProcess {
  return startIn(undefined, args);
}

function startIn(cwd: string | undefined, args: readonly string[]): ChildProcess {
  const [command = '', ...rest] = args;
  // The test's own connection options take precedence.
  const servers = args.includes('--config') ? [] : ['--bootstrap-servers', bootstrapServers().join(',')];
  return spawn(process.execPath, [cli, command, ...servers, ...rest], { cwd });
}

export async function run(args: readonly string[], input = '', cwd?: string): Promise<CliResult> {
  const child = startIn(cwd, args);
  child.stdin?.end(input);
  return await waitForResult(child);
}

/** Runs `first | second`. */
export async function pipe(first: readonly string[], second: readonly string[]): Promise<CliResult> {
  const [reader, publisher] = [start(...first), start(...second)];
  assert.ok(reader.stdout !== null && publisher.stdin !== null && reader.stderr !== null);
  reader.stdout.pipe(publisher.stdin);
  const readerEnd = waitForProcess(describeExit(reader), reader, text(reader.stderr));
  const [readerErrors, result] = await Promise.all([readerEnd, waitForResult(publisher)]);
  assert.equal(readerErrors, '');
  return result;
}

export function outputLines({ stdout }: CliResult): readonly string[] {
  return stdout.split('\n').filter((line) => line !== '');
}
