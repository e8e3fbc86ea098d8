/** Limits the partitions that a cluster starts with, whether a file or an option declares them. */
import type { Localizer } from '../base/localizer.ts';

/** With three replicas, this many still start, but need 4.4 GiB. Node's heap has about 4 GiB. */
const maxTotalPartitions = 1_000_000;

/** Returns an error message if the topics have too many partitions together. */
export function checkPartitionTotal(counts: readonly number[], l10n: Localizer): string | undefined {
  const total = counts.reduce((sum, count) => sum + count, 0);
  return total > maxTotalPartitions
    ? l10n.t(
        'The topics have {0} partitions in total, but the limit is {1}. Lower their partition counts, or remove topics.',
        String(total),
        String(maxTotalPartitions),
      )
    : undefined;
}
