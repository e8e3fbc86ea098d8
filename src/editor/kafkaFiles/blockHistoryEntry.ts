/** The entry of a PRODUCER block in the publish history. All sends of a schedule share one entry. */
import {
  type BlockPublishResult,
  type PreparedProducer,
  type PublishFailure,
  type PublishOptions,
  publishPrepared,
} from '../../services/run/publishBlock.ts';
import { describeSendError } from '../../views/dashboard/publish/describeSendError.ts';
import type { PublishHistory } from '../../views/dashboard/publish/publishHistory.ts';
import { mergePublishResults } from '../../views/dashboard/publish/publishing.ts';
import type { PublishError, PublishResult } from '../../views/dashboard/publish/publishProtocol.ts';
import { SendRecorder } from '../../views/dashboard/publish/sendRecorder.ts';

export class BlockHistoryEntry {
  readonly #history: PublishHistory;
  readonly #producer: PreparedProducer;
  readonly #fileName: string;
  #total: PublishResult | undefined;

  constructor(history: PublishHistory, producer: PreparedProducer, fileName: string) {
    this.#history = history;
    this.#producer = producer;
    this.#fileName = fileName;
  }

  /** Publishes the block, and adds its messages to the entry. Secrets are masked. */
  async publish(options: PublishOptions = {}): Promise<BlockPublishResult> {
    const { plan, rows, context } = this.#producer;
    const recorder = new SendRecorder();
    const published = await publishPrepared(this.#producer, options);
    const { sent, messages, failure } = published;
    const result = recorder.toResult({
      topic: plan.topic.text,
      key: messages[0]?.key ?? '',
      tombstone: sent.count === 1 && messages[0]?.value === null,
      copies: (options.count ?? 1) * (rows?.length ?? 1),
      file: { name: this.#fileName },
      partitions: sent.ranges,
      replicas: sent.smallestIsr,
      acks: plan.acks ?? 'all',
      error: failure === undefined ? null : toPublishError(failure),
    });
    this.#total = this.#total === undefined ? result : mergePublishResults(this.#total, result);
    this.#history.add(context.service.profile, this.#total, { isFinished: false });
    return published;
  }

  /** Marks the entry as complete, so that its messages are followed. */
  finish(): void {
    if (this.#total !== undefined) this.#history.add(this.#producer.context.service.profile, this.#total);
  }
}

function toPublishError({ error, message, outcomes = '', isCancelled }: PublishFailure): PublishError {
  // The history describes the outcomes itself.
  if (error !== undefined)
    return { ...describeSendError(error), message: message.replace(outcomes, '').trim() };
  return { name: isCancelled ? 'CANCELLED' : 'INVALID_RECORD', message, retriable: false };
}
