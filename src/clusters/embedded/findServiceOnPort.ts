/**
 * Finds out whether a workspace runs a service of its own on a port. This delays the start of the cluster.
 */
import { join } from 'node:path';
import { isComposePath } from '../../base/projectPaths.ts';
import { readSmallFile } from '../../base/readSmallFile.ts';
import { listPortFiles, maxPortFileBytes } from '../../workspace/files/listPortFiles.ts';

/** Returns the path of a file that assigns the port to a service. A schema registry does not count. */
export async function findServiceOnPort(roots: readonly string[], port: number): Promise<string | undefined> {
  for (const root of roots)
    for (const path of await listPortFiles(root)) {
      const text = await readSmallFile(join(root, path), maxPortFileBytes);
      if (text.includes(String(port)) && (await readPorts(root, path)).includes(port))
        return join(root, path);
    }
  return undefined;
}

async function readPorts(root: string, path: string): Promise<readonly number[]> {
  if (isComposePath(path)) {
    const { listServicePorts } = await import('../../host/projectBundle.ts');
    return await listServicePorts(root, join(root, path));
  }
  const { findConfiguredPorts } = await import('../../workspace/settingsBundle.ts');
  return (await findConfiguredPorts(root, [path])).map(({ value }) => value);
}
