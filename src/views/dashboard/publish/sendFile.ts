/** Sends the messages of a file, and reports the result to the user and in the publish history. */

import { errorMessage } from '../../../base/errors.ts';
import { appendClusterName } from '../../../client/clusterName.ts';
import { describeOutcomeLines, describeOutcomes } from '../../../client/produce/describeOutcomes.ts';
import type { LineMessage } from '../../../client/produce/input/messageReader.ts';
import { PublishPipeline, type PublishReport } from '../../../client/produce/publishPipeline.ts';
import { cancelledError } from '../../../client/produce/send/sendCancellation.ts';
import { countInDoubt } from '../../../client/produce/send/sendError.ts';
import { followTopic } from '../../../client/produce/send/sendSettings.ts';
import { chooseBatchMessages } from '../../../client/produce/streamPublisher.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import { createCountReporter } from '../host/progress.ts';
import { type FileInput, type FileTarget, toPipelineOptions } from './checkFile.ts';
import { describeSendError } from './describeSendError.ts';
import type { PublishError } from './publishProtocol.ts';
import { SendRecorder } from './sendRecorder.ts';
import { ensurePeriod } from './topicEncoding.ts';

export async function sendFile(target: FileTarget, input: FileInput, messageCount: number): Promise<void> {
  const { host, topic, publishHistory } = target;
  const { l10n } = host;
  const recorder = new SendRecorder();
  const { profile } = target.service;
  const title = l10n.t('Publishing to {0}', appendClusterName(topic, profile, l10n));
  const result = await host.withProgress(title, (signal, progress) =>
    new PublishPipeline({
      ...toPipelineOptions(target, input),
      produceOptions: {
        ...followTopic(target.service, target.evidence),
        signal,
        onRetry: (error) => recorder.addRetry(error),
      },
      maxBatchMessages: chooseBatchMessages(messageCount),
      onProgress: createCountReporter(progress, messageCount, l10n),
      onAcknowledged: (message, record) => recorder.addAcknowledged(message, record),
      // The user has confirmed the warnings in the preview.
      onWarning: () => {},
    }).send(() => readValidated(input)),
  );
  const tombstoneCount = result.sentTombstones;
  const file = { name: input.name, tombstoneCount };
  const error = result.sent < messageCount ? toPublishError(result) : null;
  publishHistory.add(profile, recorder.toResult({ topic, copies: messageCount, file, error }));
  if (error === null && host.showsSendOutcome) return;
  notifyResult(result, messageCount, tombstoneCount, target);
}

/** The file can become unreadable after its validation. The result must still count the sent messages. */
async function* readValidated({ source }: FileInput): AsyncGenerator<readonly LineMessage[]> {
  let line = 0;
  try {
    for await (const batch of source()) {
      line = batch.at(-1)?.line ?? line;
      yield batch;
    }
  } catch (error) {
    throw error instanceof LineError ? error : new LineError(line + 1, '{0}', errorMessage(error));
  }
}

function toPublishError({ failure, lineError }: PublishReport): PublishError {
  if (failure === undefined && lineError !== undefined)
    return { name: 'UNKNOWN', message: lineError.message, retriable: false };
  return describeSendError(failure?.error ?? cancelledError());
}

function notifyResult(
  { sent, failure, lineError }: PublishReport,
  messageCount: number,
  tombstoneCount: number,
  target: FileTarget,
): void {
  const { host, service } = target;
  const { l10n } = host;
  const topic = appendClusterName(target.topic, service.profile, l10n);
  const [sentText, totalText] = [l10n.count(sent), l10n.count(messageCount)];
  const describeFailure = (reason: string): string =>
    l10n.t(
      'Sent {0} of {1} messages to {2}, then failed: {3}',
      sentText,
      totalText,
      topic,
      ensurePeriod(reason),
    );
  const outcomes =
    failure === undefined
      ? []
      : [describeOutcomes(failure, sent, messageCount, l10n), ...describeOutcomeLines(failure, l10n)];
  if (failure !== undefined && failure.error.name !== cancelledError().name) {
    void host.notify('error', [describeFailure(failure.error.message), ...outcomes].join(' '));
  } else if (lineError !== undefined) {
    void host.notify(
      'error',
      describeFailure(l10n.t('Line {0}: {1}', lineError.line, lineError.localize(l10n))),
    );
  } else if (sent < messageCount) {
    const text = l10n.t('Cancelled. Sent {0} of {1} messages to {2}.', sentText, totalText, topic);
    const isInDoubt = failure !== undefined && countInDoubt(failure.error) > 0;
    void host.notify('info', isInDoubt ? [text, ...outcomes].join(' ') : text);
  } else if (tombstoneCount > 0) {
    const text = l10n.t(
      'Messages sent to {0}: {1} (tombstones: {2})',
      topic,
      sentText,
      l10n.count(tombstoneCount),
    );
    void host.notify('status', text);
  } else {
    void host.notify('status', l10n.t('Messages sent to {0}: {1}', topic, sentText));
  }
}
