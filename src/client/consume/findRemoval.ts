/** Distinguishes partitions whose messages were all removed from those that have never had any. */

import { toPartitionKey } from '../../base/kafka/topicPartition.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import type { PartitionMessageCount } from '../../cluster/diagnosis/clusterState.ts';
import { describeRemoval, type Removal } from '../../cluster/diagnosis/describeRemoval.ts';
import type { ClusterService } from '../clusterService.ts';
import type { PartitionOffsets } from '../model.ts';
import { queryEddy } from '../queryEddy.ts';

/** Returns undefined unless the partitions are empty, and at least one of them had messages. */
export function findRemoval(
  offsets: readonly PartitionOffsets[],
  counts: readonly PartitionMessageCount[] = [],
): Removal | undefined {
  if (offsets.some(({ low, high }) => low < high)) return undefined;
  const emptied = offsets.filter(({ low }) => low > 0);
  if (emptied.length === 0) return undefined;
  const reported = new Map(counts.map((count) => [toPartitionKey(count), count.removal]));
  const [first, ...others] = emptied.map((partition) => reported.get(toPartitionKey(partition)));
  const hasOneCause = others.every((removal) => removal?.cause === first?.cause);
  return { cause: hasOneCause ? first?.cause : undefined, hasSeedFiles: first?.hasSeedFiles };
}

/** Returns a note if all messages of the partitions were removed. Otherwise, it sends no request. */
export async function explainRemoval(
  service: Pick<ClusterService, 'eddy'>,
  offsets: readonly PartitionOffsets[],
): Promise<string | undefined> {
  if (findRemoval(offsets) === undefined) return undefined;
  const topics = [...new Set(offsets.map(({ topic }) => topic))];
  // The cause is optional, so its request must not fail the read.
  const response = await queryEddy(service, { type: 'countMessages', topics }, 'messageCounts').catch(
    () => undefined,
  );
  const removal = findRemoval(offsets, response?.counts);
  return removal && describeRemoval(removal, englishLocalizer);
}
