/** The texts of the lists of exceptional messages, and of messages that a group has yet to commit. */
import * as l10n from '@vscode/l10n';
import { describeHistoryGap } from '../../src/cluster/diagnosis/history/describeDelivery.ts';
import type { MessagesState, SubsetGap } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { EmptyStateOptions } from '../controls/emptyState.ts';

export function describeSubsetGap(gap: SubsetGap): string {
  switch (gap) {
    case 'notRecorded':
      return describeHistoryGap(gap, l10n);
    case 'beyondHistory':
      return l10n.t('Some messages can be missing, because their deliveries are unknown.');
    case 'unknownGroup':
      return l10n.t('Select a group that reads this topic.');
    case 'limit':
      return l10n.t('Limit reached. Some matching messages are not shown.');
  }
}

/** Claims that there is no such message only if everything could be read. */
export function describeEmptySubset({ query, phase, problems, subsetGap }: MessagesState): EmptyStateOptions {
  if (phase !== 'live' || problems.length > 0)
    return { message: l10n.t('Not all messages could be checked.') };
  if (subsetGap !== null) return { message: describeSubsetGap(subsetGap) };
  if (query.partitions !== null)
    return { message: l10n.t('No matching messages in the selected partitions.') };
  if (query.from.kind === 'pending')
    return { message: l10n.t('{0} has no messages left to commit.', query.from.group) };
  return {
    message: l10n.t('No messages with delivery problems.'),
    detail: l10n.t(
      'A message appears here if a group receives it repeatedly, skips it, or publishes it as a dead letter.',
    ),
  };
}
