/**
 * From the form to records and from the brokers' answers to one line of "Recent sends". It sends in batches
 * that a broker takes, one after the other, so that 10,000 copies never stand in memory or in one request.
 */
import type { ClusterService } from '../../client/clusterService.ts';
import type { SentRecord } from '../../client/model.ts';
import { Publisher } from '../../client/produce/publisher.ts';
import type { ProducerPlan } from '../../kafkaFile/plan.ts';
import { emptyFormat } from '../../kafkaFile/producerText.ts';
import { renderRecord } from '../../kafkaFile/render.ts';
import type { KafkaFileProblem } from '../../kafkaFile/syntax.ts';
import type { TemplateFunctions } from '../../kafkaFile/template.ts';
import type { RecordToSend } from '../../messages/message.ts';
import type { Draft, PublishResult } from '../panelProtocol.ts';

const maxRetainedDraftLength = 16 * 1024;
const maxKeyLength = 100;

export interface PublishOptions {
  readonly id: string;
  readonly draft: Draft;
  /** What the draft comes to. */
  readonly plan: ProducerPlan;
  /** Of the plan's templates. */
  readonly functions: TemplateFunctions | undefined;
  /** Partitions of the topic; copies without key and partition are dealt out to them evenly. */
  readonly partitions: number;
  /** Ends it, with the error `CANCELLED`. */
  readonly signal: AbortSignal;
  readonly now: () => number;
  /** A new seed for each copy's templates. */
  readonly seed: () => number;
  readonly problemText: (problem: KafkaFileProblem) => string;
  /** Called after each batch but the last. */
  readonly onProgress: (sent: number) => void;
}

/**
 * Sends all copies; a failure ends it and is part of the answer, never thrown. A problem: the first record
 * cannot be made.
 */
export async function publish(
  service: Pick<ClusterService, 'produce'>,
  options: PublishOptions,
): Promise<{ readonly send: PublishResult } | { readonly problem: KafkaFileProblem }> {
  const { draft, now, signal } = options;
  const startMs = now();
  const sent: SentRecord[] = [];
  let error: PublishResult['error'] = null;
  const retries: string[] = [];
  const acks = options.plan.acks ?? 'all';
  const publisher = new Publisher(service, {
    acks,
    signal,
    onRetry: ({ name }) => retries.push(name),
    onAcknowledged: (_, result) => sent.push(result),
    onProgress: (count) => {
      if (count < draft.copies) options.onProgress(count);
    },
  });
  try {
    await publisher.send(renderCopies(options));
  } catch (thrown) {
    if (!(thrown instanceof RenderError)) throw thrown;
    if (sent.length === 0) return { problem: thrown.problem };
    // Random data can violate its schema after many copies were published.
    error = { name: 'INVALID_RECORD', message: options.problemText(thrown.problem), retriable: false };
  }
  if (publisher.failure !== undefined) {
    const { name, message, retriable } = publisher.failure.error;
    error = { name, message, retriable };
  }
  return {
    send: {
      id: options.id,
      at: startMs,
      topic: draft.topic,
      key: draft.keyFormat === emptyFormat ? '""' : draft.key.slice(0, maxKeyLength),
      tombstone: draft.tombstone,
      copies: draft.copies,
      partitions: toOffsetRanges(sent),
      durationMs: now() - startMs,
      acks,
      replicas: findSmallestIsr(sent),
      retries: { count: retries.length, reasons: [...new Set(retries)] },
      error,
      draft: draftLength(draft) <= maxRetainedDraftLength ? draft : null,
    },
  };
}

/**
 * Renders the copies lazily. Copies without a key and a partition are dealt out to all partitions in turn: a
 * producer would keep a whole batch together, which looks like a mistake in a form that says "3 partitions".
 */
export function* renderCopies({
  draft,
  plan,
  functions,
  partitions,
  seed,
  now,
}: Omit<PublishOptions, 'id' | 'signal' | 'onProgress' | 'problemText'>): Generator<RecordToSend> {
  const isRoundRobin =
    plan.partition === undefined && plan.key === undefined && draft.copies > 1 && partitions > 0;
  for (let index = 0; index < draft.copies; index++) {
    const rendered = renderRecord(plan, seed(), now(), functions);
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

/** What two sends of one record come to, the earlier first. */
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

function findSmallestIsr(sent: readonly SentRecord[]): PublishResult['replicas'] {
  const [first, ...others] = sent;
  if (first === undefined) return null;
  const smallest = others.reduce((a, b) => (b.inSync < a.inSync ? b : a), first);
  return { inSync: smallest.inSync, all: smallest.replicas };
}

/** First and last offset per partition, in order of partition. */
export function toOffsetRanges(sent: readonly SentRecord[]): PublishResult['partitions'] {
  return mergeRanges(
    sent.map(({ partition, offset }) => ({ partition, first: offset, last: offset, count: 1 })),
  );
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
