/** Finds the project of a scanned folder such as `orders/src`, whose own name is not that of a service. */
import { readdir } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { isManifest } from '../model/services.ts';
import { findWorkTree } from './ignoreRules.ts';

/** Returns the nearest folder with a build file, searching upwards within the repository. */
export async function findEnclosingProject(folder: string): Promise<string | undefined> {
  const workTree = await findWorkTree(folder);
  if (workTree === undefined) return undefined;
  for (let current = resolve(folder); ; current = dirname(current)) {
    if ((await readdir(current).catch(() => [])).some(isManifest)) return current;
    if (current === workTree) return undefined;
  }
}
