/** Sends the messages of a file, and reports the result in a notification and in the publish history. */
import { randomUUID } from 'node:crypto';
import type { ClusterService } from '../../client/clusterService.ts';
import type { SentRecord } from '../../client/model.ts';
import { type SendMessagesResult, sendMessages } from '../../client/produce/fileMessages.ts';
import { cancelledError } from '../../client/produce/sendCancellation.ts';
import type { MessageToSend } from '../../messages/message.ts';
import { createCountReporter } from '../host/progress.ts';
import type { PublishedFiles } from './publishedFiles.ts';
import { findSmallestIsr, toOffsetRanges } from './publishing.ts';
import type { PublishError } from './publishProtocol.ts';
import type { PublishScope } from './publishScope.ts';
import { ensurePeriod } from './topicEncoding.ts';

export interface FileTarget extends PublishScope {
  readonly service: ClusterService;
  readonly topic: string;
  readonly publishedFiles: PublishedFiles;
  /** Opens the topic in the Messages view. */
  showMessages(topic: string): unknown;
}

export async function sendFile(
  target: FileTarget,
  name: string,
  messages: readonly MessageToSend[],
  keepsPartitions: boolean,
): Promise<void> {
  const { host, service, topic, publishedFiles } = target;
  const { l10n } = host;
  const startMs = Date.now();
  const records: SentRecord[] = [];
  const retries: string[] = [];
  let tombstoneCount = 0;
  const result = await host.withProgress(l10n.t('Publishing to {0}', topic), (signal, progress) =>
    sendMessages({
      service,
      topic,
      messages,
      keepsPartitions,
      signal,
      onProgress: createCountReporter(progress, messages.length, l10n),
      onRetry: (error) => retries.push(error.name),
      onAcknowledged(index, record) {
        records.push(record);
        if (messages[index]?.value === null) tombstoneCount += 1;
      },
    }),
  );
  publishedFiles.add({
    id: randomUUID(),
    at: startMs,
    topic,
    key: '',
    tombstone: false,
    copies: messages.length,
    file: { name, tombstoneCount },
    partitions: toOffsetRanges(records),
    durationMs: Date.now() - startMs,
    acks: 'all',
    replicas: findSmallestIsr(records),
    retries: { count: retries.length, reasons: [...new Set(retries)] },
    error: result.sent < messages.length ? toPublishError(result) : null,
    draft: null,
  });
  notifyResult(result, messages.length, tombstoneCount, target);
}

function toPublishError({ failure }: SendMessagesResult): PublishError {
  const { name, message, retriable } = failure ?? cancelledError();
  return { name, message, retriable };
}

function notifyResult(
  { sent, failure }: SendMessagesResult,
  messageCount: number,
  tombstoneCount: number,
  target: FileTarget,
): void {
  const { host, topic } = target;
  const { l10n } = host;
  const [sentText, totalText] = [l10n.count(sent), l10n.count(messageCount)];
  if (failure !== undefined) {
    const text = l10n.t(
      'Sent {0} of {1} messages to {2}, then failed: {3}',
      sentText,
      totalText,
      topic,
      ensurePeriod(failure.message),
    );
    // In a failed batch, the acknowledged messages are not contiguous, so report the range of the whole
    // batch.
    const [first, last] = [sent - failure.acknowledged + 1, sent + failure.unsure];
    const unconfirmedText =
      failure.acknowledged === 0
        ? l10n.t('Unconfirmed messages that may have arrived: {0}.', l10n.count(failure.unsure))
        : l10n.t('Only some of messages {0} to {1} were acknowledged.', l10n.count(first), l10n.count(last));
    void host.notify('error', `${text} ${unconfirmedText}`);
  } else if (sent < messageCount) {
    void host.notify(
      'info',
      l10n.t('Cancelled. Sent {0} of {1} messages to {2}.', sentText, totalText, topic),
    );
  } else if (tombstoneCount > 0) {
    const text = l10n.t(
      'Messages sent to {0}: {1} (tombstones: {2})',
      topic,
      sentText,
      l10n.count(tombstoneCount),
    );
    void offerToViewMessages(text, target);
  } else {
    void offerToViewMessages(l10n.t('Messages sent to {0}: {1}', topic, sentText), target);
  }
}

async function offerToViewMessages(text: string, { host, topic, showMessages }: FileTarget): Promise<void> {
  const viewLabel = host.l10n.t('View Messages');
  if ((await host.notify('info', text, viewLabel)) === viewLabel) await showMessages(topic);
}
