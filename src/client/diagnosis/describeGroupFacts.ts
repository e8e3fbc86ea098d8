/** Formats the facts of the groups that are not known to be fine, for the command line, tests and agents. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { describeHoldInTerminal } from '../../cluster/diagnosis/progress/describeHold.ts';
import { describePace } from '../../cluster/diagnosis/progress/describePace.ts';
import { describeNote, describeStatus } from '../../cluster/diagnosis/progress/describeProgress.ts';
import type { GroupProgress } from '../../cluster/diagnosis/progress/groupProgress.ts';
import {
  describeSuspects,
  findSuspects,
  type MessageRange,
} from '../../cluster/diagnosis/progress/singleOutMessage.ts';
import { compareProgress } from '../../cluster/diagnosis/progress/summarizeProgress.ts';
import type { Finding } from '../../cluster/diagnosis/rule.ts';

const maxListedGroups = 20;

/**
 * Returns one line per group, worst first. A late start, a backlog and a repeat after a broker failure are
 * listed too, because they explain missing or duplicate messages.
 */
export function describeGroupFacts(
  groups: readonly Omit<GroupProgress, 'partitions'>[],
  l10n: FormattingLocalizer,
  deadLetterNotes?: ReadonlyMap<string, readonly string[]>,
): readonly string[] {
  const listed = groups
    .filter(
      ({ isFine, fact, pace }) =>
        !isFine ||
        pace !== undefined ||
        fact?.type === 'startedLate' ||
        fact?.type === 'redeliveredAndCommitted',
    )
    .sort(compareProgress);
  const lines = listed.slice(0, maxListedGroups).map((progress) => {
    const { groupId, waiting, isApproximate } = progress;
    const status = describeStatus(progress, l10n);
    const summary =
      waiting === undefined
        ? l10n.t('Group "{0}": {1}, lag unknown.', groupId, status)
        : l10n.t(
            'Group "{0}": {1}, lag {2}.',
            groupId,
            status,
            `${isApproximate ? '~' : ''}${l10n.count(waiting)}`,
          );
    const note = describeNote(progress, l10n);
    const pace = progress.pace && describePace(progress.pace, l10n);
    return [summary, note, pace, ...(deadLetterNotes?.get(groupId) ?? [])].filter(Boolean).join(' ');
  });
  if (listed.length === lines.length) return lines;
  return [...lines, l10n.t('Groups that are not listed: {0}.', l10n.count(listed.length - lines.length))];
}

/**
 * Names the messages on which each stopped or stuck group can have failed. It omits a group whose finding
 * is about a message, because that has its own advice.
 * @param describeCommands returns the lines that follow the line of a group
 */
export function describeGroupSuspects(
  groups: readonly GroupProgress[],
  findings: readonly Finding[],
  describeCommands: (suspects: readonly MessageRange[]) => readonly string[] = () => [],
): readonly string[] {
  const explained = findings.filter(({ subject }) => subject.offset !== undefined);
  return groups
    .filter(({ groupId }) => !explained.some(({ subject }) => subject.groupId === groupId))
    .sort(compareProgress)
    .map((progress) => ({ groupId: progress.groupId, suspects: findSuspects({ progress }) ?? [] }))
    .filter(({ suspects }) => suspects.length > 0)
    .slice(0, maxListedGroups)
    .flatMap(({ groupId, suspects }) => [
      `Group "${groupId}": ${describeSuspects(suspects, englishLocalizer)}`,
      ...describeCommands(suspects),
    ]);
}

/** Returns one line per offered or active hold. A held group is listed even if it is fine. */
export function describeGroupHolds(groups: readonly GroupProgress[]): readonly string[] {
  return groups
    .flatMap(({ groupId, hold }) => describeHoldInTerminal(hold).map((line) => `Group "${groupId}": ${line}`))
    .slice(0, maxListedGroups);
}
