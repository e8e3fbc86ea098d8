/**
 * Writes and reads a large topic with raw requests, as an idempotent producer with acks=all. It remembers the
 * acknowledged offsets across restarts, and throws if a message is missing, duplicated or out of order.
 */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { createTopicsApi } from '../../src/formats/protocol/messages/createTopics.ts';
import { fetchApi } from '../../src/formats/protocol/messages/fetch.ts';
import { initProducerIdApi } from '../../src/formats/protocol/messages/initProducerId.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { batchPositions, batchView } from '../../src/formats/protocol/recordBatch.ts';
import { eventually } from '../conformance/support.ts';
import { findLeaderRoutes, type LeaderRoute, listEndOffsets } from './leaderRoutes.ts';
import { messageBytes, NumberedBatches } from './numberedBatches.ts';
import { connectRaw, type RawConnection, requestOnce } from './rawConnection.ts';
import { mebibyte } from './resultTable.ts';

const name = 'numbered';
const timeoutMs = 120_000;
/** These four limits correspond to the defaults of the Java client. */
const minBatchMessages = 16;
const maxRequestMessages = 1_000;
const maxFetchBytes = 50 * mebibyte;
const partitionMaxBytes = mebibyte;

export class ConnectionClosedError extends Error {}

export class NumberedTopic {
  readonly name = name;
  readonly #producerId: number;
  readonly #batches: NumberedBatches;
  /** The end offset of each partition's acknowledged messages. */
  readonly #endOffsets: number[];
  #routes: readonly LeaderRoute[] = [];

  private constructor(partitions: number, producerId: number) {
    this.#producerId = producerId;
    this.#endOffsets = Array.from({ length: partitions }, () => 0);
    this.#batches = new NumberedBatches(
      Math.max(minBatchMessages, Math.floor(maxRequestMessages / partitions)),
    );
  }

  /** Creates the topic with a replica on each of the `servers`. */
  static async create(servers: string, numPartitions: number): Promise<NumberedTopic> {
    const addresses = servers.split(',');
    const [address = ''] = addresses;
    const topics = [{ name, numPartitions, replicationFactor: addresses.length }];
    assert.equal((await requestOnce(address, createTopicsApi, 7, { topics }))?.topics[0]?.errorCode, 0);
    const producerId = await eventually('a producer ID', () => requestProducerId(address), timeoutMs);
    const topic = new NumberedTopic(numPartitions, producerId);
    await topic.connect(servers);
    return topic;
  }

  /** The size of the acknowledged keys and values. */
  get sizeBytes(): number {
    return this.#endOffsets.reduce((sum, offset) => sum + offset, 0) * messageBytes;
  }

  /** Waits until every partition has a leader with all acknowledged messages. */
  async connect(servers: string): Promise<void> {
    const findRoutes = async (): Promise<readonly LeaderRoute[]> => {
      const routes = await findLeaderRoutes(servers.split(',')[0] ?? '', name);
      for (const route of routes) {
        for (const [partition, offset] of await listEndOffsets(route, name))
          assert.ok(offset >= this.#endOffset(partition), `partition ${partition} has lost messages`);
      }
      return routes;
    };
    this.#routes = await eventually(`the leaders of ${name}`, findRoutes, timeoutMs);
  }

  /**
   * Writes to the partitions in turn, until each has its share of `sizeBytes`.
   * @throws ConnectionClosedError if the cluster ends. The next call retries the unacknowledged batches.
   */
  async fillTo(sizeBytes: number, onAcknowledged?: () => void): Promise<void> {
    const targetOffset = sizeBytes / messageBytes / this.#endOffsets.length;
    const isUnfinished = (partition: number): boolean => this.#endOffset(partition) < targetOffset;
    const batchesPerRequest = Math.floor(maxRequestMessages / this.#batches.messagesPerBatch);
    await this.#forEachRoute(async (connection, partitions) => {
      const queue = partitions.filter(isUnfinished);
      while (queue.length > 0) {
        const next = queue.splice(0, batchesPerRequest);
        await this.#produce(connection, next);
        onAcknowledged?.();
        queue.push(...next.filter(isUnfinished));
      }
    });
  }

  /** Makes `fillTo` repeat the last batch of each partition, as if its acknowledgement had been lost. */
  forgetLastAcknowledgements(): void {
    for (const [partition, offset] of this.#endOffsets.entries())
      this.#endOffsets[partition] = Math.max(0, offset - this.#batches.messagesPerBatch);
  }

  /** Reads and verifies every batch. */
  async readAll(): Promise<void> {
    await this.#forEachRoute(async (connection, partitions) => {
      const positions = new Map(partitions.map((partition) => [partition, 0]));
      while (positions.size > 0) await this.#fetch(connection, positions);
    });
  }

  async #produce(connection: RawConnection, partitions: readonly number[]): Promise<void> {
    const partitionData = partitions.map((index) => ({
      index,
      records: this.#batches.build(this.#producerId, index, this.#endOffset(index)),
    }));
    const topicData = [{ name, topicId: zeroUuid, partitionData }];
    const response = await connection.request(produceApi, 9, { acks: -1, timeoutMs, topicData });
    if (response === undefined) throw new ConnectionClosedError('Produce received no response');
    const results = response.responses[0]?.partitionResponses ?? [];
    assert.equal(results.length, partitions.length);
    for (const { index, errorCode, baseOffset } of results) {
      assert.equal(errorCode, 0);
      assert.equal(baseOffset, this.#endOffset(index));
      this.#endOffsets[index] = baseOffset + this.#batches.messagesPerBatch;
    }
  }

  /** Advances the positions, and removes those at the end. A partition that was read goes last (KIP-74). */
  async #fetch(connection: RawConnection, positions: Map<number, number>): Promise<void> {
    const partitions = [...positions].map(([partition, fetchOffset]) => ({
      partition,
      fetchOffset,
      partitionMaxBytes,
    }));
    const response = await connection.request(fetchApi, 12, {
      maxWaitMs: 500,
      minBytes: 1,
      maxBytes: maxFetchBytes,
      topics: [{ topic: name, topicId: zeroUuid, partitions }],
      forgottenTopicsData: [],
    });
    const results = response?.responses[0]?.partitions ?? [];
    for (const { partitionIndex, errorCode, highWatermark, records } of results) {
      assert.equal(errorCode, 0);
      assert.equal(highWatermark, this.#endOffset(partitionIndex));
      if (!records?.length) continue;
      let offset = positions.get(partitionIndex) ?? 0;
      for (const position of batchPositions(records)) {
        this.#batches.verify(batchView(records, position), partitionIndex, offset);
        offset += this.#batches.messagesPerBatch;
      }
      positions.delete(partitionIndex);
      if (offset < highWatermark) positions.set(partitionIndex, offset);
    }
    assert.ok(
      results.some(({ records }) => records?.length),
      'Fetch returned no messages',
    );
  }

  /** Waits for all connections even if one fails, so that no acknowledgement arrives afterwards. */
  async #forEachRoute(
    run: (connection: RawConnection, partitions: readonly number[]) => Promise<void>,
  ): Promise<void> {
    const runs = this.#routes.map(({ address, partitions }) => {
      const connection = connectRaw(address);
      return run(connection, partitions).finally(() => connection.close());
    });
    await Promise.allSettled(runs);
    await Promise.all(runs);
  }

  #endOffset(partition: number): number {
    return this.#endOffsets[partition] ?? 0;
  }
}

async function requestProducerId(address: string): Promise<number> {
  const request = { transactionalId: null, transactionTimeoutMs: timeoutMs };
  const response = await requestOnce(address, initProducerIdApi, 2, request);
  assert.equal(response?.errorCode, 0);
  return response.producerId;
}
