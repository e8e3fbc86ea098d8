/** Finds the cluster of `eddy ui`. */
import type { ClusterProfile } from '../../client/model.ts';
import {
  type ClusterSelection,
  getProcessContext,
  readNearestPorts,
  resolveCluster,
} from '../common/resolveCluster.ts';

/**
 * Unlike other commands, the dashboard waits for a cluster. It therefore uses the registry port of the
 * cluster file even while that port is closed.
 * @throws {UsageError} if an option, a variable or the cluster file is invalid
 */
export async function resolveUiProfile(
  selection: ClusterSelection,
  context = getProcessContext(),
): Promise<ClusterProfile> {
  // `resolveCluster` reports an unclear port, unless an option or a variable selects the cluster.
  // `FolderSettings` reports the other problems of the file.
  const project = await readNearestPorts({ ...context, warn: () => {} }).catch(() => undefined);
  return (await resolveCluster({ ...selection, project }, context)).profile;
}
