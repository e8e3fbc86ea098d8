/**
 * Finds the messages that contain a value, in all topics of a cluster. The search starts with the newest
 * messages. `ValueMatcher` has the matching rules.
 */
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ClusterService } from '../clusterService.ts';
import type { RecordDecoder } from '../formats/recordDecoder.ts';
import { planTrace } from './planTrace.ts';
import { TraceScan } from './traceScan.ts';
import { TraceSelector } from './traceSelector.ts';

export type TraceOrigin =
  | { readonly kind: 'key' }
  | { readonly kind: 'header'; readonly name: string }
  /** The path may start with `value` or `key`, and may contain list indexes. */
  | { readonly kind: 'field'; readonly path: readonly string[] };

export interface TraceRequest {
  readonly value: string;
  /** The part of a message in which the value was selected. Without it, the value matches anywhere. */
  readonly origin?: TraceOrigin | undefined;
  /** The topic of that message. With `orders`, a key also matches the field `orderId` in all topics. */
  readonly originTopic?: string | undefined;
  /** For a key: the paths of that message's fields and headers that have the same value. */
  readonly equalFields?: readonly (readonly string[])[] | undefined;
  /** Names or `*` patterns. By default, all topics are searched except internal topics and changelogs. */
  readonly topics?: readonly string[] | undefined;
}

export interface TraceControls {
  /** Ends the scan. The result then contains the steps that were found so far. */
  readonly signal?: AbortSignal | undefined;
  /** Called at the start, at the end, and at most ten times per second in between. */
  onProgress?(progress: TraceProgress): void;
  /** The trace pauses after it has read about this much. */
  readonly maxBytes?: number | undefined;
}

export interface TraceOptions extends TraceControls {
  createDecoder(topic: string): RecordDecoder | Promise<RecordDecoder>;
  /** The topics share this limit equally. By default, all messages are searched. */
  readonly maxMessages?: number | undefined;
}

export interface TraceStep {
  /** The decoded message. */
  readonly record: StoredRecord;
  /** For example `key`, `header traceparent` or `value.id`. */
  readonly matchedIn: string;
  /** True if the traced number may identify something else in this message. */
  readonly isPossiblyUnrelated?: boolean;
}

/** The counts are offsets, so they include transaction markers and messages that compaction has removed. */
export interface TraceProgress {
  readonly scanned: number;
  readonly total: number;
  /** Before decompression. */
  readonly readBytes: number;
  /** In time order. */
  readonly steps: readonly TraceStep[];
}

export type TraceGapReason =
  /** An internal topic or a Kafka Streams changelog that the request does not name. */
  | 'internal'
  /** No topic has this name or matches this pattern. */
  | 'notFound'
  /** No listed topic matches this pattern, but a hidden one may. */
  | 'notVisible'
  /** The user has limited permissions, so this pattern may also match hidden topics. */
  | 'hidden'
  /** The trace has no match, and it is unknown whether the cluster hides topics from the user. */
  | 'unconfirmed'
  | 'describeDenied'
  | 'unauthorized'
  /** A partition has no leader, or reading failed. */
  | 'failed'
  /** Older messages beyond `maxMessages`. */
  | 'limit'
  /** The trace has reached `maxBytes`. */
  | 'paused'
  /** Messages at and after the start of an open transaction. */
  | 'uncommitted'
  /** Messages whose bytes may contain the value, but whose key or value could not be decoded. */
  | 'undecoded'
  | 'cancelled'
  /** Possibly unrelated steps beyond the limit of their topic. */
  | 'tooManyUnrelated'
  | 'tooManyMatches';

/** A part of a topic that was not searched. */
export interface TraceGap {
  readonly topic: string;
  readonly reason: TraceGapReason;
  /** The number of offsets, if it is known. */
  readonly messages?: number | undefined;
  /** The error message, if there is one. */
  readonly detail?: string | undefined;
}

export interface TraceResult extends TraceProgress {
  /** The topics that were selected for the search. */
  readonly topics: readonly string[];
  /** Everything that was not searched. `describeTraceGaps` formats it. */
  readonly gaps: readonly TraceGap[];
  /** Continues a cancelled or paused trace. Call it at most once. */
  readonly resume: ((controls: TraceControls) => Promise<TraceResult>) | undefined;
}

export const maxTraceValueLength = 1_000;

/**
 * @throws {RangeError} if the value is empty or longer than `maxTraceValueLength`
 * @throws {KafkaError} if the topics or their offsets cannot be listed
 */
export async function traceValue(
  service: Pick<ClusterService, 'admin' | 'metadata' | 'offsets' | 'read'>,
  request: TraceRequest,
  options: TraceOptions,
): Promise<TraceResult> {
  if (request.value === '' || request.value.length > maxTraceValueLength)
    throw new RangeError(`The value to trace must have 1 to ${maxTraceValueLength} characters.`);
  const plan = await planTrace(service, request.topics, options.maxMessages ?? Number.POSITIVE_INFINITY);
  const decoders = new Map<string, RecordDecoder>();
  for (const { topic } of plan.ranges)
    if (!decoders.has(topic)) decoders.set(topic, await options.createDecoder(topic));
  return await new TraceScan(service, plan, new TraceSelector(request, decoders)).run(options);
}
