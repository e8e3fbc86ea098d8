/**
 * The Publish form as a source of messages for the publish pipeline. The result is one history entry. Copies
 * are rendered in batches, so that 10,000 of them are never all in memory.
 */

import type { Localizer } from '../../../base/localizer.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { LineMessage } from '../../../client/produce/input/messageReader.ts';
import { PublishPipeline } from '../../../client/produce/publishPipeline.ts';
import type { SendSettings } from '../../../client/produce/send/sendSettings.ts';
import { SentOffsets } from '../../../client/produce/send/sentOffsets.ts';
import type { TopicLimits } from '../../../client/produce/stages/topicLimits.ts';
import { chooseBatchMessages } from '../../../client/produce/streamPublisher.ts';
import type { ProducerPlan } from '../../../formats/kafkaFile/plan.ts';
import { emptyFormat } from '../../../formats/kafkaFile/producerText.ts';
import { encodeRecord, renderSeededText } from '../../../formats/kafkaFile/render.ts';
import type { KafkaFileProblem } from '../../../formats/kafkaFile/syntax.ts';
import type { TemplateFunctions } from '../../../formats/kafkaFile/template.ts';
import type { MessageText } from '../../../formats/kafkaFile/variables/scope.ts';
import { LineError } from '../../../formats/messages/lineError.ts';
import type { RecordToSend } from '../../../formats/messages/message.ts';
import type { Draft, PublishResult } from '../dashboardProtocol.ts';
import { describeSendError } from './describeSendError.ts';
import { appendFileRemedies } from './fileOptions.ts';
import { findOriginalPartition } from './findOriginalPartition.ts';
import { maxKeyLength } from './sendRecorder.ts';

const maxRetainedDraftLength = 16 * 1024;
const maxRenderedBytes = 512 * 1024;

export interface PublishOptions {
  readonly id: string;
  readonly draft: Draft;
  readonly settings?: SendSettings;
  /** The topic's limits, which all sends of a schedule share. Undefined if they are unknown. */
  readonly limits: Promise<TopicLimits | undefined>;
  readonly l10n: Localizer;
  /** The parsed draft. */
  readonly plan: ProducerPlan;
  /** The functions that the plan's templates use. */
  readonly functions: TemplateFunctions | undefined;
  /** The topic's partition count. Copies without a key or partition are distributed evenly. */
  readonly partitions: number;
  /** The localized differences from the topic's recent messages, for the history entry. */
  readonly warnings?: readonly string[];
  /** Changes the rendered text of each copy. */
  readonly adjust?: (text: MessageText) => MessageText;
  /** Aborts publishing with the error `CANCELLED`. */
  readonly signal: AbortSignal;
  readonly now: () => number;
  /** Returns a new seed for each copy's templates. */
  readonly seed: () => number;
  readonly problemText: (problem: KafkaFileProblem) => string;
  /** Called after each batch except the last. */
  readonly onProgress: (sent: number) => void;
}

export type PublishOutcome = { readonly send: PublishResult } | { readonly problem: string };

/**
 * Publishes all copies. A failure stops publishing and is returned in the result, not thrown. Returns a
 * localized problem if an invalid copy was found before anything was sent.
 */
export async function publish(service: ClusterService, options: PublishOptions): Promise<PublishOutcome> {
  const { draft, now, signal, l10n } = options;
  const sent = new SentOffsets();
  const warnings = [...(options.warnings ?? [])];
  const retries: string[] = [];
  const acks = options.plan.acks ?? 'all';
  const pipeline = new PublishPipeline({
    service,
    registry: undefined,
    topic: draft.topic,
    l10n,
    keepsPartition: true,
    // The form has already shown this comparison, with fixes.
    comparesShape: false,
    limits: loadLimits(options),
    produceOptions: { ...options.settings, acks, signal, onRetry: ({ name }) => retries.push(name) },
    maxBatchMessages: chooseBatchMessages(draft.copies),
    onWarning: ({ text }) => warnings.push(text),
    onAcknowledged: (_, result) => sent.add(result),
    onProgress: (count) => {
      if (count < draft.copies) options.onProgress(count);
    },
  });
  // The duration in the history does not include the request for the limits.
  await pipeline.loadLimits();
  const startMs = now();
  let firstKey: string | undefined;
  // Rendering advances the counters of generated IDs, so there is only one pass.
  const copies = renderCopies(options, (key) => (firstKey ??= key));
  const { failure, lineError } = await pipeline.validateWhileSending(() => toBatches(copies, draft.copies));
  let error: PublishResult['error'] = null;
  if (failure !== undefined) {
    error = describeSendError(failure.error);
  } else if (lineError !== undefined) {
    const message = appendFileRemedies(lineError.localize(l10n), lineError.remedies, l10n);
    if (sent.count === 0) return { problem: message };
    // Templates generate random data, so a later copy can violate the schema even though many copies were
    // already published.
    error = { name: 'INVALID_RECORD', message, retriable: false };
  }
  return {
    send: {
      id: options.id,
      at: startMs,
      topic: draft.topic,
      key: draft.keyFormat === emptyFormat ? '""' : (firstKey ?? draft.key).slice(0, maxKeyLength),
      tombstone: draft.tombstone,
      copies: draft.copies,
      partitions: sent.ranges,
      durationMs: now() - startMs,
      acks,
      replicas: sent.smallestIsr,
      retries: { count: retries.length, reasons: [...new Set(retries)] },
      error,
      ...(warnings.length > 0 && { warnings }),
      draft: draftLength(draft) <= maxRetainedDraftLength ? draft : null,
    },
  };
}

/**
 * Renders the copies lazily. Copies without a key or partition are distributed round-robin. A normal producer
 * would send a whole batch to one partition, which the user could mistake for a bug.
 */
export function* renderCopies(
  {
    draft,
    plan,
    functions,
    partitions,
    seed,
    now,
    adjust,
    problemText,
  }: Omit<PublishOptions, 'id' | 'signal' | 'onProgress'>,
  onKey?: (text: string) => void,
): Generator<RecordToSend> {
  const isRoundRobin =
    plan.partition === undefined && plan.key === undefined && draft.copies > 1 && partitions > 0;
  for (let index = 0; index < draft.copies; index++) {
    const text = renderSeededText(plan, seed(), now(), functions);
    if ('problem' in text) throw new LineError(index + 1, '{0}', problemText(text.problem));
    const copy = adjust?.(text.value) ?? text.value;
    onKey?.(copy.key ?? '');
    const rendered = encodeRecord(plan, copy);
    if ('problem' in rendered)
      throw new LineError(index + 1, '{0}', problemText(rendered.problem)).withRemedies('notEncodable');
    let partition = isRoundRobin ? index % partitions : rendered.value.partition;
    // New IDs can replace the key of a copy.
    if (copy.key === text.value.key) partition ??= findOriginalPartition(draft);
    yield partition === undefined ? rendered.value : { ...rendered.value, partition };
  }
}

/** The topic can get more partitions while a schedule runs. */
async function loadLimits(options: PublishOptions): Promise<TopicLimits | undefined> {
  const limits = await options.limits;
  return limits && { ...limits, partitionCount: Math.max(limits.partitionCount ?? 0, options.partitions) };
}

/** The number of a copy serves as its line number. */
function* toBatches(copies: Iterable<RecordToSend>, copyCount: number): Generator<readonly LineMessage[]> {
  const maxMessages = chooseBatchMessages(copyCount);
  let batch: LineMessage[] = [];
  let sizeBytes = 0;
  let line = 0;
  for (const copy of copies) {
    line += 1;
    batch.push({ ...copy, line });
    sizeBytes += (copy.key?.length ?? 0) + (copy.value?.length ?? 0);
    for (const { key, value } of copy.headers ?? []) sizeBytes += key.length + (value?.length ?? 0);
    if (batch.length < maxMessages && sizeBytes < maxRenderedBytes) continue;
    yield batch;
    batch = [];
    sizeBytes = 0;
  }
  yield batch;
}

/** Merges the results of two consecutive sends of the same draft. */
export function mergePublishResults(before: PublishResult, after: PublishResult): PublishResult {
  return {
    ...before,
    copies: before.copies + after.copies,
    partitions: mergeRanges([...before.partitions, ...after.partitions]),
    durationMs: after.durationMs,
    replicas: after.replicas ?? before.replicas,
    retries: {
      count: before.retries.count + after.retries.count,
      reasons: [...new Set([...before.retries.reasons, ...after.retries.reasons])],
    },
    error: after.error,
  };
}

function mergeRanges(parts: PublishResult['partitions']): PublishResult['partitions'] {
  const ranges = new Map<number, { partition: number; first: number; last: number; count: number }>();
  for (const { partition, first, last, count } of parts) {
    const range = ranges.get(partition) ?? { partition, first, last, count: 0 };
    range.first = Math.min(range.first, first);
    range.last = Math.max(range.last, last);
    range.count += count;
    ranges.set(partition, range);
  }
  return [...ranges.values()].sort((a, b) => a.partition - b.partition);
}

/** The number of characters in the key, the value and the headers. */
function draftLength(draft: Draft): number {
  const headers = draft.headers.reduce((sum, header) => sum + header.key.length + header.value.length, 0);
  return draft.key.length + draft.value.length + headers;
}
