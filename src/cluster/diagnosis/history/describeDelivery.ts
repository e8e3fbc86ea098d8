/** Turns the delivery of a message to a group into text. No text calls a commit a success. */

import type { Localizer } from '../../../base/localizer.ts';
import type { ProgressLocalizer } from '../progressLocalizer.ts';
import type { DeadLetterLink } from './deadLetterLinks.ts';
import type { GroupDelivery, HistoryGap, RepeatedDelivery } from './messageHistory.ts';

/** Returns a few words that follow the group's name. */
export function describeDeliveryState(delivery: GroupDelivery, l10n: ProgressLocalizer): string {
  const text = describeState(delivery, l10n);
  return delivery.repeat?.reason === 'seek' ? addFailureDoubt(text, delivery.repeat, l10n) : text;
}

/** Qualifies a short text about a message whose repeats another partition can have caused. */
export function addFailureDoubt(
  text: string,
  repeat: Pick<RepeatedDelivery, 'isShared'> | undefined,
  l10n: Localizer,
): string {
  return repeat?.isShared ? l10n.t('{0} (may not have failed)', text) : text;
}

export function describeSharedRepeat(l10n: Localizer): string {
  return l10n.t('It is not known whether this message or one in another partition caused the repeats.');
}

function wasFetchedAhead({ repeat, isExceptional }: GroupDelivery): boolean {
  if (repeat?.failedBroker !== undefined) return false;
  return !isExceptional && (repeat?.reason === 'restart' || repeat?.reason === 'rebalance');
}

function describeState(delivery: GroupDelivery, l10n: ProgressLocalizer): string {
  const { state, count = 0, gap, repeat } = delivery;
  const isRepeated = count > 1 && repeat?.reason !== 'backoff' && !wasFetchedAhead(delivery);
  switch (state) {
    case 'waiting':
      return gap === undefined ? l10n.t('waiting') : l10n.t('not committed');
    case 'received':
      return isRepeated ? l10n.t('received {0} times', l10n.count(count)) : l10n.t('received');
    case 'committed':
      if (delivery.wasPassedOver) return l10n.t('committed only with a later message');
      return isRepeated ? l10n.t('committed after {0} deliveries', l10n.count(count)) : l10n.t('committed');
    case 'skipped':
      return count > 0 ? l10n.t('skipped by an offset reset') : l10n.t('skipped without being received');
    case 'unknown':
      return l10n.t('unknown');
  }
}

/** Returns sentences with the times, the reason for a repeat, and what is unknown. It can be empty. */
export function describeDelivery(delivery: GroupDelivery, l10n: ProgressLocalizer): string {
  const { receivedAt, committedAt, repeat, gap } = delivery;
  const sentences: string[] = [];
  if (receivedAt !== undefined) sentences.push(l10n.t('Received at {0}.', l10n.time(receivedAt)));
  if (repeat !== undefined) sentences.push(describeRepeat(repeat, l10n.time(repeat.at), l10n));
  const isUnprovenDuplicate = repeat?.reason === 'sessionTimeout' && !delivery.isExceptional;
  if (wasFetchedAhead(delivery) || isUnprovenDuplicate)
    sentences.push(l10n.t('Consumers fetch ahead, so it may have been handled only once.'));
  if (repeat?.isShared) sentences.push(describeSharedRepeat(l10n));
  if (repeat?.reason === 'seek' && delivery.count === 2 && repeat.failedBroker === undefined)
    sentences.push(l10n.t('A single seek can also follow a pause, or the failure of an earlier message.'));
  if (committedAt !== undefined) sentences.push(l10n.t('Committed past it at {0}.', l10n.time(committedAt)));
  if (gap !== undefined) sentences.push(describeHistoryGap(gap, l10n));
  return sentences.join(' ');
}

export function describeHistoryGap(gap: HistoryGap, l10n: Localizer): string {
  switch (gap) {
    case 'notRecorded':
      return l10n.t('Deliveries are unknown, because the cluster reports only offsets.');
    case 'beyondHistory':
      return l10n.t('Deliveries are unknown, because the history does not reach back that far.');
    case 'ambiguousClient':
      return l10n.t(
        'Deliveries are unknown, because the fetches cannot be attributed to one group. Give each consumer its own client.id.',
      );
  }
}

function describeRepeat({ reason, failedBroker }: RepeatedDelivery, time: string, l10n: Localizer): string {
  if (failedBroker !== undefined)
    return l10n.t('Received again at {0}, after a failure of broker {1}.', time, failedBroker);
  switch (reason) {
    case 'seek':
      return l10n.t('Received again at {0}, after a seek.', time);
    case 'backoff':
      return l10n.t('Received again at {0}, after the normal wait on a retry topic.', time);
    case 'rebalance':
      return l10n.t('Received again at {0}, after a rebalance.', time);
    case 'sessionTimeout':
      return l10n.t('Received again at {0}, after a session timeout.', time);
    case 'pollTimeout':
      return l10n.t('Received again at {0}, after a consumer exceeded max.poll.interval.ms.', time);
    case 'restart':
      return l10n.t('Received again at {0}, after a consumer restart.', time);
    case 'offsetReset':
      return l10n.t('Received again at {0}, after an offset reset.', time);
    case 'unknown':
      return l10n.t('Received again at {0}, for an unknown reason.', time);
  }
}

export function describeDeadLetterLink({ kind }: Pick<DeadLetterLink, 'kind'>, l10n: Localizer): string {
  if (kind === 'deadLetter') return l10n.t('Dead letter');
  return kind === 'retry' ? l10n.t('Retry copy') : l10n.t('Copy after a failure');
}

/** Returns the text that follows an inferred link, with a leading space. It is empty for other links. */
export function describeInference(
  { inferredFrom }: Pick<DeadLetterLink, 'inferredFrom'>,
  l10n: Localizer,
): string {
  if (inferredFrom === undefined) return '';
  if (inferredFrom === 'value') return ` (${l10n.t('inferred from an identical value')})`;
  if (inferredFrom === 'time') return ` (${l10n.t('inferred from its time')})`;
  return ` (${l10n.t('topic inferred from its name')})`;
}
