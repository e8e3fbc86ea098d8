/**
 * Decides which window runs a workspace's cluster. After a lost connection, VS Code opens a new remote window
 * while the old extension host keeps running for hours. The new extension host requests the cluster from the
 * old host. The old host hands the cluster over, unless the old window still responds.
 */

import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Disposable } from '../../../base/async/disposable.ts';
import { isRunningLocally, lockFileName, readLockHolder } from '../../../base/storedData/lockHolder.ts';
import { monotonicNow } from '../../../base/time/clock.ts';
import type { ClusterStatus } from './clusterStatus.ts';

/**
 * The window that requests the cluster creates an empty file with this name. If the owner of the cluster does
 * not hand it over, the owner writes the bootstrap servers into the file.
 */
const requestFile = '.wanted';

const pollIntervalMs = 500;
const windowTimeoutMs = 3_000;
const ownerTimeoutMs = 10_000;

export interface ClusterOwner {
  /** The data directory of the cluster that runs in this window, if any. */
  readonly directory: string | undefined;
  readonly status: ClusterStatus;
  onDidChangeStatus(listener: () => void): Disposable;
  /** Stops the cluster, so that another window can start it with the same data. */
  handOver(): Promise<void>;
}

/**
 * Requests the data directory from the process that has locked it. Call this before starting a cluster in
 * that directory.
 * @returns the bootstrap servers if another window keeps the cluster, or an empty list if this window may
 * start it
 */
export async function requestHandOver(directory: string): Promise<readonly string[]> {
  const path = join(directory, requestFile);
  if (!(await isLockedByOtherProcess(directory))) return [];
  try {
    await writeFile(path, '');
    for (const deadline = monotonicNow() + ownerTimeoutMs; monotonicNow() < deadline;) {
      await sleep(pollIntervalMs / 2);
      const response = await readFile(path, 'utf8');
      if (response !== '') return response.split(',');
      if (!(await isLockedByOtherProcess(directory))) break;
    }
  } catch {
    // Ignore the error. The caller starts the cluster next, and that start reports why the directory is
    // unusable.
  } finally {
    await rm(path, { force: true }).catch(() => {});
  }
  return [];
}

/**
 * Responds when another window requests this window's cluster. Polls the request file while a cluster runs in
 * this window. A file watcher is not used, because it would miss writes from other machines on a network file
 * system.
 * @param pingWindow resolves when the window responds
 */
export function serveClusterRequests(
  owner: ClusterOwner,
  pingWindow: () => PromiseLike<unknown>,
): Disposable {
  const abortController = new AbortController();
  const { signal } = abortController;
  let isPolling = false;
  const poll = async (): Promise<void> => {
    if (isPolling) return;
    isPolling = true;
    while (owner.directory !== undefined && !signal.aborted) {
      await sleep(pollIntervalMs, undefined, { signal })
        .then(() => respond(owner, pingWindow, signal))
        // Usually there is no request file.
        .catch(() => {});
    }
    isPolling = false;
  };
  const subscription = owner.onDidChangeStatus(poll);
  void poll();
  return {
    dispose: () => {
      subscription.dispose();
      abortController.abort();
    },
  };
}

/** Returns true if another running process on this machine has locked the directory. */
export async function isLockedByOtherProcess(directory: string): Promise<boolean> {
  const holder = await readLockHolder(join(directory, lockFileName)).catch(() => undefined);
  return holder !== undefined && isRunningLocally(holder);
}

async function respond(
  owner: ClusterOwner,
  pingWindow: () => PromiseLike<unknown>,
  signal: AbortSignal,
): Promise<void> {
  const { status, directory } = owner;
  if (status.kind !== 'running' || directory === undefined) return;
  const path = join(directory, requestFile);
  if ((await readFile(path, 'utf8')) !== '') return;
  const windowResponds = await Promise.race([
    pingWindow().then(() => true),
    sleep(windowTimeoutMs, false, { signal }),
  ]);
  if (windowResponds) await writeFile(path, status.bootstrapServers.join(','));
  else await owner.handOver();
}
