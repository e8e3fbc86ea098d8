/** Describes how many consumers of a group are idle, and why. */
import * as l10n from '@vscode/l10n';
import type { GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import { isIdle } from '../../src/views/dashboard/groups/isIdle.ts';

export function describeConsumers(snapshot: GroupTopicSnapshot): string {
  const { state, consumers } = snapshot;
  const total = consumers.length;
  const idle = consumers.filter(isIdle).length;
  if (total === 0) return l10n.t('No consumers');
  if (idle === 0) return total === 1 ? l10n.t('1 consumer') : l10n.t('{0} consumers, none idle', total);
  // During a rebalance, or while a consumer has several partitions, their number is not the cause.
  const lacksPartitions = state === 'Stable' && hasConsumerPerPartition(snapshot);
  if (!lacksPartitions) return l10n.t('Consumers without a partition: {0} of {1}', idle, total);
  return l10n.t('{0} of {1} consumers idle: more consumers than partitions', idle, total);
}

/** Returns true for "Billing #2", and false for an ID with digits, which differs at its end. */
export function isProgramName(owner: string): boolean {
  return /^\D+( #\d+)?$/.test(owner);
}

/** Several names would be cut to the last one, which then looks like the only consumer. */
export function describeOwners(names: readonly string[]): string {
  if (names.length > 1) return l10n.t('{0} consumers', names.length);
  return names[0] ?? l10n.t('no consumer');
}

/** Returns true if no consumer has two partitions of a topic to which an idle consumer subscribes. */
function hasConsumerPerPartition({ topic, topicRows, consumers, partitions }: GroupTopicSnapshot): boolean {
  const crowded = topicRows.filter(({ idleCount }) => idleCount > 0);
  if (topic !== '' || crowded.length === 0)
    return (
      partitions.length > 0 && consumers.filter((consumer) => !isIdle(consumer)).length >= partitions.length
    );
  return crowded.every((row) => {
    const owners = partitions
      .filter((partition) => partition.topic === row.topic)
      .map((partition) => partition.owners[0]);
    return !owners.includes(undefined) && new Set(owners).size === owners.length;
  });
}
