/** Selects the project's own cluster for a command that changes it. */
import type { ClusterFile } from '../../services/project/clusterFile.ts';
import type { ClusterArguments } from '../common/clusterCommand.ts';

/** Eddy's environment variables still override the ports of the file. */
export function getLocalAddresses(project: ClusterFile): ClusterArguments {
  return { project, isChange: true, canDelete: true, confirmsAddress: true };
}
