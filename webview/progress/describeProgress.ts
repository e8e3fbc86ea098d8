/** Describes the time of a commit, and the status of a skip. */
import * as l10n from '@vscode/l10n';
import type { SkipStatus } from '../../src/views/dashboard/dashboardProtocol.ts';
import { describeRejoinWait } from '../../src/views/dashboard/groups/describeRejoinWait.ts';
import type { NumberFormatter } from '../format/format.ts';

/** Returns the tooltip of a commit. Its time is an upper bound, so it is rounded up. */
export function describeCommitTime(elapsedMs: number, numbers: NumberFormatter): string {
  const time = elapsedMs < 1_000 ? numbers.elapsed(elapsedMs) : numbers.seconds(Math.ceil(elapsedMs / 1_000));
  return l10n.t('Committed within {0}. A commit does not prove that processing succeeded.', time);
}

export function describeSkip({ state, group, members, rejoinSeconds = 0, error = '' }: SkipStatus): string {
  switch (state) {
    case 'waiting':
      if (members === 0 && rejoinSeconds > 0) return describeRejoinWait(group, rejoinSeconds, l10n);
      return members === 0
        ? l10n.t('Skipping…')
        : l10n.t(
            'Stop the consumers of {0} (running: {1}). Kafka changes offsets only for an empty group. Eddy then skips the message, and you can start them again.',
            group,
            members,
          );
    case 'moved':
      return l10n.t('Nothing was skipped, because the group is no longer at this message.');
    case 'behind':
      return l10n.t(
        'Nothing was skipped, because the group has not committed the messages before this one. To skip them too, reset its offsets.',
      );
    case 'timedOut':
      return l10n.t('Nothing was skipped, because the consumers are still running. Stop them and try again.');
    case 'failed':
      return l10n.t('Cannot skip the message. {0}', error);
  }
}
