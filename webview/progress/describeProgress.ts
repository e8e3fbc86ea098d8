/** Describes a consumer group's progress with a send, and the status of a skip. */
import * as l10n from '@vscode/l10n';
import type { MessageProgress, SkipStatus } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format/format.ts';

/** Returns the text after the group's name, and an explanation, which can be empty. */
export function describeProgress(
  progress: MessageProgress,
  isSingleMessage: boolean,
  numbers: NumberFormatter,
): { readonly text: string; readonly note: string } {
  const { state, elapsedMs, note } = progress;
  if (state === 'skipped') return { text: l10n.t('skipped it'), note: '' };
  if (state === 'forwarded')
    return {
      text: isSingleMessage ? l10n.t('could not process it') : l10n.t('could not process all of them'),
      note,
    };
  if (state === 'uncertain') return { text: l10n.t('committed, but may have failed'), note };
  if (state === 'retried') return { text: l10n.t('committed, but may have dropped a message'), note };
  if (state === 'stopped' || state === 'interrupted')
    return { text: l10n.t('has no running consumers'), note };
  if (state === 'missed')
    return {
      text: isSingleMessage ? l10n.t('did not receive it') : l10n.t('did not receive all of them'),
      note,
    };
  // The time of a commit is an upper bound, so it is rounded up. The time without a commit is rounded down.
  if (state === 'committed' || state === 'repeated') {
    const time =
      elapsedMs < 1_000 ? numbers.elapsed(elapsedMs) : numbers.seconds(Math.ceil(elapsedMs / 1_000));
    const text = describeCommitted(progress, isSingleMessage, time);
    return { text, note: explainCommit(progress) };
  }
  const text = describeWaiting(progress, isSingleMessage, numbers.seconds(Math.floor(elapsedMs / 1_000)));
  return { text, note: explainWait(progress) };
}

function describeCommitted({ kind }: MessageProgress, isSingleMessage: boolean, time: string): string {
  if (kind === 'share') return l10n.t('finished within {0}', time);
  return isSingleMessage
    ? l10n.t('committed it within {0}', time)
    : l10n.t('committed them within {0}', time);
}

function explainCommit({ state, note }: MessageProgress): string {
  if (state === 'repeated') return `${note} ${l10n.t('It may have processed the message more than once.')}`;
  return note;
}

function describeWaiting({ kind }: MessageProgress, isSingleMessage: boolean, time: string): string {
  if (kind === 'share') return l10n.t('has not finished all messages up to here for {0}', time);
  return isSingleMessage
    ? l10n.t('has not committed it for {0}', time)
    : l10n.t('has not committed all of them for {0}', time);
}

function explainWait({ state, kind, next, elapsedMs, note }: MessageProgress): string {
  if (next !== undefined) {
    const { offset, partition } = next;
    const explanation =
      state === 'stuck'
        ? l10n.t('It may be stuck at offset {0} of partition {1}. Check its log.', offset, partition)
        : l10n.t('It may be stuck on an earlier message, at offset {0} of partition {1}.', offset, partition);
    return `${note} ${explanation}`;
  }
  // Most commits arrive within a second, and a note that appears so briefly would only move the list.
  if (elapsedMs < 1_000) return '';
  if (kind === 'share' || note !== '') return note;
  if (kind === 'sink') return l10n.t('By default, Kafka Connect commits every 60 s.');
  return kind === 'streams'
    ? l10n.t('By default, Kafka Streams commits every 30 s.')
    : l10n.t('By default, consumers commit every 5 s.');
}

export function describeSkip({ state, group, members, error = '' }: SkipStatus): string {
  switch (state) {
    case 'waiting':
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
