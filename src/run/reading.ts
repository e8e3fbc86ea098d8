/**
 * How a consumer block reads: as a member of its group, or, when it names partitions or an offset, by
 * itself, since Kafka gives group members their partitions and offsets. Pure.
 */

import type { Localizer } from '../base/localizer.ts';
import type { ConsumeOptions } from '../client/clusterService.ts';
import type { PartitionOffset, PartitionOffsets } from '../client/model.ts';
import type { ConsumerPlan } from '../kafkaFile/plan.ts';

/** True when the block's group is joined: it has one, and leaves partitions and offsets to it. */
export function joinsGroup(plan: ConsumerPlan): boolean {
  return plan.group !== undefined && !usesManualAssignment(plan);
}

/** True when exact offsets are needed before reading: `toConsumeOptions` then wants them. */
export function usesManualAssignment(plan: ConsumerPlan): boolean {
  return plan.partitions !== undefined || typeof plan.from === 'number';
}

/** What to ask of the client; `offsets` are those of the topic's partitions. */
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

/** An offset that is gone or not there yet would end the reading: the nearest one is meant. */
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

/** One line on what is read and how, for the head of the output. */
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
