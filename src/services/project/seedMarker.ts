/** The files in a data directory that record the progress of the seed files. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { errorCode } from '../../base/errors.ts';
import { readFile, rm, writeFile } from '../../base/files/retryingFs.ts';

/** Contains the ID of the cluster whose seed files have run. */
const fileName = '.seeded';
/** Exists while the editor runs the seed files, and after they have failed. */
const unfinishedName = '.seeding';

export async function isSeeded(directory: string, clusterId: string): Promise<boolean> {
  const text = await readFile(join(directory, fileName), 'utf8').catch((error: unknown) => {
    if (errorCode(error) !== 'ENOENT') throw error;
  });
  return text === `${clusterId}\n`;
}

export function hasUnfinishedSeed(directory: string): boolean {
  return existsSync(join(directory, unfinishedName));
}

export async function setUnfinishedSeed(directory: string, isUnfinished: boolean): Promise<void> {
  const path = join(directory, unfinishedName);
  await (isUnfinished ? writeFile(path, '') : rm(path, { force: true }));
}

export async function markSeeded(directory: string, clusterId: string): Promise<void> {
  await writeFile(join(directory, fileName), `${clusterId}\n`);
}
