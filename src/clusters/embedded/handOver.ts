/**
 * A workspace has one cluster, and one window has it. After a lost connection VS Code opens the window of a remote machine anew
 * while the extension host of before still runs, for hours: that one is asked for the cluster, and lets go of it unless its window
 * answers. It knows no VS Code.
 */
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { ClusterStatus } from './clusterStatus.ts';

/** Whoever wants the cluster leaves it empty; whoever keeps the cluster writes its servers into it. */
const request = '.wanted';

/** Milliseconds. */
const pollInterval = 500;
const windowPatience = 3_000;
const ownerPatience = 10_000;

/** The part of a window's clusters that this is about. */
export interface Owner {
  /** The directory of the cluster that runs here; undefined while none does. */
  readonly directory: string | undefined;
  readonly status: ClusterStatus;
  onDidChangeStatus(listener: () => void): { dispose(): void };
  /** Stops the cluster, so that another window can go on with it. */
  handOver(): Promise<void>;
}

/**
 * Asks whoever has the directory to let go of it, before a cluster is started there.
 * @returns the servers of the cluster when another window works with it; none when one may be started
 */
export async function askForCluster(directory: string): Promise<readonly string[]> {
  const path = join(directory, request);
  if (!(await isHeld(directory))) return [];
  try {
    await writeFile(path, '');
    for (const deadline = Date.now() + ownerPatience; Date.now() < deadline; ) {
      await pause(pollInterval / 2);
      const answer = await readFile(path, 'utf8');
      if (answer !== '') return answer.split(',');
      if (!(await isHeld(directory))) break;
    }
  } catch {
    // Why the directory cannot be used is said by the start.
  } finally {
    await rm(path, { force: true }).catch(() => {});
  }
  return [];
}

/**
 * Answers those who ask for this window's cluster, while there is one. The file is looked at and not watched: on a network's disk
 * nobody tells of what another process writes.
 * @param look resolves when the window answers
 */
export function answerForCluster(owner: Owner, look: () => PromiseLike<unknown>): { dispose(): void } {
  let timer: NodeJS.Timeout | undefined;
  let isOver = false;
  const waitForNext = (): void => {
    if (isOver || timer !== undefined || owner.directory === undefined) return;
    timer = setTimeout(async () => {
      await answerOnce(owner, look).catch(() => {});
      timer = undefined;
      waitForNext();
    }, pollInterval);
  };
  const listening = owner.onDidChangeStatus(waitForNext);
  waitForNext();
  return {
    dispose: () => {
      isOver = true;
      listening.dispose();
      clearTimeout(timer);
    },
  };
}

async function answerOnce(owner: Owner, look: () => PromiseLike<unknown>): Promise<void> {
  const { status, directory } = owner;
  if (status.kind !== 'running' || directory === undefined) return;
  const path = join(directory, request);
  if ((await readFile(path, 'utf8')) !== '') return;
  const isSeen = await Promise.race([look().then(() => true), pause(windowPatience, false)]);
  if (isSeen) await writeFile(path, status.bootstrapServers.join(','));
  else await owner.handOver();
}

/** Whether a process lives that has the directory: its number stands first in the `.lock` of the server's `directoryLock.ts`. */
export async function isHeld(directory: string): Promise<boolean> {
  const holder = Number.parseInt(await readFile(join(directory, '.lock'), 'utf8').catch(() => ''), 10);
  try {
    return holder !== process.pid && process.kill(holder, 0);
  } catch {
    return false;
  }
}
