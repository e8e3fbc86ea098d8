/** Describes the result of a send, for the line below the form and for the publish history. */

import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { DashboardStrings, PublishResult } from '../../src/dashboard/dashboardProtocol.ts';
import type { NumberFormatter } from '../format.ts';
import type { IconName } from '../icons.ts';

/**
 * Returns the colour and icon. A send with retries is a warning, and an acks=0 send is neutral because it is
 * unconfirmed.
 */
export function getResultStyle(send: PublishResult): {
  readonly className: 'bad' | 'warn' | 'muted' | 'ok';
  readonly iconName: IconName;
} {
  if (send.error !== null) return { className: 'bad', iconName: 'error' };
  if (send.retries.count > 0) return { className: 'warn', iconName: 'warning' };
  return send.acks === '0' ? { className: 'muted', iconName: 'send' } : { className: 'ok', iconName: 'pass' };
}

/** Returns the line below the form. */
export function describePublishResult(
  send: PublishResult,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): string {
  const sent = countSent(send);
  if (send.error !== null) {
    const shortage = describeIsrShortage(send, strings);
    const cause =
      describeClientError(send.error, strings) ??
      `${send.error.name}: ${shortage === '' ? send.error.message : shortage}`;
    return send.copies > 1
      ? fillPlaceholders(strings.sentSome, numbers.count(sent), numbers.count(send.copies), cause)
      : cause;
  }
  if (send.acks === '0') return fillPlaceholders(strings.sentUnconfirmed, numbers.count(sent));
  const line = describeSuccess(send, sent, strings, numbers);
  return send.retries.count === 0 ? line : `${line}, ${describeRetries(send, strings, numbers)}`;
}

/**
 * Describes Eddy's own errors without their names, which users could not look up in Kafka's documentation.
 */
function describeClientError(
  { name }: NonNullable<PublishResult['error']>,
  strings: DashboardStrings,
): string | undefined {
  if (name === 'NO_MAJORITY') return strings.sendNoMajority;
  return name === 'CANCELLED' ? strings.sendCancelled : undefined;
}

function describeSuccess(
  send: PublishResult,
  sent: number,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): string {
  const [first] = send.partitions;
  const time = formatSendDuration(send, numbers);
  if (send.copies === 1 && first !== undefined) {
    return fillPlaceholders(strings.sentOne, first.partition, first.first, time);
  }
  return send.partitions.length === 1 && first !== undefined
    ? fillPlaceholders(strings.sentManyToOne, numbers.count(sent), first.partition, time)
    : fillPlaceholders(strings.sentMany, numbers.count(sent), send.partitions.length, time);
}

/**
 * Returns the start of a history entry's second line: the error, the retries, the offset ranges, or the
 * topic.
 */
export function describeHistoryDetail(
  send: PublishResult,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): string {
  if (send.error !== null) {
    const message = describeClientError(send.error, strings) ?? send.error.message;
    return send.error.isrShortage === undefined ? `${message} (${send.topic})` : send.topic;
  }
  if (send.retries.count > 0) return describeRetries(send, strings, numbers);
  return send.partitions.length > 1 && send.acks !== '0' ? formatOffsetRanges(send).join(', ') : send.topic;
}

/**
 * Returns `ISR 2 of 3`, or `ISR 1, min 2` after a rejection for too few replicas. Returns an empty string for
 * an unconfirmed send.
 */
export function describeReplicas(send: PublishResult, strings: DashboardStrings): string {
  if (send.error !== null) return describeIsrShortage(send, strings);
  return send.replicas === null || send.acks === '0'
    ? ''
    : fillPlaceholders(strings.inSyncOf, send.replicas.inSync, send.replicas.all);
}

function describeIsrShortage({ error }: PublishResult, strings: DashboardStrings): string {
  const shortage = error?.isrShortage;
  return shortage === undefined
    ? ''
    : fillPlaceholders(strings.inSyncNeeds, shortage.inSync, shortage.needed);
}

function describeRetries(
  { retries }: PublishResult,
  strings: DashboardStrings,
  numbers: NumberFormatter,
): string {
  return fillPlaceholders(strings.retriedFor, numbers.count(retries.count), retries.reasons.join(', '));
}

/** Formats the duration as `4 ms` or `1,342 ms`. */
export function formatSendDuration(send: PublishResult, numbers: NumberFormatter): string {
  return `${numbers.count(send.durationMs)} ms`;
}

/** Returns one range per partition, such as `0: 18912–18914`. */
export function formatOffsetRanges(send: PublishResult): readonly string[] {
  return send.partitions.map(({ partition, first, last }) =>
    first === last ? `${partition}: ${first}` : `${partition}: ${first}–${last}`,
  );
}

function countSent(send: PublishResult): number {
  return send.partitions.reduce((sum, range) => sum + range.count, 0);
}
