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
import type { Draft, Send } from '../panelProtocol.ts';

const keptDraftLength = 16 * 1024;
const shownKeyLength = 100;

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
): Promise<{ readonly send: Send } | { readonly problem: KafkaFileProblem }> {
  const { draft, now, signal } = options;
  const started = now();
  const sent: SentRecord[] = [];
  let error: Send['error'] = null;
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
    await publisher.send(recordsOf(options));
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
      at: started,
      topic: draft.topic,
      key: draft.keyFormat === emptyFormat ? '""' : draft.key.slice(0, shownKeyLength),
      tombstone: draft.tombstone,
      copies: draft.copies,
      partitions: rangesOf(sent),
      milliseconds: now() - started,
      acks,
      replicas: fewestInSync(sent),
      retries: { count: retries.length, reasons: [...new Set(retries)] },
      error,
      draft: draftLength(draft) <= keptDraftLength ? draft : null,
    },
  };
}

/**
 * Renders the copies lazily. Copies without a key and a partition are dealt out to all partitions in turn: a
 * producer would keep a whole batch together, which looks like a mistake in a form that says "3 partitions".
 */
export function* recordsOf({
  draft,
  plan,
  functions,
  partitions,
  seed,
  now,
}: Omit<PublishOptions, 'id' | 'signal' | 'onProgress' | 'problemText'>): Generator<RecordToSend> {
  const isDealt =
    plan.partition === undefined && plan.key === undefined && draft.copies > 1 && partitions > 0;
  for (let index = 0; index < draft.copies; index++) {
    const read = renderRecord(plan, seed(), now(), functions);
    if ('problem' in read) throw new RenderError(read.problem);
    yield isDealt ? { ...read.value, partition: index % partitions } : read.value;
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
export function added(before: Send, after: Send): Send {
  return {
    ...before,
    copies: before.copies + after.copies,
    partitions: joined([...before.partitions, ...after.partitions]),
    milliseconds: after.milliseconds,
    replicas: after.replicas ?? before.replicas,
    retries: {
      count: before.retries.count + after.retries.count,
      reasons: [...new Set([...before.retries.reasons, ...after.retries.reasons])],
    },
    error: after.error,
  };
}

function fewestInSync(sent: readonly SentRecord[]): Send['replicas'] {
  const [first, ...others] = sent;
  if (first === undefined) return null;
  const least = others.reduce((one, other) => (other.inSync < one.inSync ? other : one), first);
  return { inSync: least.inSync, all: least.replicas };
}

/** First and last offset per partition, in order of partition. */
export function rangesOf(sent: readonly SentRecord[]): Send['partitions'] {
  return joined(sent.map(({ partition, offset }) => ({ partition, first: offset, last: offset, count: 1 })));
}

function joined(parts: Send['partitions']): Send['partitions'] {
  const ranges = new Map<number, { partition: number; first: number; last: number; count: number }>();
  for (const { partition, first, last, count } of parts) {
    const range = ranges.get(partition) ?? { partition, first, last, count: 0 };
    range.first = Math.min(range.first, first);
    range.last = Math.max(range.last, last);
    range.count += count;
    ranges.set(partition, range);
  }
  return [...ranges.values()].sort((one, other) => one.partition - other.partition);
}

/** The number of characters in the key, the value and the headers. */
function draftLength(draft: Draft): number {
  const headers = draft.headers.reduce((sum, header) => sum + header.key.length + header.value.length, 0);
  return draft.key.length + draft.value.length + headers;
}
