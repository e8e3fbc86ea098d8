/** Deletes a topic's records at random intervals, up to an offset that a client has already observed. */
import { errorByCode, errorCodes } from '../../../src/formats/protocol/errors.ts';
import { deleteRecordsApi } from '../../../src/formats/protocol/messages/deleteRecords.ts';
import { check } from '../checkers/safetyViolation.ts';
import { type ClientHost, randomInt, requestTimeoutMs, schedule } from './clientHost.ts';
import { MetadataCache } from './metadataCache.ts';
import { WireClient } from './wireClient.ts';

export interface RecordsDeleterOptions {
  readonly topic: string;
  readonly partitions: number;
  readonly intervalMs: number;
}

/** Errors that can occur during faults. The deletion may or may not have happened. */
const expectedErrors: ReadonlySet<number> = new Set([
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.REQUEST_TIMED_OUT,
  // A new leader's high watermark can still be below the offset.
  errorCodes.OFFSET_OUT_OF_RANGE,
]);

export class RecordsDeleter {
  readonly #host: ClientHost;
  readonly #options: RecordsDeleterOptions;
  readonly #client: WireClient;
  readonly #metadata: MetadataCache;
  #isRunning = true;

  constructor(host: ClientHost, options: RecordsDeleterOptions) {
    this.#host = host;
    this.#options = options;
    this.#client = new WireClient(host.network, 'deleter');
    this.#metadata = new MetadataCache(host, this.#client, [options.topic]);
  }

  start(): void {
    schedule(this.#host, 1 + randomInt(this.#host, this.#options.intervalMs), () => {
      if (!this.#isRunning) return;
      this.#metadata.refresh(() => {
        if (this.#isRunning) this.#delete();
      });
      this.start();
    });
  }

  finish(): void {
    this.#isRunning = false;
  }

  close(): void {
    this.#client.close();
  }

  #delete(): void {
    const { topic, partitions } = this.#options;
    const { records } = this.#host;
    const partition = randomInt(this.#host, partitions);
    const offset = randomInt(this.#host, records.observedEndOffset(topic, partition) + 1);
    const leader = this.#metadata.leader(topic, partition);
    if (leader === undefined) return;
    records.removals.onDeleteRequested(topic, partition, offset);
    const body = {
      topics: [{ name: topic, partitions: [{ partitionIndex: partition, offset }] }],
      timeoutMs: 1_000,
    };
    this.#client.request(leader.nodeId, deleteRecordsApi, body, requestTimeoutMs, (response) => {
      const { errorCode, lowWatermark = -1 } = response?.topics[0]?.partitions[0] ?? {};
      const name = errorCode === undefined ? 'no response' : errorByCode(errorCode).name;
      this.#host.note(`delete ${topic}-${partition} before ${offset}: ${name}`);
      if (errorCode === errorCodes.NONE)
        records.removals.onDeleteAcknowledged(topic, partition, offset, lowWatermark);
      else if (errorCode !== undefined) {
        check(expectedErrors.has(errorCode), `${topic} cannot be deleted from: ${name}`);
      }
    });
  }
}
