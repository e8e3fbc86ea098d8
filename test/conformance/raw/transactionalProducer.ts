/** A transactional producer that sends raw requests to its coordinator. */
import assert from 'node:assert/strict';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { addOffsetsToTxnApi } from '../../../src/formats/protocol/messages/addOffsetsToTxn.ts';
import { describeTransactionsApi } from '../../../src/formats/protocol/messages/describeTransactions.ts';
import { endTxnApi } from '../../../src/formats/protocol/messages/endTxn.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { type CleanUp, eventually, unique } from '../support.ts';
import type { RawConnection } from './connection.ts';
import { connectCoordinator } from './topics.ts';

const retriableCodes: readonly number[] = [
  errorCodes.CONCURRENT_TRANSACTIONS,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.NOT_COORDINATOR,
];

export class TransactionalProducer {
  readonly coordinator: RawConnection;
  readonly #timeoutMs: number;
  /** It follows the ID and epoch in successful responses, as in a real producer. */
  identity: { readonly transactionalId: string; readonly producerId: number; readonly producerEpoch: number };

  private constructor(coordinator: RawConnection, transactionalId: string, timeoutMs: number) {
    this.coordinator = coordinator;
    this.#timeoutMs = timeoutMs;
    this.identity = { transactionalId, producerId: -1, producerEpoch: -1 };
  }

  static async start(
    clean: CleanUp,
    { transactionalId = unique('conformance.transaction'), timeoutMs = 60_000 } = {},
  ): Promise<TransactionalProducer> {
    const coordinator = await connectCoordinator(clean, transactionalId, 'transaction');
    const producer = new TransactionalProducer(coordinator, transactionalId, timeoutMs);
    assert.equal(await producer.init(), errorCodes.NONE);
    return producer;
  }

  /** Requests a new epoch. After the first call, this is the recovery of KIP-360. */
  init(): Promise<number> {
    const request = { ...this.identity, transactionTimeoutMs: this.#timeoutMs };
    return this.#retry(() => this.coordinator.request(initProducerIdApi, 4, request));
  }

  /** Adds the group's offsets to the transaction, which starts it. */
  addOffsets(groupId: string): Promise<number> {
    return this.#retry(() => this.coordinator.request(addOffsetsToTxnApi, 3, { ...this.identity, groupId }));
  }

  end(outcome: 'commit' | 'abort', version = 5): Promise<number> {
    const request = { ...this.identity, committed: outcome === 'commit' };
    return this.#retry(() => this.coordinator.request(endTxnApi, version, request));
  }

  /** Kafka checks the timeouts every 10 seconds. */
  async waitForState(state: string): Promise<void> {
    const request = { transactionalIds: [this.identity.transactionalId] };
    const hasState = async (): Promise<boolean> => {
      const { transactionStates } = await this.coordinator.request(describeTransactionsApi, 0, request);
      return transactionStates[0]?.transactionState === state;
    };
    await eventually(`the state ${state}`, hasState, 60_000);
  }

  async #retry(
    send: () => Promise<{ errorCode: number; producerId?: number; producerEpoch?: number }>,
  ): Promise<number> {
    const response = await eventually('a final response', async () => {
      const attempt = await send();
      return retriableCodes.includes(attempt.errorCode) ? undefined : attempt;
    });
    const { errorCode, producerId = -1, producerEpoch = -1 } = response;
    if (errorCode === errorCodes.NONE && producerId >= 0)
      this.identity = { ...this.identity, producerId, producerEpoch };
    return errorCode;
  }
}
