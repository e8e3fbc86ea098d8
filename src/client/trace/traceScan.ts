/**
 * Reads the planned ranges of a trace, collects the matches, and accounts for every offset it did not search.
 */
import { addTo } from '../../base/multimap.ts';
import { forEachInSlices } from '../../base/slices.ts';
import { isReadableText } from '../../messages/bytes.ts';
import type { StoredBatch, StoredRecord } from '../../messages/message.ts';
import { RecordError } from '../../protocol/recordBatch.ts';
import type { RecordFilter } from '../../protocol/records.ts';
import type { ClusterService, Reading } from '../clusterService.ts';
import { partitionKey } from '../connection/metadata.ts';
import { copyRecord } from '../consume/copyRecord.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import type { KafkaError } from '../errors.ts';
import type { PartitionOffset, TopicPartition } from '../model.ts';
import { BytePrefilter } from './bytePrefilter.ts';
import { sortSteps } from './sortSteps.ts';
import type {
  TraceDecoder,
  TraceGap,
  TraceOptions,
  TraceProgress,
  TraceRequest,
  TraceStep,
} from './traceValue.ts';
import { ValueMatcher } from './valueMatcher.ts';

type GapCause = Pick<TraceGap, 'reason' | 'detail'>;

/** The part of a range that has not been searched yet. */
interface RemainingRange extends BoundedRange {
  offset: number;
}

const maxSteps = 1_000;
const maxStepBytes = 64 * 1024 * 1024;
/** A response is parsed without yielding to the event loop, so it is small. */
const responseBytes = 1024 * 1024;
/** Formats are detected from a topic's first messages, because the candidates alone are a biased sample. */
const sampleSize = 50;
const maxSampledBytes = 4 * 1024;
const progressIntervalMs = 100;
/** The scan ends if brokers keep reporting errors and it makes no progress for this long. */
const stallTimeoutMs = 10_000;

export class TraceScan {
  readonly #options: TraceOptions;
  readonly #reads: readonly (readonly RemainingRange[])[];
  readonly #matcher: ValueMatcher;
  readonly #prefilter: BytePrefilter;
  readonly #total: number;
  readonly #samples = new Map<string, { seen: number; readonly records: StoredRecord[] }>();
  /** The number of records that were read without the prefilter for the sample, by topic. */
  readonly #unfilteredCounts = new Map<string, number>();
  readonly #decoders = new Map<string, TraceDecoder>();
  readonly #undecoded = new Map<string, TraceGap>();
  /** The reason why reading a partition failed, by partition key. */
  readonly #failures = new Map<string, GapCause>();
  readonly #gaps: TraceGap[] = [];
  readonly #steps: TraceStep[] = [];
  #ranges: ReadonlyMap<string, RemainingRange> = new Map();
  #reading: Reading | undefined;
  #stopCause: GapCause | undefined;
  #lastError: KafkaError | undefined;
  /** The topic of the batch that was opened last. The error of an unreadable batch does not name it. */
  #batchTopic = '';
  #remainingBytes: number;
  #stepBytes = 0;
  #scanned = 0;
  #advancedAtMs = performance.now();
  #reportedAtMs = Number.NEGATIVE_INFINITY;

  constructor(
    request: TraceRequest,
    options: TraceOptions,
    reads: readonly (readonly BoundedRange[])[],
    maxBytes: number,
  ) {
    this.#options = options;
    this.#reads = reads.map((ranges) => ranges.map((range) => ({ ...range })));
    this.#total = reads.flat().reduce((sum, { offset, until }) => sum + until - offset, 0);
    this.#matcher = new ValueMatcher(request);
    this.#prefilter = new BytePrefilter(this.#matcher.value);
    this.#remainingBytes = maxBytes;
  }

  async run(service: Pick<ClusterService, 'read'>): Promise<TraceProgress & { gaps: readonly TraceGap[] }> {
    const { signal } = this.#options;
    const cancel = (): void => this.#stop({ reason: 'cancelled' });
    if (signal?.aborted) cancel();
    signal?.addEventListener('abort', cancel);
    try {
      this.#reportProgress();
      for (const ranges of this.#reads) if (this.#isRunning()) await this.#read(service, ranges);
    } finally {
      signal?.removeEventListener('abort', cancel);
    }
    const unread = this.#reads.flat().flatMap(({ topic, partition, offset, until }): TraceGap[] => {
      const cause =
        this.#failures.get(partitionKey(topic, partition)) ?? this.#stopCause ?? this.#errorCause();
      return offset < until ? [{ topic, ...cause, messages: until - offset }] : [];
    });
    return { ...this.#progress(), gaps: [...unread, ...this.#gaps, ...this.#undecoded.values()] };
  }

  async #read(service: Pick<ClusterService, 'read'>, planned: readonly RemainingRange[]): Promise<void> {
    const ranges = planned.filter(
      ({ topic, partition }) => !this.#failures.has(partitionKey(topic, partition)),
    );
    this.#ranges = new Map(ranges.map((range) => [partitionKey(range.topic, range.partition), range]));
    let searching: Promise<void> | undefined;
    this.#reading = await service.read(
      {
        ranges: ranges.map((range) => ({ ...range })),
        isolation: 'read_committed',
        maxBytes: responseBytes,
        maxPartitionBytes: responseBytes / 4,
        selectFilter: (topic, batch) => this.#selectFilter(topic, batch),
      },
      {
        onRecords: (records) => {
          searching = this.#search(records);
          return searching;
        },
        onSkipped: (position) => this.#advance(position),
        onEnd: (partition) => this.#onEnd(partition),
        onError: (error) => this.#onError(error),
      },
    );
    if (!this.#isRunning()) void this.#reading.close();
    await this.#reading.done;
    await this.#reading.close();
    await searching;
  }

  #selectFilter(topic: string, batch: StoredBatch): RecordFilter | undefined {
    this.#batchTopic = topic;
    this.#remainingBytes -= batch.bytes;
    const count = this.#unfilteredCounts.get(topic) ?? 0;
    if (count >= sampleSize) return this.#prefilter.filterBatch;
    this.#unfilteredCounts.set(topic, count + batch.records);
    return undefined;
  }

  async #search(records: readonly StoredRecord[]): Promise<void> {
    const candidates = new Map<string, StoredRecord[]>();
    const ends = new Map<StoredBatch, StoredRecord>();
    const isRunning = (): boolean => this.#isRunning();
    const collect = (record: StoredRecord): void => {
      this.#addToSample(record);
      ends.set(record.batch, record);
      if (this.#prefilter.acceptsRecord(record)) addTo(candidates, record.topic, record);
    };
    await forEachInSlices(records, collect, isRunning);
    for (const [topic, topicRecords] of candidates) {
      if (!isRunning()) return;
      const decoded = await (await this.#getDecoder(topic)).decode(topicRecords, isRunning);
      await forEachInSlices(decoded, (record) => this.#match(record), isRunning);
    }
    if (isRunning()) for (const last of ends.values()) this.#advance({ ...last, offset: last.offset + 1 });
  }

  #addToSample(record: StoredRecord): void {
    const sample = this.#samples.get(record.topic) ?? { seen: 0, records: [] };
    if (sample.seen >= sampleSize) return;
    this.#samples.set(record.topic, sample);
    sample.seen += 1;
    if (record.size <= maxSampledBytes) sample.records.push(copyRecord(record));
  }

  async #getDecoder(topic: string): Promise<TraceDecoder> {
    const cached = this.#decoders.get(topic);
    if (cached !== undefined) return cached;
    const decoder = await this.#options.createDecoder(topic);
    this.#decoders.set(topic, decoder);
    await decoder.decode(this.#samples.get(topic)?.records.splice(0) ?? []);
    return decoder;
  }

  #match(record: StoredRecord): void {
    if (!this.#isRunning()) return;
    const matchedIn = this.#matcher.match(record);
    const { topic, value, decoded } = record;
    if (matchedIn === undefined) {
      if (decoded?.value?.json !== undefined || value === null || isReadableText(value)) return;
      const { messages = 0, detail = decoded?.value?.reason } = this.#undecoded.get(topic) ?? {};
      this.#undecoded.set(topic, { topic, reason: 'undecoded', messages: messages + 1, detail });
    } else if (this.#steps.length >= maxSteps || this.#stepBytes >= maxStepBytes) {
      this.#stop({ reason: 'tooManyMatches' });
    } else {
      this.#stepBytes += record.size;
      this.#steps.push({ record: copyRecord(record), matchedIn });
    }
  }

  /** Marks a partition as searched up to `offset`. */
  #advance({ topic, partition, offset }: PartitionOffset): void {
    const range = this.#ranges.get(partitionKey(topic, partition));
    if (range === undefined || !this.#isRunning()) return;
    const count = Math.max(0, Math.min(offset, range.until) - range.offset);
    range.offset += count;
    this.#scanned += count;
    this.#advancedAtMs = performance.now();
    this.#reportProgress();
    if (this.#remainingBytes < 0) this.#stop({ reason: 'limit' });
  }

  /** A partition that fails permanently ends directly after its error is reported. */
  #onEnd({ topic, partition }: TopicPartition): void {
    const key = partitionKey(topic, partition);
    const range = this.#ranges.get(key);
    if (range === undefined || range.offset >= range.until) return;
    if (this.#lastError?.retriable === false) this.#failures.set(key, this.#errorCause());
    else this.#advance({ topic, partition, offset: range.until });
  }

  #onError(error: KafkaError): void {
    // Retention has deleted the messages, so there is nothing left to search.
    if (error.name === 'OFFSET_OUT_OF_RANGE') return;
    if (error.cause instanceof RecordError) {
      this.#gaps.push({ topic: this.#batchTopic, reason: 'failed', detail: error.message });
      return;
    }
    this.#lastError = error;
    if (error.retriable && performance.now() - this.#advancedAtMs > stallTimeoutMs)
      this.#stop(this.#errorCause());
  }

  #errorCause(): GapCause {
    const error = this.#lastError;
    return error?.name === 'TOPIC_AUTHORIZATION_FAILED'
      ? { reason: 'unauthorized' }
      : { reason: 'failed', detail: error?.message };
  }

  #stop(cause: GapCause): void {
    this.#stopCause ??= cause;
    void this.#reading?.close();
  }

  #isRunning(): boolean {
    return this.#stopCause === undefined;
  }

  #reportProgress(): void {
    if (performance.now() - this.#reportedAtMs < progressIntervalMs) return;
    this.#reportedAtMs = performance.now();
    this.#options.onProgress?.(this.#progress());
  }

  #progress(): TraceProgress {
    return { scanned: this.#scanned, total: this.#total, steps: sortSteps(this.#steps) };
  }
}
