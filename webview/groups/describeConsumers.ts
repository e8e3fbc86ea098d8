/** Describes how many consumers of a group are idle, and why. */
import * as l10n from '@vscode/l10n';
import type { GroupTopicSnapshot } from '../../src/views/dashboard/dashboardProtocol.ts';
import { isIdle } from './links.ts';

export function describeConsumers({ state, consumers, partitions }: GroupTopicSnapshot): string {
  const total = consumers.length;
  const idle = consumers.filter(isIdle).length;
  if (total === 0) return l10n.t('No consumers');
  if (idle === 0) return total === 1 ? l10n.t('1 consumer') : l10n.t('{0} consumers, none idle', total);
  // During a rebalance, or while a consumer has several partitions, their number is not the cause.
  const lacksPartitions = state === 'Stable' && partitions.length > 0 && total - idle >= partitions.length;
  if (!lacksPartitions) return l10n.t('Consumers without a partition: {0} of {1}', idle, total);
  return l10n.t('{0} of {1} consumers idle: more consumers than partitions', idle, total);
}
