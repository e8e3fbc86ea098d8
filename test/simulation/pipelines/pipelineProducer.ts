/** An idempotent producer with a buffer, as in Java. It repeats every request except a rejected one. */
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { endTxnApi } from '../../../src/formats/protocol/messages/endTxn.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import { zeroUuid } from '../../../src/formats/protocol/schema.ts';
import { createBatch } from '../../unit/cluster/broker/testCluster.ts';
import { PipelineClient, type PipelineCluster, type Program, partitionCount } from './pipelineCluster.ts';

export const messageBytes = 8 * 1024;
const maxBatchCount = 4;
const value = 'x'.repeat(messageBytes);

export class PipelineProducer {
  readonly topic: string;
  /** The number of messages that wait for their response. */
  bufferedCount = 0;
  acknowledgedCount = 0;
  readonly rejections: string[] = [];
  /** The longest time for one request, without the retries after a broker's failure. */
  maxLatencyMs = 0;
  identity = { producerId: -1, producerEpoch: -1 };
  readonly transactionalId: string | null;
  readonly #cluster: PipelineCluster;
  readonly #client: PipelineClient;
  #sequences: number[] = [];

  constructor(cluster: PipelineCluster, topic: string, isTransactional = false) {
    this.#cluster = cluster;
    this.topic = topic;
    this.transactionalId = isTransactional ? `${topic}-writer` : null;
    this.#client = new PipelineClient(cluster, `${topic}-writer`);
    cluster.start(this.#sendBuffered());
  }

  /** Adds messages, and waits while the buffer is full. */
  *send(count: number, maxBufferedBytes: number): Program {
    for (let sent = 0; sent < count; sent++) {
      while ((this.bufferedCount + 1) * messageBytes > maxBufferedBytes) yield;
      this.bufferedCount += 1;
    }
  }

  *flush(): Program {
    while (this.bufferedCount > 0) yield;
  }

  *commitTransaction(): Program {
    const body = { transactionalId: this.transactionalId ?? '', ...this.identity, committed: true };
    const { producerId, producerEpoch } = yield* this.#client.requestCoordinator(
      this.#coordinator,
      endTxnApi,
      body,
      5,
      isSuccess,
    );
    this.identity = { producerId, producerEpoch };
    this.#sequences = [];
  }

  get #coordinator(): { key: string; keyType: 1 } {
    return { key: `${this.topic}-writer`, keyType: 1 };
  }

  *#sendBuffered(): Program {
    const body = { transactionalId: this.transactionalId, transactionTimeoutMs: 900_000 };
    const { producerId, producerEpoch } = yield* this.#client.requestCoordinator(
      this.#coordinator,
      initProducerIdApi,
      body,
      4,
      isSuccess,
    );
    this.identity = { producerId, producerEpoch };
    for (let partition = 0; ; partition = (partition + 1) % partitionCount) {
      while (this.bufferedCount === 0) yield;
      const count = Math.min(this.bufferedCount, maxBatchCount);
      while (!(yield* this.#sendBatch(partition, count))) yield* this.#cluster.sleep(100);
      this.bufferedCount -= count;
    }
  }

  /** Returns false if the batch must be sent again. */
  *#sendBatch(index: number, count: number): Program<boolean> {
    const { transactionalId, topic } = this;
    const startMs = this.#cluster.now;
    const baseSequence = this.#sequences[index] ?? 0;
    const header = { ...this.identity, baseSequence, transactional: transactionalId !== null };
    const records = createBatch(Array(count).fill(value), startMs, header, 'key');
    const topicData = [{ name: topic, topicId: zeroUuid, partitionData: [{ index, records }] }];
    const body = { transactionalId, acks: -1, timeoutMs: 30_000, topicData };
    const response = yield* this.#client.request(
      this.#cluster.findLeader(topic, index)?.leader,
      produceApi,
      body,
      12,
    );
    const { errorCode, errorMessage } = response?.responses[0]?.partitionResponses[0] ?? {};
    this.maxLatencyMs = Math.max(this.maxLatencyMs, this.#cluster.now - startMs);
    if (errorCode === errorCodes.POLICY_VIOLATION) {
      this.rejections.push(errorMessage ?? '');
      yield* this.#cluster.sleep(1_000);
      return true;
    }
    if (errorCode !== errorCodes.NONE) return false;
    this.#sequences[index] = baseSequence + count;
    this.acknowledgedCount += count;
    return true;
  }
}

export function isSuccess({ errorCode }: { readonly errorCode: number }): boolean {
  return errorCode === errorCodes.NONE;
}
