/**
 * Provides messages of a remote cluster to the diagnosis rules, which read synchronously. A rule's first call
 * only records its request. The requests are then fetched together, and the rules run again.
 */
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import {
  type ClusterState,
  formatPartition,
  type SampledMessage,
} from '../../cluster/diagnosis/clusterState.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { ClusterService } from '../clusterService.ts';
import type { BoundedRange } from '../consume/readRanges.ts';

interface SampleRequest extends BoundedRange {
  readonly key: string;
  readonly maxCount: number;
}

interface Sample {
  readonly messages: readonly SampledMessage[];
  /** The last stable offset at the time of the request. */
  readonly until: number;
  readonly at: number;
}

interface Sampling {
  readonly readMessages: ClusterState['readMessages'];
  /** Returns true if it has fetched messages that a rule requested. */
  fetchRequested(): Promise<boolean>;
}

/** The limits of one fetch. A broker exceeds the size only to return a single larger batch. */
const maxPartitions = 16;
const maxPartitionBytes = 64 * 1024;
/** The limits for views, which can stay open all day. */
const maxBackgroundPartitions = 6;
const maxBackgroundBytesPerMs = 5;
const timeoutMs = 5_000;
/** A rule can need several samples together, and requests each one only when it has the previous one. */
const maxSamples = 8 * maxPartitions;
const sampleLifetimeMs = 60_000;
/** A partition that cannot be read, usually for lack of permission, must not use up the limits every time. */
const retryDelayMs = 60_000;
const backgroundRetryDelayMs = 10 * 60_000;
const maxFailedPartitions = 2_000;

export class SampleFetcher {
  readonly #service: Pick<ClusterService, 'read'>;
  readonly #samples = new BoundedMap<string, Sample>(maxSamples);
  readonly #retryTimes = new BoundedMap<string, number>(maxFailedPartitions);
  /** The time at which the fetched bytes are within the rate for views again. */
  #resumeAt = 0;

  constructor(service: Pick<ClusterService, 'read'>) {
    this.#service = service;
  }

  /** Starts the sampling for one state of the cluster. */
  begin(
    { topics, getRange, now }: Pick<ClusterState, 'topics' | 'getRange' | 'now'>,
    { isBackground = false } = {},
  ): Sampling {
    const maxRequests = isBackground ? maxBackgroundPartitions : maxPartitions;
    const isPaused = isBackground && now < this.#resumeAt;
    // A pause must not expire the samples of a rule that waits for further ones.
    const lifetimeMs = isBackground ? 5 * sampleLifetimeMs : sampleLifetimeMs;
    for (const [key, { at }] of this.#samples) if (now - at > lifetimeMs) this.#samples.delete(key);
    const topicIds = new Map(topics.map(({ name, id }) => [name, id]));
    /** One request per partition, because a read has one position in each. */
    const requests = new Map<string, SampleRequest>();
    return {
      readMessages: ({ topic, partition }, from, maxCount) => {
        const range = getRange({ topic, partition });
        if (range === undefined) return undefined;
        const [offset, until] = [Math.max(from, range.start), range.lastStable];
        if (offset >= until) return [];
        const name = formatPartition({ topic, partition });
        const key = `${topicIds.get(topic)} ${name} ${offset} ${maxCount}`;
        const sample = this.#samples.get(key);
        if (sample?.until === until || sample?.messages.length === maxCount) return sample.messages;
        const canRequest =
          !isPaused && requests.size < maxRequests && now >= (this.#retryTimes.get(name) ?? 0);
        if (canRequest && !requests.has(name))
          requests.set(name, { key, topic, partition, offset, until, maxCount });
        return undefined;
      },
      fetchRequested: async () => {
        if (requests.size === 0) return false;
        this.#resumeAt = now;
        const fetched = await this.#fetch(requests);
        for (const [name, { key, until }] of requests) {
          // A partition that has only timed out is requested again by the next read.
          if (!fetched.has(name)) continue;
          const messages = fetched.get(name);
          if (messages === undefined)
            this.#retryTimes.set(name, now + (isBackground ? backgroundRetryDelayMs : retryDelayMs));
          else this.#samples.set(key, { messages, until, at: now });
        }
        return fetched.size > 0;
      },
    };
  }

  /** Returns the samples by partition. One that failed is undefined, and one that timed out is omitted. */
  async #fetch(
    requests: ReadonlyMap<string, SampleRequest>,
  ): Promise<ReadonlyMap<string, readonly SampledMessage[] | undefined>> {
    const partial = new Map(
      [...requests.keys()].map((name) => [name, { messages: [] as StoredRecord[], sizeBytes: 0 }]),
    );
    const complete = new Map<string, readonly SampledMessage[] | undefined>();
    const errorNames = new Set<string>();
    const finish = (name: string): void => {
      const sample = partial.get(name);
      if (sample !== undefined)
        complete.set(name, isReliable(sample.messages, errorNames) ? sample.messages : undefined);
      partial.delete(name);
      if (partial.size === 0) void reading.close();
    };
    const add = (record: StoredRecord): void => {
      this.#resumeAt += record.storedSize / maxBackgroundBytesPerMs;
      const name = formatPartition(record);
      const sample = partial.get(name);
      if (sample === undefined) return;
      sample.sizeBytes += record.storedSize;
      const isFull = sample.messages.push(record) >= (requests.get(name)?.maxCount ?? 0);
      if (isFull || sample.sizeBytes >= maxPartitionBytes) finish(name);
    };
    const reading = await this.#service.read(
      {
        ranges: [...requests.values()],
        isolation: 'read_committed',
        maxPartitionBytes,
        maxBytes: maxPartitions * maxPartitionBytes,
      },
      {
        onRecords: (records) => records.forEach(add),
        shouldFetch: (partition) => partial.has(formatPartition(partition)),
        onEnd: (partition) => finish(formatPartition(partition)),
        onError: ({ retriable, name }) => {
          if (!retriable) errorNames.add(name);
        },
      },
    );
    const timer = setTimeout(() => void reading.close(), timeoutMs);
    await reading.done;
    clearTimeout(timer);
    return complete;
  }
}

/**
 * An error does not name its partition. A missing permission ends a partition without messages. After any
 * other error, messages may have been skipped.
 */
function isReliable(messages: readonly StoredRecord[], errorNames: ReadonlySet<string>): boolean {
  return [...errorNames].every((name) => name === 'TOPIC_AUTHORIZATION_FAILED' && messages.length > 0);
}
