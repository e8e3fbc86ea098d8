/** Transactions as the product's client sees them from outside: which are open, and that one is ended. */
import assert from 'node:assert/strict';
import { addPartitionsToTxnApi } from '../../../src/protocol/messages/addPartitionsToTxn.ts';
import { initProducerIdApi } from '../../../src/protocol/messages/initProducerId.ts';
import { isSince } from '../cluster.ts';
import { connectCoordinator } from '../raw/topics.ts';
import { type CleanUp, cleanUp, eventually, unique } from '../support.ts';
import { newTopic, openClient } from './clients.ts';

/** A producer that writes to one partition, and does not end its transaction. */
async function beginTransaction(clean: CleanUp, topic: string) {
  const transactionalId = unique('eddy.transaction');
  const coordinator = await connectCoordinator(clean, transactionalId, 'transaction');
  const producer = await eventually('a producer', async () => {
    const asked = { transactionalId, transactionTimeoutMs: 60_000 };
    const answer = await coordinator.request(initProducerIdApi, 4, asked);
    return answer.errorCode === 0 ? answer : undefined;
  });
  const add = async (): Promise<number | undefined> => {
    const answer = await coordinator.request(addPartitionsToTxnApi, 3, {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: producer.producerId,
      v3AndBelowProducerEpoch: producer.producerEpoch,
      v3AndBelowTopics: [{ name: topic, partitions: [1] }],
    });
    return answer.resultsByTopicV3AndBelow?.[0]?.resultsByPartition[0]?.partitionErrorCode;
  };
  assert.equal(await add(), 0);
  return { transactionalId, add };
}

describe("the client's transactions", () => {
  const clean = cleanUp();

  before(function () {
    if (!isSince(3)) this.skip();
  });

  it('are listed while they are open, but for those that have just begun', async () => {
    const client = openClient(clean);
    const topic = await newTopic(clean, client, 2);
    const { transactionalId } = await beginTransaction(clean, topic);
    const find = async (minimumAge: number) =>
      (await client.admin.describeOpenTransactions(minimumAge)).find(
        (one) => one.transactionalId === transactionalId,
      );
    assert.equal(await find(30_000), undefined);
    const found = await eventually('the transaction', () => find(1));
    assert.deepEqual([found.state, found.topics], ['open', [{ topic, partitions: [1] }]]);
    assert.ok(Math.abs(Date.now() - found.startedAt) < 30_000);
  });

  it('end when they are aborted, and their producer can write nothing more', async () => {
    const client = openClient(clean);
    const { transactionalId, add } = await beginTransaction(clean, await newTopic(clean, client, 2));
    await client.admin.abortTransaction(transactionalId);
    const left = await client.admin.describeOpenTransactions(0);
    assert.ok(left.every((one) => one.transactionalId !== transactionalId));
    assert.ok([47, 90].includes((await add()) ?? 0), 'INVALID_PRODUCER_EPOCH or PRODUCER_FENCED');
  });

  it('leave no lag behind when they are aborted: groups go on behind their end', async () => {
    const client = openClient(clean);
    const topic = await newTopic(clean, client, 2);
    const { transactionalId } = await beginTransaction(clean, topic);
    await client.admin.abortTransaction(transactionalId);
    const groupId = unique('eddy.group');
    const consumption = await client.consume(
      { groupId, topics: [topic], from: 'earliest' },
      { onRecord: () => assert.fail('an aborted message'), onError: () => {} },
    );
    clean.defer(() => consumption.close());
    const partition = await eventually('a committed offset', async () => {
      const { partitions } = await client.describeGroup(groupId);
      return partitions.find((one) => one.partition === 1 && one.committed !== undefined);
    });
    assert.deepEqual([partition.committed, partition.end, partition.lag], [1, 1, 0]);
  });
});
