/** Describes a send in one line. Neither an acknowledgement nor a commit gets the icon of a success. */
import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import type { PublishResult } from '../publish/publishProtocol.ts';
import type { SendProgress } from './progressProtocol.ts';
import { summarizeSend } from './summarizeSend.ts';

const icons = { warning: 'warning', pending: 'history', neutral: 'circle-filled' } as const;

const iconsWorstFirst = ['error', icons.warning, icons.pending, 'send', icons.neutral] as const;

interface SendStatus {
  readonly icon: (typeof iconsWorstFirst)[number];
  readonly text: string;
}

/** Describes the first of the sends that have the worst outcome. Stopped groups come after running ones. */
export function describeWorstSend(
  sends: readonly PublishResult[],
  progress: readonly SendProgress[],
  l10n: FormattingLocalizer,
): (SendStatus & { readonly send: PublishResult }) | undefined {
  const statuses = sends.map((send) => {
    const sendProgress = progress.find(({ id }) => id === send.id);
    const status = { send, ...describeSendStatus(send, sendProgress, l10n) };
    const isStopped =
      status.icon === icons.pending && sendProgress?.groups.every(({ state }) => state === 'stopped');
    return { status, rank: isStopped ? iconsWorstFirst.length : iconsWorstFirst.indexOf(status.icon) };
  });
  return statuses.sort((a, b) => a.rank - b.rank)[0]?.status;
}

export function describeSendStatus(
  { topic, error, acks, copies, partitions }: PublishResult,
  progress: SendProgress | undefined,
  l10n: FormattingLocalizer,
): SendStatus {
  if (error !== null)
    return { icon: 'error', text: l10n.t('Sending to {0} failed. {1}', topic, error.message) };
  const sent = l10n.count(partitions.reduce((sum, { count }) => sum + count, 0));
  if (acks === '0')
    return {
      icon: 'send',
      text: l10n.t('Messages sent: {0}. With acks=0, delivery is not confirmed.', sent),
    };
  const summary = progress && summarizeSend(progress, copies === 1, l10n);
  if (summary === undefined) return { icon: 'send', text: l10n.t('Messages sent to {0}: {1}', topic, sent) };
  const { severity, text } = summary;
  const isOutdated = severity === 'pending' && !progress?.isFollowed;
  return { icon: icons[severity], text: isOutdated ? `${l10n.t('No longer updated.')} ${text}` : text };
}
