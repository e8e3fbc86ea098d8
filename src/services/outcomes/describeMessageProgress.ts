/** Describes a group's progress with a send, in the same words for the dashboard and the command line. */
import type { Localizer } from '../../base/localizer.ts';
import { describeEarlierFailure, describeOutcome } from '../../cluster/diagnosis/history/describeOutcome.ts';
import { describeSuspects } from '../../cluster/diagnosis/progress/singleOutMessage.ts';
import type { MessageProgress } from './sendProgress.ts';

/** Returns the text after the group's name, and an explanation, which can be empty. */
export function describeMessageProgress(
  progress: MessageProgress,
  isSingleMessage: boolean,
  formatSeconds: (seconds: number) => string,
  l10n: Localizer,
): { readonly text: string; readonly note: string } {
  const { state, kind, elapsedMs } = progress;
  if (state === 'waiting') {
    const time = formatSeconds(Math.floor(elapsedMs / 1_000));
    return {
      text: describeWaiting(progress, isSingleMessage, time, l10n),
      note: explainWait(progress, l10n),
    };
  }
  const note = [explain(progress, l10n), describeEarlierFailure(progress, l10n)].filter(Boolean).join(' ');
  if (state === 'committed' && kind === 'share') return { text: l10n.t('finished'), note };
  return { text: describeOutcome(progress, l10n, isSingleMessage), note };
}

function explain({ state, next, suspects, note }: MessageProgress, l10n: Localizer): string {
  if (state === 'skipped') return '';
  if (suspects !== undefined) return `${note} ${describeSuspects(suspects, l10n)}`.trimStart();
  if (next === undefined) return note;
  return `${note} ${l10n.t('Check its log for offset {0} of partition {1}.', next.offset, next.partition)}`;
}

function describeWaiting(
  { kind }: MessageProgress,
  isSingleMessage: boolean,
  time: string,
  l10n: Localizer,
): string {
  if (kind === 'share') return l10n.t('has not finished all messages up to here for {0}', time);
  return isSingleMessage
    ? l10n.t('has not committed it for {0}', time)
    : l10n.t('has not committed all of them for {0}', time);
}

function explainWait({ kind, elapsedMs, note }: MessageProgress, l10n: Localizer): string {
  // Most commits arrive within a second, and a note that appears so briefly would only move the list.
  if (elapsedMs < 1_000) return '';
  if (kind === 'share' || note !== '') return note;
  if (kind === 'sink') return l10n.t('By default, Kafka Connect commits every 60 s.');
  return kind === 'streams'
    ? l10n.t('By default, Kafka Streams commits every 30 s.')
    : l10n.t('By default, consumers commit every 5 s.');
}
