/**
 * Reads one partition like a consumer: fetches from the leader, and follows leader changes. It checks that
 * offsets have no gaps and that every record read is committed.
 */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import type { Decoded } from '../../../src/formats/protocol/schema.ts';
import { dataRecords, decodeText } from '../checkers/clusterInspector.ts';
import { check } from '../checkers/safetyViolation.ts';
import {
  type ClientHost,
  exponentialBackoffMs,
  randomInt,
  requestTimeoutMs,
  schedule,
} from './clientHost.ts';
import type { MetadataCache } from './metadataCache.ts';
import type { WireClient } from './wireClient.ts';

type FetchResponse = Decoded<typeof fetchApi.response>;
type PartitionResponse = FetchResponse['responses'][number]['partitions'][number];

export interface PartitionReaderOptions {
  readonly topic: string;
  readonly partition: number;
  readonly from: number;
  readonly client: WireClient;
  readonly metadata: MetadataCache;
  received?(value: string, offset: number): void;
}

const maxWaitMs = 200;
const earliestTimestamp = -2;
/** Small enough that a response holds only part of the available records. */
const maxBytes = 400;

/** Errors after which the reader refreshes the metadata and retries. */
const retriableErrors: ReadonlySet<number> = new Set([
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNKNOWN_TOPIC_ID,
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.FENCED_LEADER_EPOCH,
  errorCodes.UNKNOWN_LEADER_EPOCH,
]);

export class PartitionReader {
  readonly #host: ClientHost;
  readonly #options: PartitionReaderOptions;
  #nextOffset: number;
  #failures = 0;
  #closed = false;

  constructor(host: ClientHost, options: PartitionReaderOptions) {
    this.#host = host;
    this.#options = options;
    this.#nextOffset = options.from;
  }

  /** The next offset to read. */
  get position(): number {
    return this.#nextOffset;
  }

  start(): void {
    this.#fetch();
  }

  close(): void {
    this.#closed = true;
  }

  #fetch(): void {
    if (this.#closed) return;
    const { client, topic, partition, metadata } = this.#options;
    const leader = metadata.leader(topic, partition);
    if (leader === undefined) {
      this.#lookUpLeader();
      return;
    }
    const fetchPartition = {
      partition,
      currentLeaderEpoch: leader.epoch,
      fetchOffset: this.#nextOffset,
      logStartOffset: -1,
      partitionMaxBytes: maxBytes,
    };
    const body = {
      replicaState: {},
      maxWaitMs: randomInt(this.#host, maxWaitMs),
      minBytes: 1,
      maxBytes: 10_000,
      isolationLevel: randomInt(this.#host, 2),
      topics: [{ topic, topicId: metadata.topicId(topic), partitions: [fetchPartition] }],
      forgottenTopicsData: [],
    };
    client.request(leader.nodeId, fetchApi, body, requestTimeoutMs, (response) => {
      if (this.#closed) return;
      const result = response?.responses[0]?.partitions[0];
      if (result?.errorCode === errorCodes.NONE) this.#handleRecords(result);
      else if (result?.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) this.#resetToLogStart(leader);
      else this.#handleError(result?.errorCode);
    });
  }

  #handleRecords(result: PartitionResponse): void {
    const { topic, partition, received } = this.#options;
    this.#failures = 0;
    const from = this.#nextOffset;
    const values: string[] = [];
    for (const record of dataRecords(result.records === null ? [] : [result.records])) {
      if (record.offset < from) continue;
      check(
        record.offset === this.#nextOffset,
        `${topic}-${partition}: ${record.offset} is read after ${this.#nextOffset}`,
      );
      check(
        record.offset < result.highWatermark,
        `${topic}-${partition}: ${record.offset} is read, the high watermark is ${result.highWatermark}`,
      );
      this.#nextOffset += 1;
      values.push(decodeText(record.value));
    }
    if (values.length > 0) {
      this.#host.records.onRead(topic, partition, from, values);
      values.forEach((value, index) => {
        received?.(value, from + index);
      });
      this.#host.note(`${this.#options.client.name} reads ${topic}-${partition}@${from}`);
    }
    this.#fetch();
  }

  /**
   * Continues at the log start offset, because the next records may have been deleted
   * (`auto.offset.reset=earliest`).
   */
  #resetToLogStart({ nodeId, epoch }: { readonly nodeId: number; readonly epoch: number }): void {
    const { client, topic, partition } = this.#options;
    const partitions = [
      { partitionIndex: partition, currentLeaderEpoch: epoch, timestamp: earliestTimestamp },
    ];
    const body = { replicaId: -1, topics: [{ name: topic, partitions }] };
    client.request(nodeId, listOffsetsApi, body, requestTimeoutMs, (response) => {
      if (this.#closed) return;
      const { errorCode, offset = -1 } = response?.topics[0]?.partitions[0] ?? {};
      if (errorCode === errorCodes.NONE && offset > this.#nextOffset) {
        this.#host.note(`${client.name} finds ${topic}-${partition} to begin at ${offset}`);
        this.#host.records.onSkipped(topic, partition, this.#nextOffset, offset);
        this.#nextOffset = offset;
      }
      this.#lookUpLeader();
    });
  }

  #handleError(error: number | undefined): void {
    const { topic, partition } = this.#options;
    check(
      error === undefined || retriableErrors.has(error),
      `${topic}-${partition} cannot be read: ${errorByCode(error ?? 0).name}`,
    );
    this.#lookUpLeader();
  }

  #lookUpLeader(): void {
    schedule(this.#host, exponentialBackoffMs(this.#failures++), () => {
      if (!this.#closed) this.#options.metadata.refresh(() => this.#fetch());
    });
  }
}
