/** Publishes a project's initial messages by running the `.kafka` files that its cluster file lists. */
import { resolve } from 'node:path';
import { englishLocalizer } from '../base/localizer.ts';
import type { ActionResult } from '../run/outcome.ts';
import { type RunInput, readRunInput } from '../run/readRunInput.ts';
import { runFile } from '../run/runFile.ts';
import type { TargetCluster } from './clusterPlan.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';

export interface SeedTarget extends TargetCluster {
  /** The name of a variable set in `.eddy/environments.json`. Defaults to the ID of the cluster's profile. */
  readonly environment?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A seed file is invalid, or one of its blocks failed. The message names the file and the line. */
export class SeedError extends Error {
  override readonly name = 'SeedError';
}

/**
 * Runs the seed files in order, and stops at the first failure. All files are checked before the first
 * message is published.
 * @throws {SeedError}
 */
export async function seedCluster(file: LoadedClusterFile, target: SeedTarget): Promise<void> {
  for (const input of await checkSeeds(file, target)) await runSeed(input, target);
}

/**
 * Removes all messages and seeds again. An invalid seed file is reported before any message is removed.
 * @throws {SeedError}
 */
export async function reseedCluster(
  file: LoadedClusterFile,
  target: SeedTarget,
  removeMessages: () => Promise<void>,
): Promise<void> {
  await checkSeeds(file, target);
  await removeMessages();
  await seedCluster(file, target);
}

/**
 * Loads the seed files and checks their syntax, variables and `@cluster:` lines. It publishes nothing.
 * @throws {SeedError}
 */
export async function checkSeeds(
  { root, content }: LoadedClusterFile,
  target: SeedTarget,
): Promise<readonly RunInput[]> {
  const inputs: RunInput[] = [];
  for (const path of content.seed ?? []) {
    const input = await readRunInput(resolve(root, path), target.environment ?? target.service.profile.id);
    if ('failure' in input) throw new SeedError(input.failure);
    // A run that ends before the first line only reports the problems of the file.
    await runSeed(input, target, -1);
    inputs.push(input);
  }
  return inputs;
}

async function runSeed(
  { path, file, ...input }: RunInput,
  { service, registry, signal = new AbortController().signal }: SeedTarget,
  lastLine?: number,
): Promise<void> {
  const after = ({ state, line, text }: ActionResult): void => {
    if (state === 'failed' || state === 'errored') throw new SeedError(`${path}:${line + 1}: ${text}`);
  };
  const variables = { ...input.variables, now: Date.now() };
  const context = {
    ...input,
    variables,
    service,
    registry,
    signal,
    brokers: undefined,
    l10n: englishLocalizer,
  };
  await runFile(file, context, { lastLine, after });
  signal.throwIfAborted();
}
