/**
 * Protects the messages of a stored cluster from changed broker configs in its cluster file. It is for starts
 * that cannot prompt. `prepareCluster` does the same for topic configs.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { lockFileName } from '../../base/storedData/lockHolder.ts';
import type { ServerOptions } from '../../cluster/server/control.ts';
import { findDeletingBrokerConfigs } from '../admin/deletingConfigs.ts';
import { readAppliedFile, writeAppliedFile } from './appliedFile.ts';
import type { ClusterFile, ConfigValues } from './clusterFile.ts';
import { formatConfigChange } from './clusterPlan.ts';
import { findNonEmptyTopics } from './findNonEmptyTopics.ts';

export interface DeletionPolicy {
  /** Whether to apply the changes that can delete messages. */
  readonly allowsDeletion: boolean;
  /** Receives each such change that is not applied, as a phrase. */
  onSkipped(change: string): void;
}

export interface GuardedStart {
  readonly options: ServerOptions;
  /** Stores the configs for the next start. Call it when the cluster has locked its directory. */
  recordStart(): Promise<void>;
}

/** Returns the options with the previous values of the broker configs that must not change. */
export async function guardStoredCluster(
  file: ClusterFile,
  options: ServerOptions,
  { allowsDeletion, onSkipped }: DeletionPolicy,
  log: (message: string) => void,
): Promise<GuardedStart> {
  const directory = options.storage?.directory;
  if (directory === undefined) return { options, recordStart: async () => {} };
  const { configs: after = {}, topics = {} } = file;
  const previous = await readPreviousFile(directory, file);
  const { configs: before = {} } = previous;
  const newTopics = Object.keys(topics).filter((topic) => !Object.hasOwn(previous.topics ?? {}, topic));
  if (newTopics.length > 0) log(`new topics in the cluster file: ${newTopics.join(', ')}`);
  // An explicit option overrides the file, so the file's value has no effect.
  const isFromFile = (name: string): boolean => String(options.configs?.[name]) === String(after[name]);
  let deleting = findDeletingBrokerConfigs(before, after);
  if (deleting.length > 0 && (await isKnownToBeEmpty(directory))) deleting = [];
  for (const name of deleting.filter(isFromFile)) {
    const change = `set broker config ${formatConfigChange(name, before[name], after[name])}`;
    if (allowsDeletion) log(`applying a change that can delete messages: ${change}`);
    else onSkipped(change);
  }
  const skipped = allowsDeletion ? [] : deleting;
  const content = { configs: revertConfigs(after, before, skipped), topics };
  return {
    options: {
      ...options,
      configs: revertConfigs(options.configs ?? {}, before, skipped.filter(isFromFile)),
    },
    recordStart: () => writeAppliedFile(directory, { content }),
  };
}

/** Messages without an applied file are from a start without a cluster file. */
async function readPreviousFile(directory: string, file: ClusterFile): Promise<ClusterFile> {
  const applied = await readAppliedFile(directory);
  if (applied !== undefined) return applied.content;
  const hasMessages = Boolean((await findNonEmptyTopics(directory))?.size);
  return hasMessages ? { ...file, configs: {} } : file;
}

async function isKnownToBeEmpty(directory: string): Promise<boolean> {
  // The previous process can still write messages while this start waits for its lock.
  if (existsSync(join(directory, lockFileName))) return false;
  return (await findNonEmptyTopics(directory))?.size === 0;
}

function revertConfigs(
  configs: ConfigValues,
  before: ConfigValues,
  names: readonly string[],
): Record<string, string> {
  const entries = [
    ...Object.entries(configs).filter(([name]) => !names.includes(name)),
    ...Object.entries(before).filter(([name]) => names.includes(name)),
  ];
  return Object.fromEntries(entries.map(([name, value]) => [name, String(value)]));
}
