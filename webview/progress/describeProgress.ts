/** Describes a consumer group's progress with a send, and the status of a skip. */
import * as l10n from '@vscode/l10n';
import {
  describeEarlierFailure,
  describeOutcome,
} from '../../src/cluster/diagnosis/history/describeOutcome.ts';
import type { MessageProgress, SkipStatus } from '../../src/views/dashboard/dashboardProtocol.ts';
import { describeRejoinWait } from '../../src/views/dashboard/groups/describeRejoinWait.ts';
import type { NumberFormatter } from '../format/format.ts';

/** Returns the text after the group's name, and an explanation, which can be empty. */
export function describeProgress(
  progress: MessageProgress,
  isSingleMessage: boolean,
  numbers: NumberFormatter,
): { readonly text: string; readonly note: string } {
  const { state, kind, elapsedMs } = progress;
  if (state === 'waiting') {
    const time = numbers.seconds(Math.floor(elapsedMs / 1_000));
    return { text: describeWaiting(progress, isSingleMessage, time), note: explainWait(progress) };
  }
  const note = [explain(progress), describeEarlierFailure(progress, l10n)].filter(Boolean).join(' ');
  if (state === 'committed' && kind === 'share') return { text: l10n.t('finished'), note };
  return { text: describeOutcome(progress, l10n, isSingleMessage), note };
}

/** Returns the tooltip of a commit. Its time is an upper bound, so it is rounded up. */
export function describeCommitTime(elapsedMs: number, numbers: NumberFormatter): string {
  const time = elapsedMs < 1_000 ? numbers.elapsed(elapsedMs) : numbers.seconds(Math.ceil(elapsedMs / 1_000));
  return l10n.t('Committed within {0}. A commit does not prove that processing succeeded.', time);
}

function explain({ state, next, note }: MessageProgress): string {
  if (state === 'skipped') return '';
  if (next === undefined) return note;
  return `${note} ${l10n.t('Check its log for offset {0} of partition {1}.', next.offset, next.partition)}`;
}

function describeWaiting({ kind }: MessageProgress, isSingleMessage: boolean, time: string): string {
  if (kind === 'share') return l10n.t('has not finished all messages up to here for {0}', time);
  return isSingleMessage
    ? l10n.t('has not committed it for {0}', time)
    : l10n.t('has not committed all of them for {0}', time);
}

function explainWait({ kind, elapsedMs, note }: MessageProgress): string {
  // Most commits arrive within a second, and a note that appears so briefly would only move the list.
  if (elapsedMs < 1_000) return '';
  if (kind === 'share' || note !== '') return note;
  if (kind === 'sink') return l10n.t('By default, Kafka Connect commits every 60 s.');
  return kind === 'streams'
    ? l10n.t('By default, Kafka Streams commits every 30 s.')
    : l10n.t('By default, consumers commit every 5 s.');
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
