/** Returns a running cluster to the messages of its seed files. */
import type { LoadedClusterFile } from '../../project/loadClusterFile.ts';
import { type ReseedTarget, reseedCluster } from '../../project/seedCluster.ts';

/** @throws {SeedError} An invalid seed file is reported before any message is removed. */
export async function resetCluster<Result>(
  file: LoadedClusterFile | undefined,
  { service, registry, log }: ReseedTarget,
  removeMessages: () => Promise<Result>,
): Promise<Result> {
  if (file === undefined) return await removeMessages();
  return await reseedCluster(file, { service, registry, log, environment: 'embedded' }, removeMessages);
}
