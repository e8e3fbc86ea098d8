/** The parts that the plans and results of all group actions share. */
import type { TopicPartition } from '../../base/topicPartition.ts';
import type { PartitionFailure, PartitionResults } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import type { GroupDetail } from '../model.ts';

export interface GroupPlan {
  /** The cluster's name, or its addresses if it has no name. */
  readonly cluster: string;
  readonly groupId: string;
}

/**
 * The result of a change to several partitions. The variants share only `outcome`, so a caller must check it
 * before it can report anything. `outdated` means that nothing was changed.
 */
export type OffsetsResult =
  | { readonly outcome: 'complete'; readonly partitions: readonly number[] }
  | PartialOffsetsResult
  | { readonly outcome: 'outdated' };

export interface PartialOffsetsResult {
  readonly outcome: 'partial';
  readonly changed: readonly number[];
  readonly failures: readonly PartitionFailure[];
}

export function createGroupPlan({ profile }: Pick<ClusterService, 'profile'>, groupId: string): GroupPlan {
  return { cluster: profile.name || profile.bootstrapServers.join(','), groupId };
}

/** Returns the committed offsets, or the start offsets of a share group, by partition. */
export function getTopicOffsets({ partitions }: GroupDetail, topic: string): ReadonlyMap<number, number> {
  const offsets = new Map<number, number>();
  for (const item of partitions) {
    const offset = item.committed ?? item.startOffset;
    if (item.topic === topic && offset !== undefined) offsets.set(item.partition, offset);
  }
  return offsets;
}

/** @throws {KafkaError} the first failure, if no partition was changed */
export function toOffsetsResult({ items, failures }: PartitionResults<TopicPartition>): OffsetsResult {
  const partitions = items.map(({ partition }) => partition).sort((a, b) => a - b);
  const [failure] = failures;
  if (failure === undefined) return { outcome: 'complete', partitions };
  if (partitions.length === 0) throw failure.error;
  return { outcome: 'partial', changed: partitions, failures };
}

/** Lists the partitions of each error, such as "orders-1, orders-2: No leader is available." */
export function describeUnchanged({ failures }: PartialOffsetsResult): string {
  const messages = new Set(failures.map(({ error }) => error.message));
  const sentences = [...messages].map((message) => {
    const failed = failures.filter(({ error }) => error.message === message);
    return `${failed.map(({ topic, partition }) => `${topic}-${partition}`).join(', ')}: ${message}`;
  });
  return sentences.join(' ');
}
