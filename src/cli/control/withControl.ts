/** Connects `reset`, `fault` and `status` to a running Eddy cluster, and rejects any other cluster. */
import { UsageError } from '../../base/errors.ts';
import type { EddyControl } from '../../client/eddyControl.ts';
import type { ClusterProfile } from '../../client/model.ts';
import type { StatusResponse } from '../../cluster/server/control.ts';
import { clusterFilePath } from '../../services/project/clusterFile.ts';
import { findClusterFile } from '../../services/project/loadClusterFile.ts';
import { defaultPort } from '../../services/project/mergeServerOptions.ts';
import { type ClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { printError } from '../common/output.ts';
import { getProcessContext, readNearestPorts, resolveCluster } from '../common/resolveCluster.ts';

export interface ControlledCluster {
  readonly control: EddyControl;
  readonly profile: ClusterProfile;
  /** The status before the command. */
  readonly status: StatusResponse;
  /** True if the cluster was found by its port alone, and another project's cluster file has started it. */
  readonly isOtherProject: boolean;
}

/** Like `withCluster`. Before `work` runs, the cluster has received only queries. */
export async function withControl(
  { isChange, ...values }: ClusterArguments,
  work: (cluster: ControlledCluster) => Promise<number>,
): Promise<number> {
  const guess = await guessProject(values);
  return await withCluster({ ...values, project: guess?.project, isQuiet: true }, async (service) => {
    const { profile } = service;
    const address = profile.bootstrapServers.join(',');
    const control = await service.eddy();
    if (control === undefined)
      throw new UsageError(`${address} is not an Eddy cluster. This command works only with Eddy`);
    const status = await control.request({ type: 'status' }, 'status');
    const port = guess?.project.port;
    if (port !== undefined && !address.endsWith(`:${port}`) && status.nodes[0]?.port !== port)
      throw new UsageError(
        `nothing listens on port ${port}, and ${address} belongs to another cluster. To select that one, add --bootstrap-servers`,
      );
    if (isChange) printError(`using the cluster at ${address}`);
    const clusterFile = status.origin?.clusterFile;
    const isOtherProject = guess !== undefined && clusterFile !== undefined && clusterFile !== guess.path;
    return await work({ control, profile, status, isOtherProject });
  });
}

/**
 * Returns the nearest cluster file, unless the cluster is selected in another way. The port is always set, so
 * that the other brokers are tried if a fault has stopped the first one, and so that no fallback applies.
 */
async function guessProject(values: ClusterArguments) {
  const { source } = await resolveCluster(values, { ...getProcessContext(), warn: () => {} });
  if (source !== 'default' && source !== clusterFilePath) return undefined;
  const path = await findClusterFile(process.cwd(), () => {});
  const content = await readNearestPorts(getProcessContext());
  return { path, project: { ...content, port: content.port ?? defaultPort } };
}
