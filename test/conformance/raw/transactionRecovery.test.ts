/** How a producer continues after the coordinator has aborted its transaction. */
// @slow
import assert from 'node:assert/strict';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { listTransactionsApi } from '../../../src/formats/protocol/messages/listTransactions.ts';
import { cleanUp, unique } from '../support.ts';
import { connectCoordinator } from './topics.ts';
import { TransactionalProducer } from './transactionalProducer.ts';

const { NONE, INVALID_TXN_STATE, PRODUCER_FENCED } = errorCodes;

describe('a transaction that the coordinator aborts', () => {
  const clean = cleanUp();
  const groupId = unique('conformance.group');

  async function beginTransaction(timeoutMs = 60_000): Promise<TransactionalProducer> {
    await connectCoordinator(clean, groupId);
    const producer = await TransactionalProducer.start(clean, { timeoutMs });
    assert.equal(await producer.addOffsets(groupId), NONE);
    return producer;
  }

  async function timeOutTransaction(): Promise<TransactionalProducer> {
    // Kafka also uses this timeout for the writes to its transaction log, so it cannot be very short.
    const producer = await beginTransaction(2_000);
    await producer.waitForState('CompleteAbort');
    return producer;
  }

  it('cannot commit after its timeout, but the producer continues after its own abort', async () => {
    const producer = await timeOutTransaction();
    const { producerEpoch } = producer.identity;
    assert.equal(await producer.addOffsets(groupId), PRODUCER_FENCED);
    assert.equal(await producer.end('commit'), INVALID_TXN_STATE);
    assert.equal(await producer.end('abort'), NONE);
    assert.equal(producer.identity.producerEpoch, producerEpoch + 1);
    assert.equal(await producer.addOffsets(groupId), NONE);
  });

  it('lets a producer without KIP-890 continue with InitProducerId after the timeout', async () => {
    const producer = await timeOutTransaction();
    const { producerEpoch } = producer.identity;
    assert.equal(await producer.end('abort', 4), PRODUCER_FENCED);
    assert.equal(await producer.init(), NONE);
    assert.equal(producer.identity.producerEpoch, producerEpoch + 1);
    assert.equal(await producer.addOffsets(groupId), NONE);
  });

  it('lets a producer request a new epoch inside its transaction', async () => {
    const producer = await beginTransaction();
    assert.equal(await producer.init(), NONE);
    assert.equal(await producer.addOffsets(groupId), NONE);
    assert.equal(await producer.end('commit'), NONE);
  });

  it('fences the producer permanently if another one takes over its ID', async () => {
    const producer = await beginTransaction();
    const { transactionalId } = producer.identity;
    const successor = await TransactionalProducer.start(clean, { transactionalId });
    assert.equal(await producer.end('abort'), PRODUCER_FENCED);
    assert.equal(await producer.init(), PRODUCER_FENCED);
    assert.equal(await successor.addOffsets(groupId), NONE);
    assert.equal(await successor.end('commit'), NONE);
  });
});

describe('ListTransactions with a minimum duration', () => {
  const clean = cleanUp();

  it('includes a producer that has never started a transaction', async () => {
    const { coordinator, identity } = await TransactionalProducer.start(clean);
    const request = { stateFilters: [], producerIdFilters: [identity.producerId], durationFilter: 600_000 };
    const { transactionStates } = await coordinator.request(listTransactionsApi, 1, request);
    assert.equal(transactionStates[0]?.transactionState, 'Empty');
  });
});
