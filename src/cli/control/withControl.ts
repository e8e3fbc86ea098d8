/** Connects `reset`, `fault` and `status` to a running Eddy cluster, and rejects any other cluster. */
import { UsageError } from '../../base/errors.ts';
import type { EddyControl } from '../../client/eddyControl.ts';
import type { ClusterProfile } from '../../client/model.ts';
import type { StatusResponse } from '../../cluster/server/control.ts';
import { serversVariable } from '../../services/project/clusterVariables.ts';
import { isAddressInherited } from '../../services/project/editorCluster.ts';
import { type ClusterArguments, withCluster } from '../common/clusterCommand.ts';
import { printError } from '../common/output.ts';
import { getProcessContext, type ResolvedCluster, resolveCluster } from '../common/resolveCluster.ts';

export interface ControlledCluster {
  readonly control: EddyControl;
  readonly profile: ClusterProfile;
  /** The status before the command. */
  readonly status: StatusResponse;
  /** `terminal` is a variable that an editor window has set. `project` is a window, file or default port. */
  readonly addressOrigin: 'user' | 'terminal' | 'project';
}

/** Like `withCluster`. Before `work` runs, the cluster has received only queries. */
export async function withControl(
  { isChange, ...values }: ClusterArguments,
  work: (cluster: ControlledCluster) => Promise<number>,
): Promise<number> {
  const { source } = await resolveCluster(values, { ...getProcessContext(), warn: () => {} });
  const addressOrigin = await findAddressOrigin(source);
  return await withCluster(values, async (service) => {
    const { profile } = service;
    const address = profile.bootstrapServers.join(',');
    const control = await service.eddy();
    if (control === undefined)
      throw new UsageError(`${address} is not an Eddy cluster. This command works only with Eddy`);
    const status = await control.request({ type: 'status' }, 'status');
    if (isChange) printError(`using the cluster at ${address}`);
    return await work({ control, profile, status, addressOrigin });
  });
}

async function findAddressOrigin(
  source: ResolvedCluster['source'],
): Promise<ControlledCluster['addressOrigin']> {
  if (source === '--bootstrap-servers' || source === '--config') return 'user';
  if (source !== serversVariable) return 'project';
  return (await isAddressInherited(process.env)) ? 'terminal' : 'user';
}
