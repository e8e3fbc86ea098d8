/** Listing and aborting open transactions with Eddy's client. */
import assert from 'node:assert/strict';
import { addPartitionsToTxnApi } from '../../../src/formats/protocol/messages/addPartitionsToTxn.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { isKafkaAtLeast } from '../cluster.ts';
import { connectCoordinator } from '../raw/topics.ts';
import { type CleanUp, cleanUp, eventually, unique } from '../support.ts';
import { createTestTopic, openClient } from './clients.ts';

/** Starts a transaction on one partition and leaves it open. */
async function beginTransaction(clean: CleanUp, topic: string) {
  const transactionalId = unique('eddy.transaction');
  const coordinator = await connectCoordinator(clean, transactionalId, 'transaction');
  const producer = await eventually('a producer', async () => {
    const request = { transactionalId, transactionTimeoutMs: 60_000 };
    const response = await coordinator.request(initProducerIdApi, 4, request);
    return response.errorCode === 0 ? response : undefined;
  });
  const add = async (): Promise<number | undefined> => {
    const response = await coordinator.request(addPartitionsToTxnApi, 3, {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: producer.producerId,
      v3AndBelowProducerEpoch: producer.producerEpoch,
      v3AndBelowTopics: [{ name: topic, partitions: [1] }],
    });
    return response.resultsByTopicV3AndBelow?.[0]?.resultsByPartition[0]?.partitionErrorCode;
  };
  assert.equal(await add(), 0);
  return { transactionalId, add };
}

describe("transaction administration with Eddy's client", () => {
  const clean = cleanUp();

  before(function () {
    if (!isKafkaAtLeast(3)) this.skip();
  });

  it('lists open transactions that have reached the minimum age', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    const { transactionalId } = await beginTransaction(clean, topic);
    const find = async (minAgeMs: number) =>
      (await client.admin.describeOpenTransactions(minAgeMs)).find(
        (item) => item.transactionalId === transactionalId,
      );
    assert.equal(await find(30_000), undefined);
    const transaction = await eventually('the transaction', () => find(1));
    assert.deepEqual([transaction.state, transaction.topics], ['open', [{ topic, partitions: [1] }]]);
    assert.ok(Math.abs(Date.now() - transaction.startedAt) < 30_000);
  });

  it('aborts a transaction and fences its producer', async () => {
    const client = openClient(clean);
    const { transactionalId, add } = await beginTransaction(clean, await createTestTopic(clean, client, 2));
    await client.admin.abortTransaction(transactionalId);
    const remaining = await client.admin.describeOpenTransactions(0);
    assert.ok(remaining.every((item) => item.transactionalId !== transactionalId));
    assert.ok([47, 90].includes((await add()) ?? 0), 'INVALID_PRODUCER_EPOCH or PRODUCER_FENCED');
  });

  it('commits past the abort marker, so that an aborted transaction leaves no lag', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    const { transactionalId } = await beginTransaction(clean, topic);
    await client.admin.abortTransaction(transactionalId);
    const groupId = unique('eddy.group');
    const deliveredOffsets: number[] = [];
    const consumption = await client.consume(
      { groupId, topics: [topic], from: 'earliest' },
      { onRecord: ({ offset }) => void deliveredOffsets.push(offset), onError: () => {} },
    );
    clean.defer(() => consumption.close());
    const partition = await eventually('a committed offset', async () => {
      const { partitions } = await client.describeGroup(groupId);
      return partitions.find((item) => item.partition === 1 && item.committed !== undefined);
    });
    assert.deepEqual([partition.committed, partition.end, partition.lag], [1, 1, 0]);
    assert.deepEqual(deliveredOffsets, []);
  });
});
