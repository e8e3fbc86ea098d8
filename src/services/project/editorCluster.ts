/**
 * Lets other programs of the same user find the local cluster of an editor window. Each window writes one
 * announcement file. The file contains a login, so it is private and is stored outside the project.
 */
import { randomUUID } from 'node:crypto';
import { rmSync, type Stats } from 'node:fs';
import { chmod, mkdir, readdir, readFile, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { withTimeout } from '../../base/async/withTimeout.ts';
import { containsPath } from '../../base/files/containsPath.ts';
import { isInOtherCheckout } from '../../base/files/otherCheckouts.ts';
import { getUserStateFolder } from '../../base/files/userStateFolder.ts';
import { isOwnProcess } from '../../base/process/processState.ts';
import { ClusterClient } from '../../client/clusterClient.ts';
import type { ClusterSecurity } from '../../client/model.ts';
import { clusterFilePath } from './clusterFile.ts';
import { serversVariable, windowVariable } from './clusterVariables.ts';

export interface EditorCluster {
  readonly bootstrapServers: readonly string[];
  readonly registryUrl: string | undefined;
  /** The login that the editor uses. It is secret. */
  readonly security: ClusterSecurity;
  /** The absolute path of the cluster file in use. */
  readonly clusterFile: string | undefined;
  /** True if another process or checkout runs the cluster. `clusterFile` is still the window's file. */
  readonly isAttached?: boolean | undefined;
}

interface Announcement extends EditorCluster {
  readonly clusterId: string;
  /** The value of `windowVariable` in the window's terminals. */
  readonly windowId?: string;
  /** The real paths of the workspace folders. */
  readonly folders: readonly string[];
}

/** The name starts with the ID of the process that wrote the file. */
const fileNamePattern = /^([1-9]\d*)-[\da-f-]+\.json$/;
const maxFileBytes = 1024 * 1024;
const verifyTimeoutMs = 3_000;

/**
 * Announces the cluster for the folders and their subfolders. Also removes the files of crashed windows.
 * @returns a function that removes the announcement. It is synchronous, so that it can run during shutdown.
 */
export async function announceEditorCluster(
  folders: readonly string[],
  cluster: Omit<Announcement, 'folders'>,
): Promise<() => void> {
  const directory = getDirectory();
  await mkdir(directory, { recursive: true, mode: 0o700 });
  await chmod(directory, 0o700);
  for (const { path, pid } of await listFiles()) if (!isOwnProcess(pid)) await rm(path, { force: true });
  // A workspace can list a folder that no longer exists.
  const realPaths = await Promise.all(folders.map((folder) => realpath(folder).catch(() => [])));
  const announcement: Announcement = { ...cluster, folders: realPaths.flat() };
  const path = join(directory, `${process.pid}-${randomUUID()}.json`);
  await writeFile(path, JSON.stringify(announcement), { mode: 0o600, flag: 'wx' });
  return () => rmSync(path, { force: true });
}

/** Returns true if the address in the environment comes from the terminal's window, and not from the user. */
export async function isAddressInherited(environment: NodeJS.ProcessEnv): Promise<boolean> {
  const { [serversVariable]: servers, [windowVariable]: id } = environment;
  if (!id) return false;
  return (await readAnnouncements()).some(
    ({ windowId, bootstrapServers }) => windowId === id && bootstrapServers.join(',') === servers,
  );
}

/**
 * Returns the cluster of the window whose workspace contains the folder. The closest workspace folder has
 * priority. The window's process must be alive, and the cluster must report the announced ID. Never rejects.
 * @param known an earlier result. While it is announced, it is not queried again, so a fault cannot hide it.
 */
export async function findEditorCluster(
  workspaceRoot: string,
  known?: EditorCluster,
): Promise<EditorCluster | undefined> {
  const root = await realpath(workspaceRoot).catch(() => undefined);
  if (root === undefined) return undefined;
  const matches = (await readAnnouncements()).flatMap((announcement) =>
    announcement.folders
      .filter((folder) => containsPath(folder, root))
      .map((folder) => ({ folder, announcement })),
  );
  for (const { folder, announcement } of matches.sort((a, b) => b.folder.length - a.folder.length)) {
    const { bootstrapServers, registryUrl, security, clusterFile } = announcement;
    const isAttached = announcement.isAttached || isInOtherCheckout(folder, root);
    const cluster = { bootstrapServers, registryUrl, security, clusterFile, isAttached };
    if (isDeepStrictEqual(cluster, known) || (await isRunning(announcement).catch(() => false)))
      return cluster;
  }
  return undefined;
}

/**
 * Returns the cluster of the window that has opened a terminal. The brokers are not queried, so a fault
 * cannot redirect a command to another cluster. Never rejects.
 * @param clusterFile the nearest cluster file. If it belongs to another project, the result is undefined.
 */
export async function findWindowCluster(
  windowId: string,
  clusterFile: string | undefined,
): Promise<EditorCluster | undefined> {
  const announcement = (await readAnnouncements()).find((candidate) => candidate.windowId === windowId);
  if (announcement === undefined || clusterFile === undefined) return announcement;
  // The user can create the workspace's file while the cluster runs.
  const ownFiles = announcement.clusterFile
    ? [announcement.clusterFile]
    : announcement.folders.map((folder) => join(folder, clusterFilePath));
  const [nearest, ...own] = await Promise.all(
    [clusterFile, ...ownFiles].map((path) => realpath(path).catch(() => path)),
  );
  return own.some((path) => path === nearest) ? announcement : undefined;
}

function getDirectory(): string {
  return join(getUserStateFolder(), 'editors');
}

async function listFiles(): Promise<readonly { readonly path: string; readonly pid: number }[]> {
  const directory = getDirectory();
  return (await readdir(directory).catch(() => [])).flatMap((name) => {
    const pid = fileNamePattern.exec(name)?.[1];
    return pid === undefined ? [] : [{ path: join(directory, name), pid: Number(pid) }];
  });
}

/** Skips the files that are damaged or incomplete. */
async function readAnnouncements(): Promise<readonly Announcement[]> {
  // The process is checked first, so that the login is not sent to a program that has taken over the ports.
  const files = (await listFiles()).filter(({ pid }) => isOwnProcess(pid));
  const announcements = await Promise.all(
    files.map(({ path }) => readAnnouncement(path).catch(() => undefined)),
  );
  return announcements.filter((announcement) => announcement !== undefined);
}

async function readAnnouncement(path: string): Promise<Announcement | undefined> {
  const stats = await stat(path);
  if (!isPrivate(stats) || stats.size > maxFileBytes) return undefined;
  const announcement: Announcement = JSON.parse(await readFile(path, 'utf8'));
  return announcement.folders.every((folder) => typeof folder === 'string') ? announcement : undefined;
}

/** Windows has no user IDs or modes. There, the ACL of the user's profile protects the file. */
function isPrivate({ uid, mode }: Stats): boolean {
  return process.getuid === undefined || (uid === process.getuid() && (mode & 0o077) === 0);
}

/** Queries all brokers in parallel, because a broker with a fault may never respond. */
async function isRunning({ bootstrapServers, security, clusterId }: Announcement): Promise<boolean> {
  const clients = bootstrapServers.map((server) => {
    const profile = { id: 'probe', name: server, bootstrapServers: [server], security };
    return new ClusterClient({ profile, clientId: 'eddy-probe' });
  });
  try {
    const firstResponse = Promise.any(clients.map((client) => client.metadata()));
    const info = await withTimeout(firstResponse, verifyTimeoutMs, () => undefined);
    return info?.clusterId === clusterId;
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}
