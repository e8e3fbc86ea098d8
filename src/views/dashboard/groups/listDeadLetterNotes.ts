/** Formats the count and the latest reason of one group's dead letters, with one note per topic. */
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { removeFailureSuffix } from '../../../formats/naming/derivedTopics.ts';
import type { CountedDeadLetters } from '../flow/deadLetterWatcher.ts';
import type { DeadLetterNote } from './groupsProtocol.ts';

export interface ReadingGroup {
  readonly groupId: string;
  readonly partitions?: readonly { readonly topic: string }[];
}

/** Returns true if the group reads a topic whose failures go to this topic, by its name or its headers. */
export function mayHaveWritten(
  { partitions = [] }: ReadingGroup,
  { topic: name, owners = [] }: Pick<CountedDeadLetters, 'topic' | 'owners'>,
): boolean {
  const originals = new Set([name, ...owners].map((topic) => removeFailureSuffix(topic)));
  return partitions.some(({ topic }) => topic !== name && originals.has(removeFailureSuffix(topic)));
}

export function listDeadLetterNotes(
  letters: readonly CountedDeadLetters[],
  reader: ReadingGroup,
  l10n: FormattingLocalizer,
): readonly DeadLetterNote[] {
  const group = reader.groupId;
  return letters.flatMap<DeadLetterNote>((letter) => {
    const { topic, groups, isPartial, hasUnchecked } = letter;
    const own = groups.find((counted) => counted.group === group);
    if (own === undefined) {
      if (!hasUnchecked || !mayHaveWritten(reader, letter)) return [];
      return { group, text: l10n.t('Older dead letters in {0} were not checked for their group.', topic) };
    }
    const { partition, offset, reason } = own.latest;
    let text = l10n.t('Dead letters in {0}: {1}.', topic, l10n.count(own.count) + (isPartial ? '+' : ''));
    if (reason !== undefined) text += ` ${l10n.t('Latest reason: {0}.', reason.replace(/\.$/, ''))}`;
    return { group, text, latest: { topic, partition, offset } };
  });
}
