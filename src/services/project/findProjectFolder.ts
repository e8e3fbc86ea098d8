/** Finds the folder whose code belongs to a cluster. */
import { dirname, resolve } from 'node:path';

export function findProjectFolder(clusterFile: string | undefined): string {
  const folder = clusterFile && dirname(resolve(clusterFile));
  return folder?.endsWith('.eddy') ? dirname(folder) : process.cwd();
}
