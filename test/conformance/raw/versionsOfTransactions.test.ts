/**
 * Every version of the transaction APIs: adding partitions, committing offsets, ending, listing and
 * describing transactions.
 */
import assert from 'node:assert/strict';
import { addOffsetsToTxnApi } from '../../../src/formats/protocol/messages/addOffsetsToTxn.ts';
import { addPartitionsToTxnApi } from '../../../src/formats/protocol/messages/addPartitionsToTxn.ts';
import { describeTransactionsApi } from '../../../src/formats/protocol/messages/describeTransactions.ts';
import { endTxnApi } from '../../../src/formats/protocol/messages/endTxn.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { listTransactionsApi } from '../../../src/formats/protocol/messages/listTransactions.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { txnOffsetCommitApi } from '../../../src/formats/protocol/messages/txnOffsetCommit.ts';
import { writeTxnMarkersApi } from '../../../src/formats/protocol/messages/writeTxnMarkers.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import type { RawConnection } from './connection.ts';
import { connectCoordinator, connectLeader, createRawTopic } from './topics.ts';
import { versionsOf } from './versions.ts';

/** The last version of AddPartitionsToTxn that clients use. Later ones are for brokers. */
const lastClientVersion = 3;

const fencedErrorMessage = 'INVALID_PRODUCER_EPOCH, from v2 on PRODUCER_FENCED';

describe('every version: transactions', () => {
  const clean = cleanUp();

  async function initProducer() {
    const transactionalId = unique('conformance.transaction');
    const coordinator = await connectCoordinator(clean, transactionalId, 'transaction');
    const request = { transactionalId, transactionTimeoutMs: 20_000 };
    const { producerId, producerEpoch } = await eventually('a producer', async () => {
      const response = await coordinator.request(initProducerIdApi, 4, request);
      return response.errorCode === 0 ? response : undefined;
    });
    return { coordinator, transaction: { transactionalId, producerId, producerEpoch } };
  }

  type ProducerIdentity = Awaited<ReturnType<typeof initProducer>>['transaction'];

  async function addPartition(
    coordinator: RawConnection,
    transaction: ProducerIdentity,
    topic: string,
    version = 3,
  ) {
    const topics = [{ name: topic, partitions: [0] }];
    const { transactionalId, producerId, producerEpoch } = transaction;
    const clientRequest = {
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: topics,
    };
    const body =
      version <= lastClientVersion ? clientRequest : { transactions: [{ ...transaction, topics }] };
    const response = await coordinator.request(addPartitionsToTxnApi, version, body);
    const results =
      version <= lastClientVersion
        ? response.resultsByTopicV3AndBelow
        : response.resultsByTransaction[0]?.topicResults;
    return results?.[0]?.resultsByPartition[0]?.partitionErrorCode;
  }

  for (const version of versionsOf(addPartitionsToTxnApi)) {
    it(`AddPartitionsToTxn v${version}`, async () => {
      const { name } = await createRawTopic(clean);
      const { coordinator, transaction } = await initProducer();
      assert.equal(await addPartition(coordinator, transaction, name, version), 0);
      const missing = await addPartition(coordinator, transaction, unique('missing'), version);
      assert.equal(missing, 3, 'UNKNOWN_TOPIC_OR_PARTITION');
      const fenced = await addPartition(coordinator, { ...transaction, producerEpoch: 77 }, name, version);
      assert.equal(fenced, version < 2 ? 47 : 90, fencedErrorMessage);
    });
  }

  for (const version of versionsOf(endTxnApi)) {
    it(`EndTxn v${version}`, async () => {
      const { name } = await createRawTopic(clean);
      const { coordinator, transaction } = await initProducer();
      await addPartition(coordinator, transaction, name);
      const response = await coordinator.request(endTxnApi, version, { ...transaction, committed: true });
      assert.equal(response.errorCode, 0);
      if (version >= 5) {
        const next = [response.producerId, response.producerEpoch];
        assert.deepEqual(next, [transaction.producerId, transaction.producerEpoch + 1]);
      }
      const old = { ...transaction, producerEpoch: 77 };
      const fencedErrorCode = await eventually('the end of the transaction', async () => {
        const { errorCode } = await coordinator.request(endTxnApi, version, { ...old, committed: true });
        return errorCode === 51 ? undefined : errorCode;
      });
      assert.equal(fencedErrorCode, version < 2 ? 47 : 90, fencedErrorMessage);
    });
  }

  for (const version of versionsOf(txnOffsetCommitApi)) {
    const addVersion = Math.min(version, addOffsetsToTxnApi.maxVersion);
    it(`AddOffsetsToTxn v${addVersion}, TxnOffsetCommit v${version}`, async () => {
      const topic = await createRawTopic(clean);
      const groupId = unique('conformance.group');
      const group = await connectCoordinator(clean, groupId);
      const { coordinator, transaction } = await initProducer();
      const added = await coordinator.request(addOffsetsToTxnApi, addVersion, { ...transaction, groupId });
      assert.equal(added.errorCode, 0);
      const old = { ...transaction, producerEpoch: 77, groupId };
      const fenced = await coordinator.request(addOffsetsToTxnApi, addVersion, old);
      assert.equal(fenced.errorCode, addVersion < 2 ? 47 : 90, fencedErrorMessage);
      const partitions = [{ partitionIndex: 0, committedOffset: 5, committedMetadata: '' }];
      const topics = [{ name: topic.name, topicId: topic.id, partitions }];
      const body = { ...transaction, groupId, topics };
      const committed = await group.request(txnOffsetCommitApi, version, body);
      assert.equal(committed.topics[0]?.partitions[0]?.errorCode, 0);
      const read = async (requireStable: boolean) => {
        const request = [
          { groupId, topics: [{ name: topic.name, topicId: topic.id, partitionIndexes: [0] }] },
        ];
        const { groups } = await group.request(offsetFetchApi, 8, { groups: request, requireStable });
        const [partition] = groups[0]?.topics[0]?.partitions ?? [];
        return [partition?.errorCode, partition?.committedOffset];
      };
      assert.deepEqual(await read(false), [0, -1]);
      assert.deepEqual(await read(true), [88, -1], 'UNSTABLE_OFFSET_COMMIT');
      await coordinator.request(endTxnApi, 3, { ...transaction, committed: true });
      await eventually('the offset', async () => ((await read(true))[1] === 5 ? true : undefined));
    });
  }

  for (const version of versionsOf(writeTxnMarkersApi)) {
    it(`WriteTxnMarkers v${version}`, async () => {
      const topic = await createRawTopic(clean);
      const leader = await connectLeader(clean, topic);
      const { transaction } = await initProducer();
      const marker = {
        ...transaction,
        transactionResult: false,
        topics: [{ name: topic.name, partitionIndexes: [0] }],
        coordinatorEpoch: 0,
      };
      const response = await leader.request(writeTxnMarkersApi, version, { markers: [marker] });
      assert.equal(response.markers[0]?.topics[0]?.partitions[0]?.errorCode, 0);
    });
  }

  for (const version of versionsOf(listTransactionsApi)) {
    it(`ListTransactions v${version}, DescribeTransactions v0`, async () => {
      const { name } = await createRawTopic(clean);
      const { coordinator, transaction } = await initProducer();
      const { transactionalId, producerId } = transaction;
      await addPartition(coordinator, transaction, name);
      const request = { stateFilters: ['Ongoing', 'Odd'], producerIdFilters: [producerId] };
      const listed = await coordinator.request(listTransactionsApi, version, request);
      assert.deepEqual(listed.transactionStates, [
        { transactionalId, producerId, transactionState: 'Ongoing' },
      ]);
      assert.deepEqual(listed.unknownStateFilters, ['Odd']);
      const ids = { transactionalIds: [transactionalId, unique('missing')] };
      const { transactionStates } = await coordinator.request(describeTransactionsApi, 0, ids);
      assert.deepEqual(transactionStates[0]?.topics, [{ topic: name, partitions: [0] }]);
      assert.ok([16, 105].includes(transactionStates[1]?.errorCode ?? 0), 'NOT_COORDINATOR, or not found');
    });
  }
});
