/**
 * Counts the messages of another Kafka, whose offsets also include transaction markers, aborted messages and
 * compacted messages. It reads the start of each backlog, and counts the offsets that it has not read.
 */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import {
  formatPartition,
  type MessageCount,
  type ProgressSource,
} from '../../cluster/diagnosis/clusterState.ts';
import type { ClusterService } from '../clusterService.ts';
import type { BoundedRange } from '../consume/readRanges.ts';

/** The messages from an offset up to, but not including, `until`. */
interface Sample {
  readonly topic: string;
  until: number;
  count: number;
  sizeBytes: number;
  first: MessageCount['first'];
  /** The time of the first request. */
  readonly at: number;
  /** Set after a read has failed, usually for lack of permission. */
  retryAt?: number;
  failureCount?: number;
}

interface SampleRequest extends BoundedRange {
  readonly sample: Sample;
  readonly backlog: Backlog;
}

export interface Backlog extends TopicPartition {
  readonly from: number;
  /** True if a consumer has the partition. Such a backlog is read before those of stopped groups. */
  readonly isOwned?: boolean;
  /** True if the first message is needed now, to confirm a stall or to describe a single group. */
  readonly isUrgent?: boolean;
}

type RangeSource = Pick<ProgressSource, 'now' | 'getRange'>;

interface ReadLimits {
  /** A broker exceeds the size only to return a single larger batch. */
  readonly maxSampleBytes: number;
  readonly maxPartitionsPerFetch: number;
  /** A fetch has one position per partition, so groups need separate ones. */
  readonly maxFetches: number;
  /** The time for which a backlog that is not urgent must have had the same start. */
  readonly minAgeMs: number;
}

const commandLimits: ReadLimits = {
  maxSampleBytes: 64 * 1024,
  maxPartitionsPerFetch: 32,
  maxFetches: 3,
  minAgeMs: 0,
};
export const backgroundLimits: ReadLimits = {
  maxSampleBytes: 16 * 1024,
  maxPartitionsPerFetch: 12,
  maxFetches: 1,
  minAgeMs: 8_000,
};
const maxSampleOffsets = 1_000;
const timeoutMs = 3_000;
const maxSamples = 20_000;
/** Compaction can remove messages that were counted. */
const sampleLifetimeMs = 10 * 60_000;
const retryDelayMs = 60_000;

export class BacklogCounter {
  readonly #service: Pick<ClusterService, 'read'>;
  readonly #samples = new BoundedMap<string, Sample>(maxSamples);
  #startedAt: number | undefined;

  constructor(service: Pick<ClusterService, 'read'>) {
    this.#service = service;
  }

  /** Counts up to `end`, from what has been read. */
  count(backlog: Backlog, end: number): MessageCount {
    const sample = this.#samples.get(toKey(backlog));
    if (sample === undefined || sample.until > end)
      return { count: Math.max(0, end - backlog.from), isApproximate: end > backlog.from };
    const unread = end - sample.until;
    return { count: sample.count + unread, first: sample.first, isApproximate: unread > 0 };
  }

  removeTopic(topic: string): void {
    for (const [key, sample] of this.#samples) if (sample.topic === topic) this.#samples.delete(key);
  }

  /** Returns the backlogs that `read` would fetch now. */
  listDue(backlogs: readonly Backlog[], source: RangeSource, limits: ReadLimits): readonly Backlog[] {
    return this.#planFetches(backlogs, source, limits).flatMap((fetch) =>
      [...fetch.values()].map(({ backlog }) => backlog),
    );
  }

  /** Reads the unknown parts of the backlogs, and returns their size in bytes. Never rejects. */
  async read(backlogs: readonly Backlog[], source: RangeSource, limits = commandLimits): Promise<number> {
    const fetches = this.#planFetches(backlogs, source, limits);
    const sizes = await Promise.all(fetches.map((fetch) => this.#fetch(fetch, source.now, limits)));
    return sizes.reduce((sum, size) => sum + size, 0);
  }

  #planFetches(
    backlogs: readonly Backlog[],
    source: RangeSource,
    limits: ReadLimits,
  ): readonly Map<string, SampleRequest>[] {
    this.#startedAt ??= source.now;
    const ascending = backlogs.toSorted((a, b) => getPriority(a) - getPriority(b));
    const unique = new Map(ascending.map((backlog) => [toKey(backlog), backlog]));
    const pending = [...unique.values()]
      .flatMap((backlog) => this.#plan(backlog, source, limits) ?? [])
      .sort(
        (a, b) =>
          getPriority(b.backlog) - getPriority(a.backlog) || a.until - a.offset - (b.until - b.offset),
      );
    const fetches = Array.from({ length: limits.maxFetches }, () => new Map<string, SampleRequest>());
    for (const request of pending) {
      const name = formatPartition(request);
      fetches
        .find((fetch) => !fetch.has(name) && fetch.size < limits.maxPartitionsPerFetch)
        ?.set(name, request);
    }
    return fetches.filter(({ size }) => size > 0);
  }

  #plan(backlog: Backlog, { now, getRange }: RangeSource, limits: ReadLimits): SampleRequest | undefined {
    const { topic, partition, from, isUrgent } = backlog;
    const until = getRange(backlog)?.lastStable ?? from;
    if (from >= until) return undefined;
    const isNew = !this.#samples.has(toKey(backlog));
    const empty = { topic, until: from, count: 0, sizeBytes: 0, first: undefined, at: now };
    const known = this.#samples.getOrCreate(toKey(backlog), () => empty);
    if (now < (known.retryAt ?? 0)) return undefined;
    const isLarge = until - from > maxSampleOffsets;
    // Groups that advance between two polls would cause constant reading on a busy cluster.
    const mayAdvance = isNew && (isLarge || now - (this.#startedAt ?? now) > timeoutMs);
    if (!isUrgent && (mayAdvance || now - known.at < limits.minAgeMs)) return undefined;
    // An expired sample stays in use until its replacement is fetched, so that the count is stable.
    const isExpired = known.count > 0 && now - known.at > sampleLifetimeMs;
    const sample = isExpired || known.until > until ? empty : known;
    // A large backlog is read once. Each further read of a compacted topic would lower its count.
    if (isLarge && sample.first !== undefined) return undefined;
    if (sample.until >= until || sample.sizeBytes >= limits.maxSampleBytes) return undefined;
    return { topic, partition, offset: sample.until, until, sample, backlog };
  }

  async #fetch(
    requests: Map<string, SampleRequest>,
    now: number,
    { maxSampleBytes, maxPartitionsPerFetch }: ReadLimits,
  ): Promise<number> {
    for (const { backlog, sample } of requests.values()) this.#samples.set(toKey(backlog), sample);
    let sizeBytes = 0;
    let hasFailed = false;
    const finish = (name: string): void => {
      requests.delete(name);
      if (requests.size === 0) void reading?.close();
    };
    // An error does not name its partition, and messages may have been skipped after it.
    const find = (partition: TopicPartition) =>
      hasFailed ? undefined : requests.get(formatPartition(partition));
    const ranges = [...requests.values()];
    const limits = { maxPartitionBytes: maxSampleBytes, maxBytes: maxPartitionsPerFetch * maxSampleBytes };
    const reading = await this.#service
      .read(
        { ranges, isolation: 'read_committed', ...limits },
        {
          onRecords(records) {
            for (const record of records) {
              sizeBytes += record.storedSize;
              const { sample } = find(record) ?? {};
              if (sample === undefined) continue;
              sample.first ??= { offset: record.offset, timestamp: record.timestamp };
              sample.until = record.offset + 1;
              sample.count++;
              sample.sizeBytes += record.storedSize;
              if (sample.sizeBytes >= maxSampleBytes) finish(formatPartition(record));
            }
          },
          shouldFetch: (partition) => requests.has(formatPartition(partition)),
          onEnd(partition) {
            const request = find(partition);
            if (request === undefined) return;
            request.sample.until = request.until;
            finish(formatPartition(partition));
          },
          onError({ retriable }) {
            hasFailed ||= !retriable;
            if (hasFailed) void reading?.close();
          },
        },
      )
      .catch(() => undefined);
    const timer = setTimeout(() => void reading?.close(), timeoutMs);
    await reading?.done;
    clearTimeout(timer);
    // Different delays separate the readable partitions from the one that has failed.
    for (const { sample } of requests.values()) {
      const { failureCount = 0 } = sample;
      sample.retryAt = now + retryDelayMs * (2 ** failureCount - Math.random());
      sample.failureCount = failureCount + 1;
    }
    return sizeBytes;
  }
}

function getPriority({ isUrgent = false, isOwned = false }: Backlog): number {
  return 2 * Number(isUrgent) + Number(isOwned);
}

function toKey(backlog: Backlog): string {
  return `${formatPartition(backlog)} ${backlog.from}`;
}
