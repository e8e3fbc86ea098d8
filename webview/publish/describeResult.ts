/** Describes the result of a send, for screen readers and for the publish history. */
import * as l10n from '@vscode/l10n';
import type { PublishResult } from '../../src/views/dashboard/dashboardProtocol.ts';
import { summarizeSend } from '../../src/views/dashboard/progress/summarizeSend.ts';
import type { NumberFormatter } from '../format/format.ts';
import { findSendProgress } from '../progress/progressState.ts';
import { remoteName } from '../state/state.ts';

type PublishError = NonNullable<PublishResult['error']>;

/** Returns the announcement for screen readers. */
export function describePublishResult(result: PublishResult, numbers: NumberFormatter): string {
  const text = describeSend(result, numbers);
  return remoteName.value === undefined ? text : `${remoteName.value}: ${text}`;
}

function describeSend(result: PublishResult, numbers: NumberFormatter): string {
  const sent = countSent(result);
  if (result.error !== null) return describeFailure(result, result.error, numbers);
  if (result.acks === '0') return describeUnconfirmed(result, numbers);
  const summary = summarize(result);
  if (summary?.severity === 'warning') return l10n.t('Published. {0}', summary.text);
  const success = describeSuccess(result, sent, numbers);
  const line = result.retries.count === 0 ? success : `${success}, ${describeRetries(result, numbers)}`;
  return summary?.severity === 'neutral' ? `${line}. ${summary.text}` : line;
}

export function describeUnconfirmed(result: PublishResult, numbers: NumberFormatter): string {
  return l10n.t(
    'Messages sent: {0}. With acks=0, delivery is not confirmed.',
    numbers.count(countSent(result)),
  );
}

function describeFailure(result: PublishResult, error: PublishError, numbers: NumberFormatter): string {
  const cause = withFailedPartitions(describeError(error), result);
  if (error.possiblyStored) return `${cause} ${describeOutcomes(result, numbers)}`;
  if (result.copies <= 1) return cause;
  const sent = numbers.count(countSent(result));
  return l10n.t('Published {0} of {1}, then failed: {2}', sent, numbers.count(result.copies), cause);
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

function summarize({ id, copies }: PublishResult): ReturnType<typeof summarizeSend> {
  const send = findSendProgress(id);
  return send && summarizeSend(send, copies === 1, l10n);
}

/** Omits the name of an error that comes from Eddy's own client, because it is not a Kafka error. */
function describeError({ name, message, isrShortage, possiblyStored }: PublishError): string {
  // Another attempt could duplicate a message that is possibly stored.
  if (name === 'NO_MAJORITY' && possiblyStored)
    return l10n.t('No majority: no leader can be elected. Start a stopped broker.');
  if (name === 'NO_MAJORITY')
    return l10n.t('No majority: no leader can be elected. Start a stopped broker, then try again.');
  if (name === 'CANCELLED')
    return l10n.t('Cancelled. Messages that were not confirmed may still have arrived.');
  if (isrShortage === undefined) return `${name}: ${message}`;
  return `${name}: ${l10n.t('ISR {0}, min {1}', isrShortage.inSync, isrShortage.needed)}`;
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

/** Returns the error or the retries, and the warnings. A history entry always shows them. */
export function listSendProblems(result: PublishResult, numbers: NumberFormatter): readonly string[] {
  const { error, retries } = result;
  // Without a subject, a warning seems to belong to the consumer group above it.
  const warnings = (result.warnings ?? []).map((warning) => l10n.t('Your message: {0}', warning));
  if (error !== null) return [describeFailure(result, error, numbers), ...warnings];
  return retries.count > 0 ? [describeRetries(result, numbers), ...warnings] : warnings;
}

/** Returns the lines of an expanded history entry: the duration with the lowest ISR, and the offsets. */
export function listSendDetails(result: PublishResult, numbers: NumberFormatter): readonly string[] {
  const { replicas, acks, error, partitions } = result;
  const facts = [formatSendDuration(result, numbers)];
  if (replicas !== null && acks !== '0' && error === null)
    facts.push(l10n.t('ISR {0} of {1}', replicas.inSync, replicas.all));
  const ranges = partitions.map(({ partition, first, last }) => {
    if (acks === '0') return `${l10n.t('partition {0}', partition)}: ${l10n.t('offset unknown')}`;
    if (first === last) return l10n.t('partition {0}: offset {1}', partition, first);
    return l10n.t('partition {0}: offsets {1}–{2}', partition, first, last);
  });
  return [facts.join(' · '), ...ranges];
}

function describeRetries({ retries }: PublishResult, numbers: NumberFormatter): string {
  return l10n.t('retries: {0} ({1})', numbers.count(retries.count), retries.reasons.join(', '));
}

/** Formats the duration as `4 ms` or `1,342 ms`. */
function formatSendDuration(result: PublishResult, numbers: NumberFormatter): string {
  return l10n.t('{0} ms', numbers.count(result.durationMs));
}

export function countSent(result: PublishResult): number {
  return result.partitions.reduce((sum, range) => sum + range.count, 0);
}
