/** Collects the offsets, the progress, the owners and the rates of each partition that the view shows. */
import { addTo } from '../../../base/collections/multimap.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import type { GroupDetail, GroupPartition, TopicInfo } from '../../../client/model.ts';
import { formatPartition } from '../../../cluster/diagnosis/clusterState.ts';
import type { PartitionProgress } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import { sumPaces } from '../../../cluster/diagnosis/progress/pace.ts';
import type { LagSample } from './lagHistory.ts';
import type { TrendPartition } from './lagTrend.ts';
import { findBatchRate, findProcessedRate } from './processedRate.ts';
import { computePartitionRates, type PartitionRates, sumRates } from './rates.ts';
import type { SampleColumns } from './sampleColumns.ts';

export interface ShownPartition extends TopicPartition, PartitionRates, TrendPartition {
  readonly leader: number;
  readonly end: number | undefined;
  readonly offsets: GroupPartition | undefined;
  readonly progress: PartitionProgress | undefined;
  /** The IDs of the assigned members. Only a share group has several. */
  readonly memberIds: readonly string[];
}

/** @param columns undefined if the samples belong to one topic */
export function listShownPartitions(
  detail: GroupDetail,
  topics: readonly TopicInfo[],
  samples: readonly LagSample[],
  columns: SampleColumns | undefined,
): readonly ShownPartition[] {
  const offsets = new Map(detail.partitions.map((item) => [formatPartition(item), item]));
  const measured = new Map(detail.progress?.partitions.map((item) => [formatPartition(item), item]));
  const owners = mapOwners(detail);
  return topics.flatMap(({ name: topic, partitions }) =>
    partitions
      .toSorted((a, b) => a.partition - b.partition)
      .map(({ partition, leader }) => {
        const key = formatPartition({ topic, partition });
        const index = columns === undefined ? partition : (columns.find({ topic, partition }) ?? -1);
        const progress = measured.get(key);
        return {
          topic,
          partition,
          leader,
          end: samples.at(-1)?.ends[index],
          offsets: offsets.get(key),
          progress,
          column: index,
          isWorking: progress?.status === 'reading' && progress.isFine,
          memberIds: owners.get(key) ?? [],
          ...computePartitionRates(samples, index),
        };
      }),
  );
}

/**
 * Returns the rates to display. The progress model measures the members that have a backlog, and the samples
 * supply the rates of the others.
 */
export function measureRates(partitions: readonly ShownPartition[]): PartitionRates {
  const byMember = Map.groupBy(partitions, (partition) => partition.memberIds[0]);
  const total = sumRates([...byMember.values()].map(measureMember));
  const progress = listProgress(partitions);
  if (typeof findBatchRate(progress) === 'number') return total;
  return { ...total, consumedPerSecond: findProcessedRate(progress, total.consumedPerSecond) ?? undefined };
}

export function listProgress(partitions: readonly ShownPartition[]): readonly PartitionProgress[] {
  return partitions.flatMap(({ progress }) => progress ?? []);
}

function measureMember(partitions: readonly ShownPartition[]): PartitionRates {
  const pace = sumPaces(listProgress(partitions));
  if (pace === undefined) return sumRates(partitions);
  return { producedPerSecond: pace.arrivingPerSecond, consumedPerSecond: pace.processedPerSecond };
}

function mapOwners({ members }: GroupDetail): ReadonlyMap<string, readonly string[]> {
  const owners = new Map<string, string[]>();
  for (const { memberId, assignment } of members)
    for (const { topic, partitions } of assignment)
      for (const partition of partitions) addTo(owners, formatPartition({ topic, partition }), memberId);
  return owners;
}
