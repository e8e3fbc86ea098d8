/**
 * Finds the topics that have messages in a data directory. It reads file sizes instead of offsets, because
 * broker configs are chosen before the start, and a high watermark can be too low after a crash.
 */
import { join } from 'node:path';
import { errorCode } from '../../base/errors.ts';
import { readdir, stat } from '../../base/files/retryingFs.ts';

/** These logs have their own cleanup rules, which always retain the current state. */
const internalTopics = new Set([
  '__cluster_metadata',
  '__consumer_offsets',
  '__share_group_state',
  '__transaction_state',
  '_schemas',
]);

/** Returns undefined if the result is unknown. Stray directories count, because they can be restored. */
export async function findNonEmptyTopics(directory: string): Promise<ReadonlySet<string> | undefined> {
  const topics = new Set<string>();
  try {
    const names = await readdir(directory);
    // The next start replaces the logs with those of a snapshot.
    if (names.includes('.eddy-restore')) return undefined;
    for (const name of names) if (/^node-\d+$/.test(name)) await addNodeTopics(join(directory, name), topics);
    return topics;
  } catch (error) {
    if (errorCode(error) === undefined) throw error;
    return undefined;
  }
}

async function addNodeTopics(nodeDirectory: string, topics: Set<string>): Promise<void> {
  for (const name of await readdir(nodeDirectory)) {
    if (!/-(\d+|stray)$/.test(name)) continue;
    // Removes the partition number, and the marker of an alias (see `server/directoryAliases.ts`).
    const topic = name.replace(/\+\d+|-\d+$/g, '');
    if (topics.has(topic) || internalTopics.has(topic)) continue;
    if (await hasRecords(join(nodeDirectory, name))) topics.add(topic);
  }
}

async function hasRecords(partitionDirectory: string): Promise<boolean> {
  for (const name of await readdir(partitionDirectory)) {
    // An interrupted compaction can leave a segment with a second extension.
    if (name.includes('.log') && (await stat(join(partitionDirectory, name))).size > 0) return true;
  }
  return false;
}
