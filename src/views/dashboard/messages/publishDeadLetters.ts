/** Dead letters as a source of messages for the publish pipeline. */
import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { LineMessage } from '../../../client/produce/input/messageReader.ts';
import { PublishPipeline } from '../../../client/produce/publishPipeline.ts';
import { followTopic } from '../../../client/produce/send/sendSettings.ts';
import { chooseBatchMessages } from '../../../client/produce/streamPublisher.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import type { MessageToSend, StoredRecord } from '../../../formats/messages/message.ts';
import { describeSendError } from '../publish/describeSendError.ts';
import type { PublishError, PublishResult } from '../publish/publishProtocol.ts';
import { SendRecorder } from '../publish/sendRecorder.ts';

interface DeadLetterOptions {
  readonly service: ClusterService;
  /** The topic that receives the messages. */
  readonly topic: string;
  readonly records: readonly StoredRecord[];
  readonly l10n: Localizer;
  readonly signal: AbortSignal;
  toMessage(record: StoredRecord): MessageToSend;
  onProgress(sent: number): void;
  /** Receives the records that were acknowledged since the last call. */
  onSent(records: readonly StoredRecord[]): void;
}

export interface DeadLetterReport {
  /** The entry for the publish history. */
  readonly result: PublishResult;
  readonly acknowledged: readonly StoredRecord[];
  /** Undefined only if all records were acknowledged. A cancellation has the name `CANCELLED`. */
  readonly failure: PublishError | undefined;
  readonly warnings: readonly string[];
}

/** Sends nothing if the topic would reject one of the messages. */
export async function publishDeadLetters(options: DeadLetterOptions): Promise<DeadLetterReport> {
  const { service, topic, records, l10n, signal, toMessage, onProgress, onSent } = options;
  const acknowledged: StoredRecord[] = [];
  const warnings: string[] = [];
  const recordAt = (line: number): StoredRecord => records[line - 1] as StoredRecord;
  const recorder = new SendRecorder();
  let reportedCount = 0;
  const reportSent = (): void => {
    if (acknowledged.length > reportedCount) onSent(acknowledged.slice(reportedCount));
    reportedCount = acknowledged.length;
  };
  const toReport = (failure: PublishError | undefined): DeadLetterReport => {
    const result = recorder.toResult({
      topic,
      copies: records.length,
      isSentBack: true,
      error: failure ?? null,
    });
    return { acknowledged, warnings, failure, result };
  };
  const pipeline = new PublishPipeline({
    service,
    registry: undefined,
    topic,
    l10n,
    keepsPartition: true,
    retryHeaders: 'remove',
    produceOptions: { ...followTopic(service), signal, onRetry: (error) => recorder.addRetry(error) },
    maxBatchMessages: chooseBatchMessages(records.length),
    onProgress: (sent) => {
      reportSent();
      onProgress(sent);
    },
    onAcknowledged: (message, record) => {
      acknowledged.push(recordAt(message.line));
      recorder.addAcknowledged(message, record);
    },
    onWarning: ({ text }) => warnings.push(text),
  });
  const messages = records.map((record, index) => ({ ...toMessage(record), line: index + 1 }));
  try {
    await pipeline.validate(() => splitIntoBatches(messages));
    const { failure, lineError } = await pipeline.send(() => splitIntoBatches(messages));
    if (lineError !== undefined) throw lineError;
    return toReport(failure && describeSendError(failure.error));
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    const { partition, offset } = recordAt(error.line);
    const message = l10n.t(
      'Dead letter at partition {0}, offset {1}: {2}',
      partition,
      offset,
      error.localize(l10n),
    );
    return toReport({ name: 'INVALID_RECORD', message, retriable: false });
  } finally {
    reportSent();
  }
}

/** The pipeline copies each batch, so one large batch would double the memory of the list. */
function* splitIntoBatches(messages: readonly LineMessage[]): Generator<readonly LineMessage[]> {
  const batchLength = chooseBatchMessages(messages.length);
  for (let start = 0; start < messages.length; start += batchLength)
    yield messages.slice(start, start + batchLength);
}
