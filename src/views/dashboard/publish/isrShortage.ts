/**
 * If an acks=all send is rejected for too few in-sync replicas, looks up the ISR size and
 * `min.insync.replicas` for the error message. The cluster is queried only after such a rejection.
 */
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
  try {
    const [cluster, configs] = await Promise.all([
      service.metadata(),
      service.admin.describeTopicConfigs([send.topic]),
    ]);
    const partitions = cluster.topics.find(({ name }) => name === send.topic)?.partitions ?? [];
    const entry = configs.values.get(send.topic)?.find(({ name }) => name === 'min.insync.replicas');
    // The effective minimum never exceeds the replication factor (KIP-966).
    const [isrShortage] = partitions
      .map(({ isr, replicas }) => ({
        inSync: isr.length,
        needed: Math.min(Number(entry?.value), replicas.length),
      }))
      .filter(({ inSync, needed }) => inSync < needed)
      .toSorted((a, b) => a.inSync - b.inSync);
    return isrShortage === undefined ? send : { ...send, error: { ...send.error, isrShortage } };
  } catch {
    // These requests can also fail on an unhealthy cluster. The result then reports the error without the ISR
    // size.
    return send;
  }
}
