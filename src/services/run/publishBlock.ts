/**
 * Publishes a PRODUCER block with its variables, rows and schemas. CodeLens actions, the Test Explorer and
 * the command line all use it.
 */

import { basename } from 'node:path';
import { setImmediate as pause } from 'node:timers/promises';
import type { Localizer } from '../../base/localizer.ts';
import type { UserZones } from '../../base/time/timeZone.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { type KafkaError, toKafkaError } from '../../client/errors.ts';
import { describeOutcomeLines, describeOutcomes } from '../../client/produce/describeOutcomes.ts';
import type { LineMessage } from '../../client/produce/input/messageReader.ts';
import { PublishPipeline } from '../../client/produce/publishPipeline.ts';
import { countInDoubt } from '../../client/produce/send/sendError.ts';
import { createSendSettings, type SendSettings } from '../../client/produce/send/sendSettings.ts';
import { SentOffsets } from '../../client/produce/send/sentOffsets.ts';
import { listRemedies, type TopicLimits } from '../../client/produce/stages/topicLimits.ts';
import { chooseBatchMessages, type StreamPublishFailure } from '../../client/produce/streamPublisher.ts';
import { type EncoderContext, type EncoderFailure, loadEncoder } from '../../client/schemas/encoder.ts';
import { type ProducerPlan, planProducer } from '../../formats/kafkaFile/plan.ts';
import { findPragma, type KafkaFileProblem, type ProducerBlock } from '../../formats/kafkaFile/syntax.ts';
import {
  type MessageRow,
  type RenderedMessage,
  renderMessage,
} from '../../formats/kafkaFile/variables/renderMessage.ts';
import {
  type BlockResult,
  maskSecrets,
  type VariableScope,
} from '../../formats/kafkaFile/variables/scope.ts';
import { describeUtcDate } from '../../formats/messages/jsonLines/utcDateNote.ts';
import { LineError } from '../../formats/messages/lineError.ts';
import type { Remedy } from '../../formats/messages/remedy.ts';
import { describeKafkaError } from '../savedClusters/failure.ts';
import { allowMismatchPragma } from './checkBlockShape.ts';
import { getTopicState } from './getTopicState.ts';
import { type RunOptions, withRemedies } from './listBlockOptions.ts';
import { checkSchemaId, withEncoders } from './planEncoders.ts';
import { checkClusterGuard, checkPartitionsExist } from './preconditions.ts';
import { readRowFile } from './rowFile.ts';
import { randomSeed } from './variables.ts';

export interface PublishContext extends EncoderContext {
  readonly service: ClusterService;
  readonly l10n: Localizer;
  /** Defaults to the zone of the process. */
  readonly zones?: UserZones;
  /** By default, keys follow the topic's partitioner, and nothing is compressed. */
  readonly sendSettings?: SendSettings | undefined;
  /** The front end's options that a remedy can name, besides the lines of a block. */
  readonly runOptions?: RunOptions;
  /** True for the seeds of a reset. Their encoding must not depend on the messages that it removes. */
  readonly assumesEmptyTopics?: boolean | undefined;
  /** Returns the random seed of the next block. The same seeds generate the same data. */
  readonly nextRandomSeed?: () => number;
}

export interface PublishOptions {
  /** How many times to publish the block with all its rows. Defaults to 1. */
  readonly count?: number;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: (done: number, total: number) => void;
}

export interface PublishFailure {
  /** The localized message, with secrets masked. */
  readonly message: string;
  /** An error in the block, with offsets relative to the block. */
  readonly problem?: KafkaFileProblem;
  readonly schema?: EncoderFailure;
  readonly error?: KafkaError;
  /** The end of `message` that reports which messages are stored. Set only if any may be stored. */
  readonly outcomes?: string;
  /** Set if publishing was cancelled between two requests. `sent` then counts every message that arrived. */
  readonly isCancelled?: true;
}

/** A published message, with secrets masked. */
export interface PublishedMessage extends BlockResult {
  readonly timestamp: number;
}

export interface BlockPublishResult {
  /** All records that the cluster acknowledged, even if a later one failed. */
  readonly sent: SentOffsets;
  /** The last `maxListedMessages` of the sent messages. */
  readonly messages: readonly PublishedMessage[];
  /** Also set if publishing was cancelled. */
  readonly failure: PublishFailure | undefined;
  readonly warnings: readonly string[];
}

/** A validated block with its rows and schemas loaded. */
export interface PreparedProducer {
  readonly name: string;
  readonly plan: ProducerPlan;
  /** Undefined if the block has no `-- @messages:`. */
  readonly rows: (Iterable<MessageRow> & { readonly length: number }) | undefined;
  /** True if the block differs from the topic's messages on purpose. */
  readonly allowsMismatch: boolean;
  readonly scope: VariableScope;
  readonly context: PublishContext;
}

/** The number of messages to render before yielding to the event loop. */
const batchSize = 500;
const maxBatchBytes = 1024 * 1024;
const maxListedMessages = 200;
const sendAsTyped: Remedy = {
  option: 'allow-mismatch',
  goal: 'The block has no format, so the schema of its topic applies. To send it unchanged, {0}.',
};

/** `line` is the line in the data file, or else the number of the message. */
interface BlockMessage extends LineMessage {
  readonly timestamp: number;
  readonly text: RenderedMessage['text'];
}

export async function prepareProducer(
  block: ProducerBlock,
  scope: VariableScope,
  context: PublishContext,
): Promise<PreparedProducer | { readonly failure: PublishFailure }> {
  const guardError = checkClusterGuard(scope.cluster, context.service.profile, context.l10n);
  if (guardError !== undefined) return { failure: { message: guardError } };
  const planResult = planProducer(block, scope.variables.functions, scope);
  if ('problems' in planResult) {
    const problem = planResult.error;
    return { failure: { message: formatProblem(problem, scope, context.l10n), problem } };
  }
  const { rowFile, values } = planResult.plan;
  const rowResult =
    rowFile === undefined
      ? { rows: values?.map((template) => ({ template })) }
      : await readRowFile(rowFile, context);
  if ('failure' in rowResult)
    return { failure: { message: maskSecrets(rowResult.failure, scope.variables) } };
  const allowsMismatch = findPragma(block, allowMismatchPragma) !== undefined;
  const { encoders } = getTopicState(planResult.plan.topic.text, context);
  const conflict = await encoders.checkTopic();
  if (conflict !== undefined) return { failure: { message: maskSecrets(conflict.text, scope.variables) } };
  const loaded = await withEncoders(
    planResult.plan,
    async (request) => {
      const selected = await loadEncoder(request, context);
      return allowsMismatch ? selected : await checkSchemaId(selected, request.side, encoders);
    },
    allowsMismatch ? undefined : (_, side) => encoders.choose(side),
  );
  if ('failure' in loaded) {
    const message = withRemedies(loaded.failure.message, loaded.failure.remedies, context);
    return { failure: { message: maskSecrets(message, scope.variables), schema: loaded.failure } };
  }
  return { name: block.label.text, plan: loaded.plan, rows: rowResult.rows, allowsMismatch, scope, context };
}

/**
 * Publishes a prepared block. Never rejects. All rows are checked before the first is sent, so an invalid row
 * publishes nothing. Later blocks of the run can refer to its last message.
 */
export async function publishPrepared(
  prepared: PreparedProducer,
  options: PublishOptions = {},
): Promise<BlockPublishResult> {
  const { name, plan, rows, scope, context } = prepared;
  const { count = 1, signal, onProgress } = options;
  const total = count * (rows?.length ?? 1);
  const sent = new SentOffsets();
  const { comparison, warnings: topicWarnings } = getTopicState(plan.topic.text, context);
  const warnings = [...takeDateNotes(prepared), ...topicWarnings.splice(0)];
  const recentMessages: PublishedMessage[] = [];
  const pipeline = new PublishPipeline({
    ...toPipelineOptions(prepared, options),
    comparesShape: !prepared.allowsMismatch,
    comparison,
    maxBatchMessages: chooseBatchMessages(total),
    onWarning: ({ line, text, remedies }) =>
      warnings.push(withLocation(withRemedies(text, remedies, context), line, prepared)),
    onProgress: (done) => onProgress?.(done, total),
    onAcknowledged: (message, result) => {
      const { text, timestamp } = message as BlockMessage;
      const { key, value, headers } = text;
      const { topic, partition, offset } = result;
      sent.add(result);
      if (
        recentMessages.push({ key, value, headers, topic, partition, offset, timestamp }) > maxListedMessages
      )
        recentMessages.shift();
    },
  });
  const finish = (failure?: PublishFailure): BlockPublishResult => {
    const result = recentMessages.at(-1);
    if (result !== undefined && failure === undefined) scope.variables.results.set(name, result);
    else scope.variables.results.delete(name);
    return {
      sent,
      messages: recentMessages.map((message) => maskMessage(message, scope)),
      failure,
      warnings,
    };
  };
  const seed = context.nextRandomSeed?.() ?? randomSeed();
  const source = () => renderBatches(prepared, count, seed);
  try {
    if (rows !== undefined) await pipeline.validate(source);
    const { failure, lineError } = await pipeline.send(source);
    if (failure === undefined && lineError === undefined) return finish();
    const wasBetweenRequests = signal?.aborted && failure?.first === 0;
    if (wasBetweenRequests) return finish(cancellationFailure(context.l10n));
    if (failure === undefined) throw lineError;
    return finish(await describeSendFailure(failure, pipeline.sent, total, prepared));
  } catch (thrown) {
    return finish(await toFailure(thrown, prepared));
  }
}

const contextsWithDateNote = new WeakSet<PreparedProducer['context']>();

/** Returns the note about a UTC date, but only for the first such block of a context. */
function takeDateNotes({ plan, context, scope }: PreparedProducer): string[] {
  const note = describeUtcDate(plan.timestampText ?? '', context.l10n, context.zones?.getLocalZone());
  if (note === undefined || contextsWithDateNote.has(context)) return [];
  contextsWithDateNote.add(context);
  return [maskSecrets(note, scope.variables)];
}

async function toFailure(thrown: unknown, prepared: PreparedProducer): Promise<PublishFailure> {
  const { context } = prepared;
  const remedies = listRemedies(thrown, context.sendSettings?.compression);
  if (thrown instanceof LineError)
    return {
      message: withLocation(
        withRemedies(thrown.localize(context.l10n), remedies, context),
        thrown.line,
        prepared,
      ),
    };
  const error = toKafkaError(thrown);
  const message = await describeError(error, prepared);
  return { message: maskSecrets(withRemedies(message, remedies, context), prepared.scope.variables), error };
}

async function describeSendFailure(
  failure: StreamPublishFailure,
  sent: number,
  total: number,
  prepared: PreparedProducer,
): Promise<PublishFailure> {
  const { plan, rows, context } = prepared;
  const cause = await toFailure(failure.error, prepared);
  if (sent === 0 && countInDoubt(failure.error) === 0) return cause;
  const sentences = [describeOutcomes(failure, sent, total, context.l10n)];
  const hasUniqueLines = plan.rowFile !== undefined && total === rows?.length;
  if (hasUniqueLines) sentences.push(...describeOutcomeLines(failure, context.l10n));
  const outcomes = sentences.join(' ');
  return { ...cause, message: `${cause.message}\n${outcomes}`, outcomes };
}

/** Returns the reason why a message of the block cannot be published. Sends nothing. */
export async function dryRunPrepared(
  prepared: PreparedProducer,
  limits: TopicLimits,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { name, plan, scope, context } = prepared;
  const options = { ...toPipelineOptions(prepared, { signal }), limits, isDryRun: true, onWarning: () => {} };
  // Later blocks can refer to a message's position, so it gets a placeholder.
  const position = { topic: plan.topic.text, offset: plan.acks === '0' ? -1 : 0 };
  const setResult = (_count: number, batch: readonly LineMessage[]): void => {
    const { text, partition = 0 } = batch.at(-1) as BlockMessage;
    scope.variables.results.set(name, { ...text, ...position, partition });
  };
  const source = () => renderBatches(prepared, 1, context.nextRandomSeed?.() ?? randomSeed());
  try {
    const pipeline = new PublishPipeline({ ...options, keepsPartition: false, comparesShape: false });
    await pipeline.validate(source, setResult);
  } catch (error) {
    if (!(error instanceof LineError)) throw error;
    return withLocation(
      withRemedies(error.localize(context.l10n), error.remedies, context),
      error.line,
      prepared,
    );
  }
  return signal.aborted ? cancellationFailure(context.l10n).message : undefined;
}

function toPipelineOptions({ plan, context }: PreparedProducer, { signal }: PublishOptions) {
  const { service, registry, l10n } = context;
  const { sendSettings = createSendSettings(service, {}, () => {}) } = context;
  const produceOptions = { ...sendSettings, acks: plan.acks, signal };
  const topic = plan.topic.text;
  const topicEncoders = getTopicState(topic, context).encoders;
  return { service, registry, l10n, topic, topicEncoders, keepsPartition: true, produceOptions };
}

/**
 * Explains a produce error. Kafka uses the same code for a missing topic and a missing partition, so this
 * checks the metadata.
 */
async function describeError(
  error: KafkaError,
  { plan, context: { service, l10n } }: PreparedProducer,
): Promise<string> {
  const cluster =
    error.name === 'UNKNOWN_TOPIC_OR_PARTITION' ? await service.metadata().catch(() => undefined) : undefined;
  const topic = cluster?.topics.find(({ name }) => name === plan.topic.text);
  return (
    checkPartitionsExist(plan.partition, topic, l10n) ??
    describeKafkaError(error, plan.topic.text, l10n).message
  );
}

/**
 * The messages use consecutive seeds. Among 100,000 random seeds, two would probably be equal and produce
 * duplicate UUIDs.
 * @throws {LineError}
 */
async function* renderBatches(
  prepared: PreparedProducer,
  count: number,
  firstSeed: number,
): AsyncGenerator<readonly BlockMessage[]> {
  let seed = firstSeed;
  let batch: BlockMessage[] = [];
  let sizeBytes = 0;
  for (let copy = 0; copy < count; copy++) {
    let rowNumber = 0;
    for (const row of prepared.rows ?? [undefined]) {
      const message = renderRow(prepared, row, ++rowNumber, seed++);
      sizeBytes += message.value?.length ?? 0;
      if (batch.push(message) < batchSize && sizeBytes < maxBatchBytes) continue;
      yield batch;
      [batch, sizeBytes] = [[], 0];
      await pause();
    }
  }
  if (batch.length > 0) yield batch;
}

function renderRow(
  { plan, scope }: PreparedProducer,
  row: MessageRow | undefined,
  rowNumber: number,
  seed: number,
): BlockMessage {
  const line = row !== undefined && 'line' in row ? row.line : rowNumber;
  const nowMs = Date.now();
  const rendered = renderMessage(plan, scope, row, seed, nowMs);
  if ('problem' in rendered) {
    const { code, template, values } = rendered.problem;
    const error = new LineError(line, template, ...values);
    const followsTopic = plan.unformattedSides.some((side) => plan.encoders?.[side] !== undefined);
    if (code === 'schema-value') error.withRemedies('notEncodable', ...(followsTopic ? [sendAsTyped] : []));
    throw error;
  }
  const { record, text } = rendered.value;
  const { partition, key, value, headers } = record;
  return { line, partition, timestamp: plan.timestamp ?? nowMs, key, value, headers, text };
}

/** Prefixes a text with the row that it concerns, and masks secrets. */
function withLocation(text: string, line: number, { plan, rows, scope, context }: PreparedProducer): string {
  const masked = maskSecrets(text, scope.variables);
  if (rows === undefined) return masked;
  if (plan.rowFile !== undefined) return `${basename(plan.rowFile)}:${line}: ${masked}`;
  return `${context.l10n.t('Message {0} of {1}', line, rows.length)}: ${masked}`;
}

function cancellationFailure(l10n: Localizer): PublishFailure {
  return { message: l10n.t('Publishing was cancelled.'), isCancelled: true };
}

function formatProblem(
  { template, values }: KafkaFileProblem,
  { variables }: VariableScope,
  l10n: Localizer,
): string {
  return maskSecrets(l10n.t(template, ...values), variables);
}

function maskMessage(message: PublishedMessage, { variables }: VariableScope): PublishedMessage {
  const mask = (text: string | null): string | null => text && maskSecrets(text, variables);
  const headers = message.headers.map(({ key, value }) => ({ key, value: mask(value) }));
  return { ...message, key: mask(message.key), value: mask(message.value), headers };
}
