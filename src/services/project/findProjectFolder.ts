/** Finds the folder whose code belongs to a cluster. */
import { readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { isManifest } from '../../analysis/workspace/model/services.ts';

export function findProjectFolder(clusterFile: string | undefined): string {
  const folder = clusterFile && dirname(resolve(clusterFile));
  return folder?.endsWith('.eddy') ? dirname(folder) : process.cwd();
}

/** A command runs in any folder, and a scan of a folder such as Downloads would be slow and misleading. */
export function isProject(folder: string): boolean {
  return (
    folder !== homedir() &&
    readdirSync(folder).some((name) => name === '.git' || name === '.eddy' || isManifest(name))
  );
}
