/**
 * Builds records from the form, publishes them, and summarizes the responses as one history entry. Records
 * are sent in sequential batches, so that 10,000 copies are never all in memory or all in one request.
 */

import type { ClusterService } from '../../../client/clusterService.ts';
import { Publisher } from '../../../client/produce/publisher.ts';
import { countInDoubt } from '../../../client/produce/sendError.ts';
import type { SendSettings } from '../../../client/produce/sendSettings.ts';
import { SentOffsets } from '../../../client/produce/sentOffsets.ts';
import type { ProducerPlan } from '../../../formats/kafkaFile/plan.ts';
import { emptyFormat } from '../../../formats/kafkaFile/producerText.ts';
import { encodeRecord, renderSeededText } from '../../../formats/kafkaFile/render.ts';
import type { KafkaFileProblem } from '../../../formats/kafkaFile/syntax.ts';
import type { TemplateFunctions } from '../../../formats/kafkaFile/template.ts';
import type { MessageText } from '../../../formats/kafkaFile/variables/scope.ts';
import type { RecordToSend } from '../../../formats/messages/message.ts';
import type { Draft, PublishResult } from '../dashboardProtocol.ts';

const maxRetainedDraftLength = 16 * 1024;
const maxKeyLength = 100;

export interface PublishOptions {
  readonly id: string;
  readonly draft: Draft;
  readonly settings?: SendSettings;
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

export type PublishOutcome = { readonly send: PublishResult } | { readonly problem: KafkaFileProblem };

/**
 * Publishes all copies. A failure stops publishing and is returned in the result, not thrown. Returns a
 * problem if the first record cannot be rendered.
 */
export async function publish(
  service: Pick<ClusterService, 'produce'>,
  options: PublishOptions,
): Promise<PublishOutcome> {
  const { draft, now, signal, warnings = [] } = options;
  const startMs = now();
  const sent = new SentOffsets();
  let error: PublishResult['error'] = null;
  const retries: string[] = [];
  const acks = options.plan.acks ?? 'all';
  const publisher = new Publisher(service, {
    ...options.settings,
    acks,
    signal,
    onRetry: ({ name }) => retries.push(name),
    onAcknowledged: (_, result) => sent.add(result),
    onProgress: (count) => {
      if (count < draft.copies) options.onProgress(count);
    },
  });
  let firstKey: string | undefined;
  try {
    await publisher.send(renderCopies(options, (key) => (firstKey ??= key)));
  } catch (thrown) {
    if (!(thrown instanceof RenderError)) throw thrown;
    if (sent.count === 0) return { problem: thrown.problem };
    // Templates generate random data, so a later copy can violate the schema even though many copies were
    // already published.
    error = { name: 'INVALID_RECORD', message: options.problemText(thrown.problem), retriable: false };
  }
  if (publisher.failure !== undefined) {
    const { name, message, retriable } = publisher.failure.error;
    error = { name, message, retriable };
    const possiblyStored = countInDoubt(publisher.failure.error);
    if (possiblyStored > 0) error = { ...error, possiblyStored };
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
  }: Omit<PublishOptions, 'id' | 'signal' | 'onProgress' | 'problemText'>,
  onKey?: (text: string) => void,
): Generator<RecordToSend> {
  const isRoundRobin =
    plan.partition === undefined && plan.key === undefined && draft.copies > 1 && partitions > 0;
  for (let index = 0; index < draft.copies; index++) {
    const text = renderSeededText(plan, seed(), now(), functions);
    if ('problem' in text) throw new RenderError(text.problem);
    const copy = adjust?.(text.value) ?? text.value;
    onKey?.(copy.key ?? '');
    const rendered = encodeRecord(plan, copy);
    if ('problem' in rendered) throw new RenderError(rendered.problem);
    yield isRoundRobin ? { ...rendered.value, partition: index % partitions } : rendered.value;
  }
}

class RenderError extends Error {
  readonly problem: KafkaFileProblem;

  constructor(problem: KafkaFileProblem) {
    super(problem.template);
    this.problem = problem;
  }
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
