/** Finds the partitions that reject writes with `acks=all`, because they have too few in-sync replicas. */
import type { AdminService } from '../adminService.ts';
import type { PartitionInfo } from '../model.ts';

export interface IsrShortage {
  readonly inSync: number;
  readonly needed: number;
}

const configName = 'min.insync.replicas';

/** Returns undefined if the request fails, which is likely on an unhealthy cluster. */
export async function fetchMinInsyncReplicas(
  admin: Pick<AdminService, 'describeTopicConfigs'>,
  topic: string,
): Promise<number | 'denied' | undefined> {
  const configs = await admin.describeTopicConfigs([topic], { names: [configName] }).catch(() => undefined);
  if (configs?.errors.get(topic)?.name === 'TOPIC_AUTHORIZATION_FAILED') return 'denied';
  const entry = configs?.values.get(topic)?.find(({ name }) => name === configName);
  return Number(entry?.value) || undefined;
}

/** Sorted by the size of the ISR. The effective minimum never exceeds the replication factor (KIP-966). */
export function listIsrShortages(
  partitions: readonly PartitionInfo[],
  minimum: number | 'denied' | undefined,
): readonly IsrShortage[] {
  if (typeof minimum !== 'number') return [];
  return partitions
    .map(({ isr, replicas }) => ({ inSync: isr.length, needed: Math.min(minimum, replicas.length) }))
    .filter(({ inSync, needed }) => inSync < needed)
    .toSorted((a, b) => a.inSync - b.inSync);
}
