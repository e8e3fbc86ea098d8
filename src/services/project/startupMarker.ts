/**
 * A file that exists while a cluster for containers starts. The forwarders' health check fails until it is
 * removed, because the ports open before the schemas, ACLs and seed messages are there.
 *
 * It marks the startup instead of readiness, so a leftover of a killed process is harmless: no cluster runs
 * then, and the next startup removes the file.
 */
import { rm, writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { errorCode, errorMessage } from '../../base/errors.ts';
import type { ServerOptions } from '../../cluster/server/control.ts';
import { clusterFilePath } from './clusterFile.ts';
import type { LoadedClusterFile } from './loadClusterFile.ts';

/** The marker is in the same folder as the cluster file. */
export const startupMarkerName = '.starting';

interface Startup {
  readonly file: LoadedClusterFile | undefined;
  readonly options: Pick<ServerOptions, 'containers'>;
  log(message: string): void;
}

/** @param start opens the ports, and then prepares the cluster */
export async function withStartupMarker<T>(
  { file, options, log }: Startup,
  start: () => Promise<T>,
): Promise<T> {
  if (file === undefined || options.containers === undefined) return await start();
  const path = join(file.root, posix.dirname(clusterFilePath), startupMarkerName);
  // The flag keeps the write from following a symbolic link. Without the folder, there is no override.
  await writeFile(path, '', { flag: 'wx' }).catch((error: unknown) => {
    if (errorCode(error) !== 'EEXIST' && errorCode(error) !== 'ENOENT')
      log(`containers may start before the cluster is ready: ${errorMessage(error)}`);
  });
  try {
    return await start();
  } finally {
    await rm(path, { force: true }).catch((error: unknown) =>
      log(`the containers' health check fails until you delete ${path}: ${errorMessage(error)}`),
    );
  }
}
