/** Keeps Eddy's default ports away from the workspace's services. This delays the start of the cluster. */
import { join } from 'node:path';
import { listPortFiles, maxPortFileBytes } from '../../../analysis/workspace/files/listPortFiles.ts';
import { isComposePath } from '../../../base/files/projectPaths.ts';
import { readSmallFile } from '../../../base/files/readSmallFile.ts';
import { fallbackPortDistance } from './serverOptions.ts';

interface PortMove {
  readonly newPort: number;
  /** The file that assigns the original port to a service. */
  readonly path: string;
}

/**
 * Returns a replacement for each of the ports that a service uses. A broker or a schema registry is not a
 * service. The last fallback is 0, which selects any free port.
 */
export async function planPortMoves(
  roots: readonly string[],
  ports: readonly number[],
): Promise<ReadonlyMap<number, PortMove>> {
  const moves = new Map<number, PortMove>();
  for (const [port, path] of await findAssignedPorts(roots, ports)) {
    const fallbacks = [1, 2, 3].map((step) => port + step * fallbackPortDistance);
    const assigned = await findAssignedPorts(roots, fallbacks);
    moves.set(port, { path, newPort: fallbacks.find((fallback) => !assigned.has(fallback)) ?? 0 });
  }
  return moves;
}

/** Returns the first file that assigns each port. Only the files that mention one are parsed. */
async function findAssignedPorts(
  roots: readonly string[],
  ports: readonly number[],
): Promise<ReadonlyMap<number, string>> {
  const paths = new Map<number, string>();
  if (ports.length === 0) return paths;
  for (const root of roots)
    for (const path of listPortFiles(root)) {
      const text = await readSmallFile(join(root, path), maxPortFileBytes);
      const mentioned = ports.filter((port) => !paths.has(port) && text.includes(String(port)));
      if (mentioned.length === 0) continue;
      for (const port of await readPorts(root, path))
        if (mentioned.includes(port)) paths.set(port, join(root, path));
    }
  return paths;
}

async function readPorts(root: string, path: string): Promise<readonly number[]> {
  if (isComposePath(path)) {
    const { listServicePorts } = await import('../../threads/projectBundle.ts');
    return await listServicePorts(root, join(root, path));
  }
  const { findConfiguredPorts } = await import('../../../analysis/workspace/settingsBundle.ts');
  return findConfiguredPorts(root, [path]);
}
