/** Limits the partitions that a cluster starts with, whether a file or an option declares them. */
import type { Localizer } from '../../base/localizer.ts';

// Node's heap has about 4 GiB. 500,000 partitions with three replicas need 2.7 GB, and twice as many exhaust
// it. A partition with one replica needs about half as much.
const maxTotalPartitions = 1_000_000;
const maxTotalReplicas = 1_500_000;

/** Returns an error message if the topics have too many partitions or replicas together. */
export function checkPartitionTotal(
  topics: readonly { readonly partitions: number; readonly replicationFactor?: number | undefined }[],
  defaultReplicationFactor: number,
  l10n: Localizer,
): string | undefined {
  let [partitionCount, replicaCount] = [0, 0];
  for (const { partitions, replicationFactor = defaultReplicationFactor } of topics) {
    partitionCount += partitions;
    replicaCount += partitions * replicationFactor;
  }
  if (partitionCount > maxTotalPartitions)
    return l10n.t(
      'The topics have {0} partitions in total, but the limit is {1}. Lower their partition counts, or remove topics.',
      String(partitionCount),
      String(maxTotalPartitions),
    );
  if (replicaCount > maxTotalReplicas)
    return l10n.t(
      'The topics have {0} replicas in total, but the limit is {1}. Lower their partition counts or replication factors.',
      String(replicaCount),
      String(maxTotalReplicas),
    );
  return undefined;
}
