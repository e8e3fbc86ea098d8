/**
 * A non-idempotent producer with acks=1. Its records can be lost, which makes replica logs diverge. The only
 * guarantee is that a record never changes once a consumer has read it.
 */
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { encodeBatch } from '../../../src/formats/protocol/records.ts';
import { type ClientHost, randomInt, requestTimeoutMs, schedule } from './clientHost.ts';
import { MetadataCache } from './metadataCache.ts';
import { WireClient } from './wireClient.ts';

export interface NoiseProducerOptions {
  readonly topic: string;
  readonly partitions: number;
  readonly intervalMs: number;
}

export class NoiseProducer {
  readonly #host: ClientHost;
  readonly #options: NoiseProducerOptions;
  readonly #client: WireClient;
  readonly #metadata: MetadataCache;
  #isRunning = true;
  #count = 0;

  constructor(host: ClientHost, options: NoiseProducerOptions) {
    this.#host = host;
    this.#options = options;
    this.#client = new WireClient(host.network, 'noise');
    this.#metadata = new MetadataCache(host, this.#client, [options.topic]);
  }

  start(): void {
    schedule(this.#host, 1 + randomInt(this.#host, this.#options.intervalMs), () => {
      if (!this.#isRunning) return;
      this.#send();
      this.start();
    });
  }

  finish(): void {
    this.#isRunning = false;
  }

  close(): void {
    this.#client.close();
  }

  #send(): void {
    const { topic, partitions } = this.#options;
    const index = randomInt(this.#host, partitions);
    const leader = this.#metadata.leader(topic, index);
    if (leader === undefined || randomInt(this.#host, 20) === 0) {
      this.#metadata.refresh(() => {});
      return;
    }
    const values = Array.from({ length: 1 + randomInt(this.#host, 4) }, () => `noise ${this.#count++}`);
    const timestamp = this.#host.timers.now;
    const records = encodeBatch({
      records: values.map((value) => ({ key: null, value: Buffer.from(value), timestamp })),
    });
    const topicData = [
      { name: topic, topicId: this.#metadata.topicId(topic), partitionData: [{ index, records }] },
    ];
    const body = { acks: 1, timeoutMs: 1_000, topicData };
    this.#client.request(leader.nodeId, produceApi, body, requestTimeoutMs, () => {});
  }
}
