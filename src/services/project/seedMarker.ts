/** The files in a data directory that record the progress of the seed files. */
import { join } from 'node:path';
import { errorCode } from '../../base/errors.ts';
import { readFile, rm, writeFile } from '../../base/files/retryingFs.ts';

/** Contains the ID of the cluster whose seed files have run. */
const fileName = '.seeded';
/** Contains the editor's `SeedState`. An empty file means `unfinished`. */
const stateName = '.seeding';

/** `unfinished` while the seed files run, and after a failure. `deferred` while they wait for a registry. */
export type SeedState = 'unfinished' | 'deferred' | undefined;

export async function isSeeded(directory: string, clusterId: string): Promise<boolean> {
  const text = await readFile(join(directory, fileName), 'utf8').catch((error: unknown) => {
    if (errorCode(error) !== 'ENOENT') throw error;
  });
  return text === `${clusterId}\n`;
}

export async function readSeedState(directory: string): Promise<SeedState> {
  const text = await readFile(join(directory, stateName), 'utf8').catch(() => undefined);
  if (text === undefined) return undefined;
  return text === 'deferred' ? text : 'unfinished';
}

export async function writeSeedState(directory: string, state: SeedState): Promise<void> {
  const path = join(directory, stateName);
  await (state === undefined ? rm(path, { force: true }) : writeFile(path, state));
}

export async function markSeeded(directory: string, clusterId: string): Promise<void> {
  await writeFile(join(directory, fileName), `${clusterId}\n`);
}
