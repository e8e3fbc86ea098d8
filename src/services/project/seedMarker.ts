/** The file in a data directory that contains the ID of the cluster whose seed files have run. */
import { join } from 'node:path';
import { errorCode } from '../../base/errors.ts';
import { readFile, writeFile } from '../../base/files/retryingFs.ts';

const fileName = '.seeded';

export async function isSeeded(directory: string, clusterId: string): Promise<boolean> {
  const text = await readFile(join(directory, fileName), 'utf8').catch((error: unknown) => {
    if (errorCode(error) !== 'ENOENT') throw error;
  });
  return text === `${clusterId}\n`;
}

export async function markSeeded(directory: string, clusterId: string): Promise<void> {
  await writeFile(join(directory, fileName), `${clusterId}\n`);
}
