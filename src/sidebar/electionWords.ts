/** What an election of preferred leaders came to, in words. Pure. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import type { PartitionFailure, PartitionParts } from '../client/adminService.ts';
import type { TopicPartition } from '../client/model.ts';
import { list } from './labels.ts';

/** So many partitions are named; the others are counted. */
const mostNames = 3;

export interface ElectionText {
  readonly text: string;
  readonly isWarning: boolean;
}

export function electionText(
  { items, failures }: PartitionParts<TopicPartition>,
  l10n: FormattingLocalizer,
): ElectionText {
  if (items.length === 0 && failures.length === 0) {
    return { text: l10n.t('Every partition already has its preferred leader.'), isWarning: false };
  }
  const absent = failures.filter(isAbsent);
  const other = failures.find((failure) => !isAbsent(failure));
  const sentences = [
    ...(items.length === 0
      ? []
      : [l10n.t('Partitions led by their preferred leader again: {0}.', l10n.count(items.length))]),
    ...(absent.length === 0
      ? []
      : [
          l10n.t(
            'The preferred leader is down or not in sync: {0}. Start its broker, or try again when it is in sync.',
            namesOf(absent, l10n),
          ),
        ]),
    ...(other === undefined ? [] : [`${nameOf(other)}: ${other.error.name}: ${other.error.message}`]),
  ];
  return { text: sentences.join(' '), isWarning: failures.length > 0 };
}

function isAbsent({ error }: PartitionFailure): boolean {
  return error.name === 'PREFERRED_LEADER_NOT_AVAILABLE';
}

function namesOf(partitions: readonly TopicPartition[], l10n: FormattingLocalizer): string {
  const named = list(partitions.slice(0, mostNames).map(nameOf));
  const more = partitions.length - mostNames;
  return more > 0 ? l10n.t('{0} and {1} more', named, l10n.count(more)) : named;
}

function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
