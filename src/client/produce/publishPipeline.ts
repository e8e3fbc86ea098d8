/**
 * The path of a published message, for the command line, the dashboard, `.kafka` files and MCP: read and
 * encode, check against the topic, send, report. Its memory does not grow with the input. A file is validated
 * in one pass and sent in another. A stream is only sent.
 */
import { LineError } from '../../formats/messages/lineError.ts';
import type { LineMessage } from './input/messageReader.ts';
import { runAfter } from './send/sendCancellation.ts';
import { createStages } from './stages/createStages.ts';
import { prepareSchemasTopic } from './stages/prepareSchemasTopic.ts';
import type { PipelineOptions, PublishStage, PublishWarning } from './stages/publishStage.ts';
import { checkLimits, fetchTopicLimits, type TopicLimits } from './stages/topicLimits.ts';
import { type PublishTarget, StreamPublisher, type StreamPublishFailure } from './streamPublisher.ts';

/**
 * Reads and encodes the input from its start. It is called once for each pass.
 * @throws {LineError} at the first invalid message
 */
export type MessageSource = () => AsyncIterable<readonly LineMessage[]> | Iterable<readonly LineMessage[]>;

export interface PublishReport {
  /** The number of acknowledged messages. */
  readonly sent: number;
  readonly sentTombstones: number;
  readonly failure: StreamPublishFailure | undefined;
  /** An invalid line in an input that was not validated, or has changed. The lines before it were sent. */
  readonly lineError: LineError | undefined;
}

/** Publishes one input to one topic. */
export class PublishPipeline {
  readonly #options: PipelineOptions;
  readonly #stages: readonly PublishStage[];
  readonly #publisher: StreamPublisher;
  readonly #warningTexts = new Set<string>();
  #limits: Promise<TopicLimits | undefined> | undefined;
  /** True if the publisher holds the whole validated input, so that it is not read again. */
  #isQueued = false;
  #validatedCount: number | undefined;

  constructor(options: PipelineOptions & PublishTarget) {
    this.#options = options;
    this.#limits = options.limits && Promise.resolve(options.limits);
    this.#publisher = new StreamPublisher(options.service, options, options.produceOptions.signal);
    this.#stages = createStages({
      ...options,
      loadLimits: () => this.loadLimits(),
      onWarning: (warning) => this.#warnOnce(warning),
    });
  }

  /** The number of messages that were acknowledged so far. */
  get sent(): number {
    return this.#publisher.sent;
  }

  /**
   * Returns undefined if the cluster is unreachable, or after a cancellation. An invalid input is then still
   * reported.
   */
  loadLimits(): Promise<TopicLimits | undefined> {
    const { service, topic, produceOptions } = this.#options;
    this.#limits ??= fetchTopicLimits(service, topic).catch(() => undefined);
    const limits = this.#limits;
    return runAfter(limits, produceOptions.signal, () => limits).catch(() => undefined);
  }

  /**
   * Checks all messages without sending any, and returns their number. A cancellation ends it early.
   * Valid messages can wait in a temporary file, which `send` closes. Set `isDryRun` if no `send` follows.
   * @throws {LineError} for the first invalid message
   */
  async validate(
    source: MessageSource,
    onBatch?: (messageCount: number, batch: readonly LineMessage[]) => void,
  ): Promise<number> {
    const { produceOptions } = this.#options;
    const limits = await this.loadLimits();
    let isQueued = !this.#options.isDryRun;
    let messageCount = 0;
    try {
      for await (const encoded of source()) {
        if (produceOptions.signal?.aborted) return messageCount;
        const batch = await this.#runStages(encoded, limits);
        messageCount += batch.length;
        onBatch?.(messageCount, batch);
        isQueued &&= this.#publisher.hold(batch);
      }
      this.#validatedCount = messageCount;
      this.#isQueued = isQueued;
      return messageCount;
    } catch (error) {
      throw await this.explainError(error);
    } finally {
      if (!this.#isQueued) this.#publisher.discardHeld();
    }
  }

  /** Sends the messages in order, until the first failure or a cancellation. */
  send(source: MessageSource): Promise<PublishReport> {
    return this.#send(source, undefined);
  }

  /** Sends a source that can be read only once. Each batch is validated before it is sent. */
  async validateWhileSending(source: MessageSource): Promise<PublishReport> {
    return await this.#send(source, await this.loadLimits());
  }

  /** Returns the error to report. Call it for an error in encoding that did not occur inside a source. */
  async explainError(error: unknown): Promise<unknown> {
    const { service, topic, l10n } = this.#options;
    return (await service.profile.projectGuard?.explainError({ topic, l10n }, error)) ?? error;
  }

  async #send(source: MessageSource, limits: TopicLimits | undefined): Promise<PublishReport> {
    try {
      await prepareSchemasTopic(this.#options);
    } catch (error) {
      this.#publisher.discardHeld();
      this.#isQueued = false;
      throw error;
    }
    const lineError = this.#isQueued ? undefined : await this.#sendSource(source, limits);
    await this.#publisher.end();
    const { sent, sentTombstones, failure } = this.#publisher;
    if (failure === undefined && lineError === undefined) this.#warnIfCountChanged();
    return { sent, sentTombstones, failure, lineError };
  }

  async #sendSource(source: MessageSource, limits: TopicLimits | undefined): Promise<LineError | undefined> {
    try {
      for await (const batch of source()) {
        if (this.#options.produceOptions.signal?.aborted && batch.length === 0) break;
        await this.#publisher.add(await this.#runStages(batch, limits));
        if (this.#publisher.failure !== undefined) break;
      }
    } catch (thrown) {
      const error = await this.explainError(thrown);
      if (error instanceof LineError) return error;
      // A cancellation may destroy the input, which causes a premature close error.
      if (!this.#options.produceOptions.signal?.aborted) throw error;
    }
    return undefined;
  }

  async #runStages(
    encoded: readonly LineMessage[],
    limits: TopicLimits | undefined,
  ): Promise<readonly LineMessage[]> {
    let batch = encoded;
    for (const stage of this.#stages) if (batch.length > 0) batch = await stage(batch);
    if (limits === undefined) return batch;
    const { keepsPartition, produceOptions } = this.#options;
    for (const message of batch) checkLimits(message, limits, keepsPartition, produceOptions.compression);
    return batch;
  }

  #warnIfCountChanged(): void {
    const { l10n, produceOptions } = this.#options;
    const checked = this.#validatedCount;
    if (checked === undefined || checked === this.sent || produceOptions.signal?.aborted) return;
    const text = l10n.t(
      'The file changed during publishing. Messages checked: {0}. Messages sent: {1}.',
      checked,
      this.sent,
    );
    this.#warnOnce({ kind: 'note', line: 1, text });
  }

  #warnOnce(warning: PublishWarning): void {
    if (this.#warningTexts.has(warning.text)) return;
    this.#warningTexts.add(warning.text);
    this.#options.onWarning(warning);
  }
}
