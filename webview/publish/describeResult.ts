/** Describes the result of a send, for the line below the form and for the publish history. */
import * as l10n from '@vscode/l10n';
import type { PublishResult } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { IconName } from '../controls/icons.ts';
import type { NumberFormatter } from '../format/format.ts';
import { hasDeadLetter, listGroups } from '../progress/progressState.ts';
import { remoteName } from '../state/state.ts';

/**
 * Returns the colour and icon. A send with retries, warnings, or a stuck or retrying group is a warning, and
 * an acks=0 send is neutral because it is unconfirmed.
 */
export function getResultStyle(result: PublishResult): {
  readonly className: 'bad' | 'warn' | 'muted' | 'ok';
  readonly iconName: IconName;
} {
  if (result.error !== null) return { className: 'bad', iconName: 'error' };
  const hasTrouble = describeTrouble(result.id) !== undefined;
  if (result.retries.count > 0 || result.warnings !== undefined || hasTrouble)
    return { className: 'warn', iconName: 'warning' };
  return result.acks === '0'
    ? { className: 'muted', iconName: 'send' }
    : { className: 'ok', iconName: 'pass' };
}

/** Returns the line below the form. */
export function describePublishResult(result: PublishResult, numbers: NumberFormatter): string {
  const text = describeSend(result, numbers);
  return remoteName.value === undefined ? text : `${remoteName.value}: ${text}`;
}

function describeSend(result: PublishResult, numbers: NumberFormatter): string {
  const sent = countSent(result);
  if (result.error !== null) {
    const shortage = describeIsrShortage(result);
    const reason =
      describeClientError(result.error) ??
      `${result.error.name}: ${shortage === '' ? result.error.message : shortage}`;
    const cause = withFailedPartitions(reason, result);
    if (result.error.possiblyStored) return `${cause} ${describeOutcomes(result, numbers)}`;
    return result.copies > 1
      ? l10n.t(
          'Published {0} of {1}, then failed: {2}',
          numbers.count(sent),
          numbers.count(result.copies),
          cause,
        )
      : cause;
  }
  if (result.acks === '0')
    return l10n.t('Messages sent: {0}. With acks=0, delivery is not confirmed.', numbers.count(sent));
  // In a narrow window, the history is below the visible area.
  const trouble = describeTrouble(result.id);
  if (trouble !== undefined) return trouble;
  const success = describeSuccess(result, sent, numbers);
  const line = result.retries.count === 0 ? success : `${success}, ${describeRetries(result, numbers)}`;
  const committed = listGroups(result.id, 'committed');
  return committed.length === 0 ? line : l10n.t('{0}. Committed by {1}', line, committed.join(', '));
}

/** Names the partitions that did not acknowledge their messages, if a send had several messages. */
function withFailedPartitions(reason: string, { error, copies }: PublishResult): string {
  if (error?.failedPartitions === undefined || copies === 1) return reason;
  const sentence = reason.endsWith('.') ? reason : `${reason}.`;
  return `${sentence} ${l10n.t('Affected partitions: {0}.', error.failedPartitions.join(', '))}`;
}

function describeOutcomes(result: PublishResult, numbers: NumberFormatter): string {
  const sent = countSent(result);
  const possiblyStored = result.error?.possiblyStored ?? 0;
  return l10n.t(
    'Acknowledged: {0}. Possibly stored: {1}. Not sent: {2}.',
    numbers.count(sent),
    numbers.count(possiblyStored),
    numbers.count(result.copies - sent - possiblyStored),
  );
}

function describeTrouble(sendId: string): string | undefined {
  const stuck = listGroups(sendId, 'stuck').join(', ');
  if (stuck !== '') return l10n.t('Published, but {0} may be stuck. See the publish history.', stuck);
  const interrupted = listGroups(sendId, 'interrupted').join(', ');
  if (interrupted !== '')
    return l10n.t('Published, but {0} stopped before it committed. See the publish history.', interrupted);
  if (hasDeadLetter(sendId))
    return l10n.t('Published, but a consumer could not process a message. See the publish history.');
  const retried = listGroups(sendId, 'retried').join(', ');
  if (retried !== '')
    return l10n.t('Published, but {0} may have dropped a message. See the publish history.', retried);
  const repeated = listGroups(sendId, 'repeated').join(', ');
  if (repeated === '') return undefined;
  return l10n.t('Published, but {0} received a message more than once. See the publish history.', repeated);
}

/**
 * Describes an error that comes from Eddy's own client. Omits the error name, because it is not a Kafka
 * error.
 */
function describeClientError({ name }: NonNullable<PublishResult['error']>): string | undefined {
  if (name === 'NO_MAJORITY')
    return l10n.t('No majority: no leader can be elected. Start a stopped broker, then try again.');
  return name === 'CANCELLED'
    ? l10n.t('Cancelled. Messages that were not confirmed may still have arrived.')
    : undefined;
}

function describeSuccess(result: PublishResult, sent: number, numbers: NumberFormatter): string {
  const [first] = result.partitions;
  const time = formatSendDuration(result, numbers);
  if (result.copies === 1 && first !== undefined) {
    return l10n.t('Published to partition {0}, offset {1}, in {2}', first.partition, first.first, time);
  }
  return result.partitions.length === 1 && first !== undefined
    ? l10n.t('Published {0} messages to partition {1} in {2}', numbers.count(sent), first.partition, time)
    : l10n.t(
        'Published {0} messages to {1} partitions in {2}',
        numbers.count(sent),
        result.partitions.length,
        time,
      );
}

/** Returns the start of a history entry's second line: the error, the retries, or the topic. */
export function describeHistoryDetail(result: PublishResult, numbers: NumberFormatter): string {
  if (result.error !== null) {
    const message = withFailedPartitions(describeClientError(result.error) ?? result.error.message, result);
    if (result.error.possiblyStored)
      return `${message} (${result.topic}) ${describeOutcomes(result, numbers)}`;
    return result.error.isrShortage === undefined ? `${message} (${result.topic})` : result.topic;
  }
  if (result.retries.count > 0) return describeRetries(result, numbers);
  return result.topic;
}

/**
 * Returns `ISR 2 of 3`, or `ISR 1, min 2` after a rejection for too few replicas. Returns an empty string for
 * an unconfirmed send.
 */
export function describeReplicas(result: PublishResult): string {
  if (result.error !== null) return describeIsrShortage(result);
  return result.replicas === null || result.acks === '0'
    ? ''
    : l10n.t('ISR {0} of {1}', result.replicas.inSync, result.replicas.all);
}

function describeIsrShortage({ error }: PublishResult): string {
  const shortage = error?.isrShortage;
  return shortage === undefined ? '' : l10n.t('ISR {0}, min {1}', shortage.inSync, shortage.needed);
}

function describeRetries({ retries }: PublishResult, numbers: NumberFormatter): string {
  return l10n.t('retries: {0} ({1})', numbers.count(retries.count), retries.reasons.join(', '));
}

/** Formats the duration as `4 ms` or `1,342 ms`. */
export function formatSendDuration(result: PublishResult, numbers: NumberFormatter): string {
  return l10n.t('{0} ms', numbers.count(result.durationMs));
}

/** Returns one range per partition, such as `partition 0: offsets 18912–18914`. */
export function formatOffsetRanges(result: PublishResult): readonly string[] {
  return result.partitions.map(({ partition, first, last }) =>
    first === last
      ? l10n.t('partition {0}: offset {1}', partition, first)
      : l10n.t('partition {0}: offsets {1}–{2}', partition, first, last),
  );
}

export function countSent(result: PublishResult): number {
  return result.partitions.reduce((sum, range) => sum + range.count, 0);
}
