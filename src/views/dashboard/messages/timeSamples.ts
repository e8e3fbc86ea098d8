/**
 * Estimates timestamps in an offset range by reading a few messages and interpolating between their
 * timestamps, which are cached. This is needed after a record with a timestamp far in the future, because
 * Kafka's lookup by time cannot find the records that follow it.
 */
import { mapConcurrently } from '../../../base/async/mapConcurrently.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { MessageReadClient } from './partitionBounds.ts';

export interface TimedCount {
  readonly timestamp: number;
  readonly count: number;
}

interface Sample {
  readonly offset: number;
  readonly timestamp: number;
}

/** The approximate number of messages to read from a range. */
const targetSampleCount = 32;
const maxConcurrentReads = 6;
/** The maximum number of timestamps that are interpolated between two sampled messages. */
const maxInterpolationPoints = 16;
const maxCacheSize = 5_000;

export class TimeSamples {
  readonly #service: MessageReadClient;
  /** Timestamps by topic, partition and offset. They never change. */
  readonly #cache = new Map<string, number | undefined>();

  constructor(service: MessageReadClient) {
    this.#service = service;
  }

  /**
   * Estimates the timestamps of the messages from `from` (inclusive) to `end` (exclusive). Returns nothing if
   * no sample is plausible.
   */
  async estimateRange(
    topic: string,
    partition: number,
    from: number,
    end: number,
    isPlausible: (timestamp: number) => boolean,
  ): Promise<readonly TimedCount[]> {
    // Sample at multiples of a power of two, so that cached samples are reused as the partition grows.
    const step = 2 ** Math.ceil(Math.log2(Math.max(1, (end - from) / targetSampleCount)));
    const offsets = [from];
    for (let next = (Math.floor(from / step) + 1) * step; next < end - 1; next += step) offsets.push(next);
    if (end - 1 > from) offsets.push(end - 1);
    const samples: Sample[] = [];
    await mapConcurrently(offsets, maxConcurrentReads, async (offset) => {
      const timestamp = await this.getTimestamp(topic, partition, offset, end);
      if (timestamp !== undefined && isPlausible(timestamp)) samples.push({ offset, timestamp });
    });
    return interpolate(
      samples.sort((a, b) => a.offset - b.offset),
      from,
      end,
    );
  }

  /** Returns the timestamp of the first message at or after an offset. */
  async getTimestamp(
    topic: string,
    partition: number,
    offset: number,
    end: number,
  ): Promise<number | undefined> {
    const key = `${topic}/${partition}/${offset}`;
    if (!this.#cache.has(key)) {
      if (this.#cache.size >= maxCacheSize) this.#cache.clear();
      this.#cache.set(key, await this.#read(topic, partition, offset, end));
    }
    return this.#cache.get(key);
  }

  async #read(topic: string, partition: number, offset: number, end: number): Promise<number | undefined> {
    let first: StoredRecord | undefined;
    let close = (): void => undefined;
    const activeRead = await this.#service.read(
      // Kafka returns one batch even if it exceeds the size limits.
      { ranges: [{ topic, partition, offset, until: end }], maxBytes: 1, maxPartitionBytes: 1 },
      {
        onRecords: (records) => {
          first ??= records[0];
          close();
        },
        onError: () => close(),
      },
    );
    close = () => void activeRead.close();
    if (first !== undefined) close();
    await activeRead.done;
    return first?.timestamp;
  }
}

function interpolate(samples: readonly Sample[], from: number, end: number): readonly TimedCount[] {
  return samples.flatMap((sample, index) => {
    const start = index === 0 ? from : sample.offset;
    const next = samples[index + 1] ?? { offset: end, timestamp: sample.timestamp };
    const count = next.offset - start;
    const parts = Math.min(count, maxInterpolationPoints);
    return Array.from({ length: parts }, (_, part) => ({
      timestamp: sample.timestamp + ((next.timestamp - sample.timestamp) * part) / parts,
      count: Math.floor(((part + 1) * count) / parts) - Math.floor((part * count) / parts),
    }));
  });
}
