/**
 * Decides how a CONSUMER block reads. The block joins its group unless it specifies partitions or an offset.
 * A group member cannot choose these, because it gets its partitions and offsets from Kafka.
 */

import type { Localizer } from '../../base/localizer.ts';
import type { ConsumeOptions } from '../../client/clusterService.ts';
import type { PartitionOffset, PartitionOffsets } from '../../client/model.ts';
import type { ConsumerPlan } from '../../formats/kafkaFile/plan.ts';

/** Returns true if the block has a group and specifies neither partitions nor an offset. */
export function joinsGroup(plan: ConsumerPlan): boolean {
  return plan.group !== undefined && !usesManualAssignment(plan);
}

/**
 * Returns true if the block specifies partitions or an offset. `toConsumeOptions` then needs the partition
 * offsets.
 */
export function usesManualAssignment(plan: ConsumerPlan): boolean {
  return plan.partitions !== undefined || typeof plan.from === 'number';
}

/** Returns the client options for a plan. `offsets` has the offset range of each partition of the topic. */
export function toConsumeOptions(plan: ConsumerPlan, offsets: readonly PartitionOffsets[]): ConsumeOptions {
  const topics = [plan.topic.text];
  const from = plan.from === 'earliest' ? 'earliest' : 'latest';
  if (!usesManualAssignment(plan)) {
    return { groupId: plan.group, topics, from };
  }
  const partitions = offsets
    .filter(({ partition }) => plan.partitions === undefined || plan.partitions.includes(partition))
    .map(
      (range): PartitionOffset => ({
        topic: range.topic,
        partition: range.partition,
        offset: startOffset(plan, range),
      }),
    );
  return { topics, from, partitions };
}

/**
 * Returns the offset to start at. It is clamped to the partition's range, because an offset out of range
 * would stop the consumer.
 */
function startOffset({ from }: ConsumerPlan, { low, high }: PartitionOffsets): number {
  switch (from) {
    case 'earliest':
      return low;
    case 'latest':
      return high;
    default:
      return Math.min(Math.max(from, low), high);
  }
}

/** Returns the first line of the output, which describes what is read and how. */
export function describeConsumer(plan: ConsumerPlan, cluster: string, l10n: Localizer): string {
  const from = typeof plan.from === 'number' ? l10n.t('offset {0}', plan.from) : plan.from;
  const partitions =
    plan.partitions === undefined
      ? l10n.t('all partitions')
      : l10n.t('partitions {0}', plan.partitions.join(', '));
  const summary = l10n.t(
    'Reading {0} on {1}, {2}, starting at {3}',
    plan.topic.text,
    cluster,
    partitions,
    from,
  );
  if (joinsGroup(plan)) {
    return `${summary}. ${l10n.t('Joined group "{0}". Reading resumes at its committed offsets.', plan.group ?? '')}`;
  }
  const reason =
    plan.group === undefined
      ? l10n.t('This consumer does not join a group or commit offsets.')
      : l10n.t(
          'This consumer does not join group "{0}", because the block sets partitions or an offset.',
          plan.group,
        );
  return `${summary}. ${reason}`;
}
