/** Turns the status and the fact of a group's progress into text. */

import { formatOffset } from '../../../base/kafka/formatOffset.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { roundedAgeText } from '../../../base/time/duration.ts';
import { formatPartition } from '../clusterState.ts';
import { addFailureDoubt, describeSharedRepeat } from '../history/describeDelivery.ts';
import type { ProgressLocalizer } from '../progressLocalizer.ts';
import { describeMetadataDelay } from './addedPartitions.ts';
import { describeDeparture, describeDisconnect } from './describeDeparture.ts';
import { describePause } from './describePause.ts';
import {
  type BatchFact,
  findIdleReason,
  type GroupProgress,
  hasAbsentConsumer,
  isTimeout,
  isUnintendedSkip,
  type PlainFactType,
  type Progress,
  type ProgressFact,
  type ProgressStatus,
  type Redelivery,
} from './groupProgress.ts';

const maxListedNames = 3;

type StatusAndFact = Pick<Progress, 'status' | 'fact' | 'hasNoMessages'>;

/** Returns a few words for a row or a lens. */
export function describeStatus(progress: StatusAndFact, l10n: Localizer): string {
  return describeNotableStatus(progress, l10n) ?? getStatusName(progress.status, l10n);
}

/** Like `describeStatus`, but returns undefined for a group that is simply reading or caught up. */
export function describeNotableStatus(
  { status, fact, hasNoMessages }: StatusAndFact,
  l10n: Localizer,
): string | undefined {
  if (fact?.type === 'unsubscribed') return l10n.t('not subscribed');
  if (fact?.type === 'paused') return l10n.t('paused in debugger');
  if (fact?.type === 'held' || fact?.type === 'possiblyPaused') return l10n.t('possibly paused');
  if (fact?.type === 'rejoinedAfterPause') return l10n.t('rejoined after a pause');
  if (fact?.type === 'slowOrBlocked') return l10n.t('slow or blocked');
  if (status === 'stopped' && hasAbsentConsumer({ fact })) return l10n.t('no heartbeats');
  if (status !== 'reading' && status !== 'caught-up') return getStatusName(status, l10n);
  if (findIdleReason(fact) === 'silent') return l10n.t('no heartbeats');
  if (isUnintendedSkip(fact)) return l10n.t('skipped messages');
  if (fact?.type === 'unknownActivity') return l10n.t('activity unknown');
  if (fact?.type === 'noLeader') return l10n.t('no leader');
  if (fact?.type === 'lagGrowing') return l10n.t('falling behind');
  if (fact?.type === 'redeliveredAndCommitted' && fact.failedBroker === undefined)
    return isTimeout(fact.reason)
      ? l10n.t('received again after a timeout')
      : l10n.t('committed after retries');
  if (fact?.type === 'passedOver') return l10n.t('committed only with a later message');
  if (fact?.type === 'redelivered') return l10n.t('received again');
  return hasNoMessages ? l10n.t('no messages yet') : undefined;
}

function getStatusName(status: ProgressStatus, l10n: Localizer): string {
  switch (status) {
    case 'caught-up':
      return l10n.t('caught up');
    case 'reading':
      return l10n.t('reading');
    case 'retrying':
      return l10n.t('retrying');
    case 'not-committing':
      return l10n.t('not committing');
    case 'waiting-for-transaction':
      return l10n.t('waiting for a transaction');
    case 'unassigned':
      return l10n.t('unassigned');
    case 'rebalancing':
      return l10n.t('rebalancing');
    case 'stopped':
      return l10n.t('stopped');
  }
}

/** Returns the note of a group or a partition. A group's note names the partition that it is about. */
export function describeNote(
  { fact, subject }: Pick<GroupProgress, 'fact'> & Partial<Pick<GroupProgress, 'subject'>>,
  l10n: ProgressLocalizer,
): string | undefined {
  if (fact === undefined) return undefined;
  const sentence = describeFact(fact, l10n);
  return subject === undefined ? sentence : `${formatPartition(subject)}: ${sentence}`;
}

function describeFact(fact: ProgressFact, l10n: ProgressLocalizer): string {
  switch (fact.type) {
    case 'received':
      return describeReceipt(fact, l10n);
    case 'departed':
      return describeDeparture(fact, l10n) + describeClientLimits(fact.settings ?? [], l10n);
    case 'paused':
    case 'held':
    case 'possiblyPaused':
    case 'rejoinedAfterPause':
      return describePause(fact, l10n) + describeClientLimits(fact.settings, l10n);
    case 'notReceived':
    case 'notCommitted':
      return describeWait(fact, l10n);
    case 'oldMessage':
      return l10n.t(
        'Has not committed offset {0}, whose timestamp is {1} old.',
        fact.offset,
        roundedAgeText(fact.ageMs, l10n),
      );
    case 'slowOrBlocked':
      return describePossibleBatch(fact, l10n);
    case 'publishing':
      return l10n.t('Has not committed yet, but its application published at {0}.', l10n.time(fact.at));
    case 'lagGrowing':
      return l10n.t('Commits, but its lag has been growing since {0} or longer.', l10n.time(fact.at));
    case 'redelivered':
    case 'redeliveredAndCommitted':
      return describeRedelivery(fact, l10n);
    case 'passedOver':
      return l10n.t(
        'Offset {0} was overdue, and was committed only with a later message at {1}.',
        fact.offset,
        l10n.time(fact.at),
      );
    case 'unknownActivity':
      return l10n.t(
        'Messages wait, and Eddy cannot see whether the consumers of a share group work on them.',
      );
    case 'backoff':
      return l10n.t(
        'Received offset {0} at {1}. A wait is normal on a retry topic.',
        fact.offset,
        l10n.time(fact.at),
      );
    case 'transaction':
      return describeTransaction(fact.transactionalId, l10n.time(fact.at), l10n);
    case 'startedLate':
      return describeLateStart(fact, l10n);
    case 'skippedAhead':
      return l10n.t(
        'Started at offset {0} instead of the committed offset {1}. Skipped messages: {2}.',
        fact.offset,
        fact.committed,
        l10n.count(fact.count),
      );
    case 'beyondEnd':
      return l10n.t(
        'Has committed offset {0}, but the partition ends at {1}.',
        formatOffset(fact.committed),
        fact.end,
      );
    default:
      return describeMembers(fact, l10n);
  }
}

function describePossibleBatch(
  { count, isReceived, timedOutAt }: BatchFact,
  l10n: ProgressLocalizer,
): string {
  if (timedOutAt !== undefined)
    return l10n.t(
      'A consumer exceeded max.poll.interval.ms at {0}, and its messages still wait.',
      l10n.time(timedOutAt),
    );
  const observation = isReceived
    ? l10n.t('A consumer has received {0} messages, and has not committed them.', l10n.count(count))
    : l10n.t('A consumer has {0} waiting messages, and has not committed them.', l10n.count(count));
  return `${observation} ${l10n.t('Until it commits, a slow batch and a blocked handler look the same.')}`;
}

function describeWait(
  { type, offset, at }: Extract<ProgressFact, { type: 'notReceived' | 'notCommitted' }>,
  l10n: ProgressLocalizer,
): string {
  return type === 'notReceived'
    ? l10n.t('Has not fetched offset {0}, which has waited since {1}.', offset, l10n.time(at))
    : l10n.t('Has not committed offset {0}, which has waited since {1} or longer.', offset, l10n.time(at));
}

function describeLateStart(
  {
    offset,
    count,
    isInAddedPartition,
    isAfterRemoval,
    isAfterRestart,
  }: Extract<ProgressFact, { type: 'startedLate' }>,
  l10n: ProgressLocalizer,
): string {
  const total = l10n.count(count);
  if (isAfterRemoval)
    return l10n.t(
      'A purge or the retention removed the messages at its committed offset, and it continued at the end. Later messages that it skipped: {0}.',
      total,
    );
  if (isAfterRestart)
    return l10n.t(
      'After a restart or a rebalance, it started at the end of partitions in which it had never committed. Skipped messages: {0}.',
      total,
    );
  return isInAddedPartition
    ? l10n.t('Partitions were added, and it started at their end. Skipped messages: {0}.', total)
    : l10n.t('Started at offset {0}. Earlier messages that it has not received: {1}.', offset, total);
}

function describeClientLimits(settings: readonly string[], l10n: Localizer): string {
  if (settings.length === 0) return '';
  return ` ${l10n.t('This client leaves by itself after a long pause. To prevent that, raise {0}.', listNames(settings))}`;
}

function describeReceipt(
  { offset, at, hasCommitted, isSilent }: Extract<ProgressFact, { type: 'received' }>,
  l10n: ProgressLocalizer,
): string {
  const receipt = hasCommitted
    ? l10n.t('Received offset {0} at {1}, and has not committed it.', offset, l10n.time(at))
    : l10n.t('Received offset {0} at {1}, and has committed nothing.', offset, l10n.time(at));
  return isSilent ? `${receipt} ${l10n.t('It is connected, but sends no heartbeats.')}` : receipt;
}

function describeRedelivery(
  fact: Extract<ProgressFact, { type: `redelivered${string}` }>,
  l10n: ProgressLocalizer,
): string {
  const { type, offset, count, isShared, others = [] } = fact;
  const repeat =
    type === 'redelivered'
      ? l10n.t(
          'Received offset {0} repeatedly ({1} times), and has not committed it.',
          offset,
          l10n.count(count),
        )
      : describePassedRepeat(fact, l10n);
  const doubt = isShared ? ` ${describeSharedRepeat(l10n)}` : '';
  return repeat + doubt + describeOtherRetries(others, l10n);
}

function describeOtherRetries(
  others: readonly (TopicPartition & Pick<Redelivery, 'offset' | 'isShared'>)[],
  l10n: Localizer,
): string {
  const names = others.map((message) =>
    addFailureDoubt(`${formatPartition(message)}@${message.offset}`, message, l10n),
  );
  return names.length === 0 ? '' : ` ${l10n.t('Also committed after retries: {0}.', listNames(names))}`;
}

function describePassedRepeat(
  { offset, count, reason, failedBroker }: Redelivery,
  l10n: ProgressLocalizer,
): string {
  if (failedBroker !== undefined)
    return l10n.t(
      'Received offset {0} again after a failure of its coordinator, broker {1}, so it may have processed it twice.',
      offset,
      failedBroker,
    );
  if (reason === 'sessionTimeout')
    return l10n.t(
      'Received offset {0} again after a session timeout, so it may have processed it twice.',
      offset,
    );
  if (reason === 'pollTimeout')
    return l10n.t(
      'Received offset {0} again after exceeding max.poll.interval.ms, so it may have processed it twice.',
      offset,
    );
  return l10n.t(
    'Received offset {0} repeatedly ({1} times), then committed past it.',
    offset,
    l10n.count(count),
  );
}

function describePlainFact(type: PlainFactType, l10n: Localizer): string {
  switch (type) {
    case 'notConnected':
      return l10n.t('Was a member before the cluster started, and has not connected since.');
    case 'notReconnected':
      return l10n.t('Has not reconnected yet after a broker closed its connection.');
    case 'noLeader':
      return l10n.t('The partition has no leader, so its lag is unknown.');
    case 'notFetching':
      return l10n.t('Has neither fetched nor committed, so its lag is unknown.');
    case 'unknownStart':
      return l10n.t('Has committed nothing, and Kafka does not report where a consumer reads.');
    case 'severalCommitters':
      return l10n.t('Several consumers read and commit this partition without joining the group.');
  }
}

type MemberFact = Extract<
  ProgressFact,
  {
    type:
      | 'sharedClientId'
      | 'disconnected'
      | 'silent'
      | 'unsubscribed'
      | 'noMembers'
      | 'noOwner'
      | 'rebalancing'
      | 'noPartitions'
      | 'idleMembers'
      | PlainFactType;
  }
>;

function describeMembers(fact: MemberFact, l10n: ProgressLocalizer): string {
  switch (fact.type) {
    case 'sharedClientId':
      return l10n.t(
        'Has committed nothing, and its start is unknown because several groups use the client ID {0}.',
        fact.clientId,
      );
    case 'disconnected':
      return describeDisconnect(fact, l10n.time(fact.at), l10n);
    case 'silent':
      return l10n.t('Is connected, but has sent no heartbeat since {0}.', l10n.time(fact.at));
    case 'unsubscribed':
      return l10n.t(
        "No member subscribes to {0}. Its old offsets do not count in the group's lag.",
        fact.topic,
      );
    case 'noMembers':
      return fact.at === undefined
        ? l10n.t('Has no members.')
        : l10n.t('Its last member left at {0}.', l10n.time(fact.at));
    case 'rebalancing':
      if (fact.member === undefined) return l10n.t('Has been rebalancing since {0}.', l10n.time(fact.at));
      return fact.isDisconnected
        ? l10n.t(
            'Has been rebalancing since {0}, and waits for {1}, which has disconnected without leaving. Its session timeout ends the wait.',
            l10n.time(fact.at),
            fact.member,
          )
        : l10n.t('Has been rebalancing since {0}, and waits for {1}.', l10n.time(fact.at), fact.member);
    case 'noPartitions':
      return fact.topics.length === 0
        ? l10n.t('Its members have no partitions.')
        : l10n.t('Subscribes to {0}, but its members have no partitions.', listNames(fact.topics));
    case 'idleMembers':
      return l10n.t('Members without a partition: {0} of {1}.', fact.count, fact.memberCount);
    case 'noOwner': {
      const text = l10n.t('No member of the group reads this partition.');
      return fact.mayBeNew ? `${text} ${describeMetadataDelay(l10n)}` : text;
    }
    default:
      return describePlainFact(fact.type, l10n);
  }
}

function describeTransaction(transactionalId: string | undefined, time: string, l10n: Localizer): string {
  return transactionalId === undefined
    ? l10n.t('Waits for a transaction that has been open since {0} or longer.', time)
    : l10n.t('Waits for the transaction of {0}, which has been open since {1}.', transactionalId, time);
}

export function listNames(names: readonly string[]): string {
  return `${names.slice(0, maxListedNames).join(', ')}${names.length > maxListedNames ? ', …' : ''}`;
}

/** The explanation that Flow, lenses and hovers show for a listener without a subscription. */
export function explainUnsubscribed(service: string, topic: string, l10n: Localizer): string {
  return l10n.t(
    '{0} is running, but has not subscribed to {1}. Unless the listener starts on demand or assigns its own partitions, check that the running version creates it. In Spring, its class must be a bean.',
    service,
    topic,
  );
}

/** Returns the label of the row that contains the folded groups. */
export function describeTemporaryGroups(count: number, l10n: Localizer): string {
  return count === 1 ? l10n.t('1 stopped temporary group') : l10n.t('{0} stopped temporary groups', count);
}
