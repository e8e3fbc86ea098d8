/** Holds or releases consumers of an Eddy cluster, so that they can stop at a breakpoint. */
import type { ClusterService } from '../clusterService.ts';
import { localError } from '../errors.ts';

export interface HoldChange {
  readonly groupId: string;
  readonly clientIds: readonly string[];
  readonly isHeld: boolean;
}

/** @throws {KafkaError} if the cluster rejects the request */
export async function holdConsumers(
  service: Pick<ClusterService, 'eddy'>,
  { groupId, clientIds, isHeld }: HoldChange,
): Promise<void> {
  const control = await service.eddy();
  if (control === undefined) throw localError('UNKNOWN', 'Only an Eddy cluster can hold a consumer.');
  for (const clientId of clientIds)
    await control.request({ type: 'holdConsumer', groupId, clientId, isHeld }, 'done');
}
