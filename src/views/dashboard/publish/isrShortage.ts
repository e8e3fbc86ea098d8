/**
 * If an acks=all send is rejected for too few in-sync replicas, looks up the ISR size and
 * `min.insync.replicas` for the error message. The cluster is queried only after such a rejection.
 */
import { fetchMinInsyncReplicas, listIsrShortages } from '../../../client/admin/minInsyncReplicas.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { PublishResult } from './publishProtocol.ts';

/** Kafka's errors for too few in-sync replicas, before and after the append. */
const notEnoughReplicasErrors: ReadonlySet<string> = new Set([
  'NOT_ENOUGH_REPLICAS',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
]);

/**
 * Adds the ISR size and the required minimum to the result's error. Returns the result unchanged for other
 * errors, or if the lookup fails.
 */
export async function withIsrShortage(
  service: Pick<ClusterService, 'metadata' | 'admin'>,
  send: PublishResult,
): Promise<PublishResult> {
  if (send.error === null || !notEnoughReplicasErrors.has(send.error.name)) return send;
  // These requests can also fail on an unhealthy cluster.
  const [cluster, minimum] = await Promise.all([
    service.metadata().catch(() => undefined),
    fetchMinInsyncReplicas(service.admin, send.topic),
  ]);
  const partitions = cluster?.topics.find(({ name }) => name === send.topic)?.partitions ?? [];
  const [isrShortage] = listIsrShortages(partitions, minimum);
  return isrShortage === undefined ? send : { ...send, error: { ...send.error, isrShortage } };
}
