/** Summarizes the result of a preferred leader election. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { PartitionFailure, PartitionResults } from '../../client/adminService.ts';
import { formatPartition } from '../../cluster/diagnosis/clusterState.ts';
import { commaList } from './labels.ts';

/** The maximum number of partitions that are listed by name. Any others are only counted. */
const maxListedPartitions = 3;

export interface ElectionSummary {
  readonly text: string;
  readonly isWarning: boolean;
}

export function electionSummary(
  { items, failures }: PartitionResults<TopicPartition>,
  l10n: FormattingLocalizer,
): ElectionSummary {
  if (items.length === 0 && failures.length === 0) {
    return { text: l10n.t('Every partition already has its preferred leader.'), isWarning: false };
  }
  const unavailable = failures.filter(isPreferredLeaderUnavailable);
  const others = failures.filter((failure) => !isPreferredLeaderUnavailable(failure));
  const otherErrors = new Map(others.map(({ error }) => [error.name, error.message]));
  const sentences = [
    ...(items.length === 0
      ? []
      : [l10n.t('Partitions moved back to their preferred leader: {0}.', l10n.count(items.length))]),
    ...(unavailable.length === 0
      ? []
      : [
          l10n.t(
            'The preferred leader is down or not in sync: {0}. Start its broker, or try again when it is in sync.',
            formatPartitions(unavailable, l10n),
          ),
        ]),
    ...[...otherErrors].map(([name, message]) => {
      const partitions = others.filter(({ error }) => error.name === name);
      return `${formatPartitions(partitions, l10n)}: ${name}: ${message}`;
    }),
  ];
  return { text: sentences.join(' '), isWarning: failures.length > 0 };
}

function isPreferredLeaderUnavailable({ error }: PartitionFailure): boolean {
  return error.name === 'PREFERRED_LEADER_NOT_AVAILABLE';
}

function formatPartitions(partitions: readonly TopicPartition[], l10n: FormattingLocalizer): string {
  const names = commaList(partitions.slice(0, maxListedPartitions).map(formatPartition));
  const omittedCount = partitions.length - maxListedPartitions;
  return omittedCount > 0 ? l10n.t('{0} and {1} more', names, l10n.count(omittedCount)) : names;
}
