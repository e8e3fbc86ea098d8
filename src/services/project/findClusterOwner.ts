/** Decides whether a running cluster belongs to a project, for the editor, the command line and MCP. */
import { realpath } from 'node:fs/promises';
import { isInOtherCheckout } from '../../base/files/otherCheckouts.ts';
import { findClusterFile, getProjectRoot } from './loadClusterFile.ts';

/** `folder` is the real path of the project that runs the cluster. It is unknown without a cluster file. */
export type ClusterOwner =
  | { readonly kind: 'own' | 'other'; readonly clusterFile: string; readonly folder: string }
  | { readonly kind: 'own' | 'unknown'; readonly clusterFile?: undefined; readonly folder?: undefined };

/**
 * @param originFile the cluster file that the cluster reports in its status
 * @param ownFile the project's cluster file
 * @param window the project's editor window, if it runs this cluster. An attached window does not count.
 */
export async function findClusterOwner(
  originFile: string | undefined,
  ownFile: string | undefined,
  window?: { readonly clusterFile: string | undefined },
): Promise<ClusterOwner> {
  // An editor can start to use a file while its cluster runs.
  const clusterFile = window === undefined ? originFile : window.clusterFile;
  if (clusterFile === undefined) return { kind: window === undefined ? 'unknown' : 'own' };
  const folder = await findProject(clusterFile);
  const isOwn = ownFile === undefined ? window !== undefined : folder === (await findProject(ownFile));
  return { kind: isOwn ? 'own' : 'other', clusterFile, folder };
}

/** Returns the nearest cluster file, unless the search has left an inner worktree to find it. */
export async function findOwnClusterFile(folder: string): Promise<string | undefined> {
  const file = await findClusterFile(folder, () => {});
  return file === undefined || isInOtherCheckout(getProjectRoot(file), folder) ? undefined : file;
}

/** A project can have further cluster files, such as `ci/cluster.json`. */
async function findProject(file: string): Promise<string> {
  const mainFile = await findOwnClusterFile(getProjectRoot(file));
  const root = getProjectRoot(mainFile ?? file);
  return await realpath(root).catch(() => root);
}
