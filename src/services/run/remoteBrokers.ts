/** Controls the brokers of an Eddy cluster that runs in another process, for the fault steps of a run. */
import type { ClusterService } from '../../client/clusterService.ts';
import { unlessForbidden } from '../../client/errors.ts';
import type { BrokerControl } from './faults.ts';

/** Returns undefined unless the cluster is an Eddy cluster that the user may describe. */
export async function connectBrokerControl(
  service: Pick<ClusterService, 'eddy'>,
): Promise<BrokerControl | undefined> {
  const control = await service.eddy();
  if (control === undefined) return undefined;
  const readStatus = () => control.request({ type: 'status' }, 'status');
  const initialStatus = await unlessForbidden(readStatus());
  if (initialStatus === undefined) return undefined;
  let status = initialStatus;
  return {
    nodes: () => status.nodes,
    isRegistryUnavailable: () => status.schemaRegistry?.isUnavailable === true,
    async changeNode(request) {
      await control.request(request, 'done');
      status = await readStatus();
    },
  };
}
