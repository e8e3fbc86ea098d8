/** Publishes a project's initial messages by running the `.kafka` files that its cluster file lists. */
import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { englishLocalizer } from '../../base/localizer.ts';
import { createSendSettings } from '../../client/produce/send/sendSettings.ts';
import { dryRunFile } from '../run/dryRunFile.ts';
import type { ActionResult } from '../run/outcome.ts';
import { type RunInput, readRunInput } from '../run/readRunInput.ts';
import type { RunContext } from '../run/runContext.ts';
import { runFile } from '../run/runFile.ts';
import type { TargetCluster } from './clusterPlan.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';

export interface SeedTarget extends TargetCluster {
  /** The name of a variable set in `.eddy/environments.json`. Defaults to the ID of the cluster's profile. */
  readonly environment?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

interface ReseedTarget extends SeedTarget {
  /** Receives each warning, with its file and line. */
  log(warning: string): void;
}

type SeedRun = SeedTarget & Pick<RunContext, 'sendSettings' | 'assumesEmptyTopics'>;

/** A seed file is invalid, or one of its blocks failed. The message names the file and the line. */
export class SeedError extends Error {
  override readonly name = 'SeedError';
}

/**
 * Runs the seed files in order, and stops at the first failure. All messages are encoded before the first
 * one is published. Returns the warnings, each with its file and line.
 * @throws {SeedError}
 */
export async function seedCluster(file: LoadedClusterFile, target: SeedTarget): Promise<readonly string[]> {
  // The settings retain each topic's evidence, so the files are published with the schemas of the dry run.
  const run = { ...target, sendSettings: createSendSettings(target.service, {}, () => {}) };
  const warnings: string[] = [];
  for (const input of await dryRunSeeds(file, run)) warnings.push(...(await runSeed(input, run)));
  return warnings;
}

/**
 * Removes all messages and seeds again. All seed messages are encoded before any message is removed.
 * @throws {SeedError}
 */
export async function reseedCluster<Result>(
  file: LoadedClusterFile | undefined,
  target: ReseedTarget,
  removeMessages: () => Promise<Result>,
): Promise<Result> {
  const run = { ...target, assumesEmptyTopics: true };
  const inputs = file === undefined ? [] : await dryRunSeeds(file, run);
  const result = await removeMessages();
  for (const input of inputs) {
    for (const warning of await runSeed(input, run)) target.log(warning);
  }
  return result;
}

/**
 * Loads the seed files and checks their syntax, variables and `@cluster:` lines.
 * It needs no topics or schemas.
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

/**
 * Checks the files and encodes all their messages. The bytes are discarded, because a message can contain the
 * time or the offset of an earlier one.
 */
async function dryRunSeeds(file: LoadedClusterFile, target: SeedRun): Promise<readonly RunInput[]> {
  const inputs = await checkSeeds(file, target);
  for (const input of inputs) {
    const blocker = await dryRunFile(input.file, createContext(input, target));
    target.signal?.throwIfAborted();
    if (blocker !== undefined) throw new SeedError(`${input.path}:${blocker.line + 1}: ${blocker.text}`);
  }
  return inputs;
}

/** Returns the warnings. */
async function runSeed(input: RunInput, target: SeedRun, lastLine?: number): Promise<readonly string[]> {
  const after = ({ state, line, text }: ActionResult): void => {
    if (state === 'failed' || state === 'errored') throw new SeedError(`${input.path}:${line + 1}: ${text}`);
  };
  const results = await runFile(input.file, createContext(input, target), { lastLine, after });
  target.signal?.throwIfAborted();
  return results.flatMap(({ line, warnings = [] }) =>
    warnings.map((text) => `${input.path}:${line + 1}: ${text}`),
  );
}

/** All runs of one input generate the same random data, so the dry run checks the data that is published. */
function createContext(
  { variables, choices, folder }: RunInput,
  { service, registry, sendSettings, assumesEmptyTopics, signal = new AbortController().signal }: SeedRun,
): RunContext {
  let blockCount = 0;
  return {
    variables: { ...variables, results: new Map(), generated: new Map(), now: Date.now() },
    nextRandomSeed: () => deriveRandomSeed(variables.seed, blockCount++),
    sendSettings,
    assumesEmptyTopics,
    choices,
    folder,
    service,
    registry,
    signal,
    brokers: undefined,
    l10n: englishLocalizer,
  };
}

/** The messages of a block use consecutive random seeds, so those of two blocks must be far apart. */
function deriveRandomSeed(baseSeed: number, blockIndex: number): number {
  return createHash('sha256').update(`${baseSeed} ${blockIndex}`).digest().readUInt32BE() >>> 1;
}
