/** Sends a control query for which the caller has a fallback. */
import type { ClusterRequest, ClusterResponse } from '../cluster/server/control.ts';
import type { ClusterService } from './clusterService.ts';
import { unlessForbidden } from './errors.ts';

/**
 * Returns undefined for another Kafka, or for a user without the Describe permission.
 * @throws {KafkaError} if the cluster does not respond, or rejects the query
 */
export async function queryEddy<Type extends ClusterResponse['type']>(
  service: Pick<ClusterService, 'eddy'>,
  request: ClusterRequest,
  expected: Type,
): Promise<Extract<ClusterResponse, { readonly type: Type }> | undefined> {
  const control = await service.eddy();
  return control && (await unlessForbidden(control.request(request, expected)));
}
