/** Sends a control query for which the caller has a fallback. */
import type { ClusterRequest, ClusterResponse } from '../cluster/server/control.ts';
import type { ClusterService } from './clusterService.ts';
import { toKafkaError, unlessForbidden } from './errors.ts';

/**
 * Returns undefined for another Kafka, an older Eddy, or a user without the Describe permission.
 * @throws {KafkaError} if the cluster does not respond
 */
export async function queryEddy<Type extends ClusterResponse['type']>(
  service: Pick<ClusterService, 'eddy'>,
  request: ClusterRequest,
  expected: Type,
): Promise<Extract<ClusterResponse, { readonly type: Type }> | undefined> {
  const control = await service.eddy();
  try {
    return control && (await unlessForbidden(control.request(request, expected)));
  } catch (error) {
    if (toKafkaError(error).name === 'INVALID_REQUEST') return undefined;
    throw error;
  }
}
