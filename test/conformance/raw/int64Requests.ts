/** One request for each 64-bit field that a client can send. Everything else in these requests is valid. */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { addOffsetsToTxnApi } from '../../../src/formats/protocol/messages/addOffsetsToTxn.ts';
import { addPartitionsToTxnApi } from '../../../src/formats/protocol/messages/addPartitionsToTxn.ts';
import { alterShareGroupOffsetsApi } from '../../../src/formats/protocol/messages/alterShareGroupOffsets.ts';
import { createDelegationTokenApi } from '../../../src/formats/protocol/messages/createDelegationToken.ts';
import { deleteRecordsApi } from '../../../src/formats/protocol/messages/deleteRecords.ts';
import { deleteTopicsApi } from '../../../src/formats/protocol/messages/deleteTopics.ts';
import { describeShareGroupOffsetsApi } from '../../../src/formats/protocol/messages/describeShareGroupOffsets.ts';
import { endTxnApi } from '../../../src/formats/protocol/messages/endTxn.ts';
import { expireDelegationTokenApi } from '../../../src/formats/protocol/messages/expireDelegationToken.ts';
import { fetchApi } from '../../../src/formats/protocol/messages/fetch.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { initializeShareGroupStateApi } from '../../../src/formats/protocol/messages/initializeShareGroupState.ts';
import { initProducerIdApi } from '../../../src/formats/protocol/messages/initProducerId.ts';
import { listOffsetsApi } from '../../../src/formats/protocol/messages/listOffsets.ts';
import { listTransactionsApi } from '../../../src/formats/protocol/messages/listTransactions.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { renewDelegationTokenApi } from '../../../src/formats/protocol/messages/renewDelegationToken.ts';
import { streamsGroupDescribeApi } from '../../../src/formats/protocol/messages/streamsGroupDescribe.ts';
import { txnOffsetCommitApi } from '../../../src/formats/protocol/messages/txnOffsetCommit.ts';
import { writeShareGroupStateApi } from '../../../src/formats/protocol/messages/writeShareGroupState.ts';
import { writeTxnMarkersApi } from '../../../src/formats/protocol/messages/writeTxnMarkers.ts';
import type { Api, Encodable } from '../../../src/formats/protocol/schema.ts';
import { type CleanUp, eventually, unique } from '../support.ts';
import { connectRaw, connectTo, int64Placeholder, type RawConnection } from './connection.ts';
import { createShareGroup, ShareMember } from './shareMember.ts';
import { StreamsMember, setUpWordCount } from './streamsMember.ts';
import { batchOf, connectCoordinator, connectLeader, createRawTopic, produce } from './topics.ts';
import { TransactionalProducer } from './transactionalProducer.ts';

export interface Int64Request {
  readonly connection: RawConnection;
  /** Sends the request, and then any request that returns the stored value. Fails if a response is missing. */
  send(): Promise<unknown>;
}

type SetUp = (clean: CleanUp) => Promise<Int64Request>;

const value = int64Placeholder;
const accept = 1;
const hmac = Buffer.from('hmac');

/** Does not decode the response, because Kafka can return the value in it. */
function exchange<A extends Api>(
  connection: RawConnection,
  api: A,
  version: number,
  body: Encodable<A['request']>,
): Promise<Buffer> {
  connection.send(api, version, body);
  return connection.nextFrame(api.name);
}

function toRequest<A extends Api>(
  connection: RawConnection,
  api: A,
  body: Encodable<A['request']>,
  version = api.maxVersion,
): Int64Request {
  return { connection, send: () => exchange(connection, api, version, body) };
}

/** The topic is deleted afterward, because a false fetch of a follower can disturb its replication. */
async function createFilledTopic(clean: CleanUp) {
  const topic = await createRawTopic(clean);
  const leader = await connectLeader(clean, topic);
  assert.equal((await produce(leader, topic, batchOf(['a', 'b']))).errorCode, errorCodes.NONE);
  const admin = await connectRaw(clean);
  clean.defer(() => admin.request(deleteTopicsApi, 5, { topicNames: [topic.name], timeoutMs: 10_000 }));
  return { topic, leader };
}

function fetchAsFollower(fields: object, replicaEpoch = -1): SetUp {
  return async (clean) => {
    const { topic, leader } = await createFilledTopic(clean);
    const replicaId = ((topic.partitions[0]?.leaderId ?? 0) % 3) + 1;
    const partition = { partition: 0, fetchOffset: 2, partitionMaxBytes: 1000, replicaDirectoryId: zeroUuid };
    const topics = [{ topic: '', topicId: topic.id, partitions: [{ ...partition, ...fields }] }];
    const request = { maxWaitMs: 0, minBytes: 0, topics, forgottenTopicsData: [] };
    const deletion = [{ name: topic.name, partitions: [{ partitionIndex: 0, offset: 0 }] }];
    const send = async (): Promise<void> => {
      await exchange(leader, fetchApi, 18, request);
      await exchange(leader, fetchApi, 18, { ...request, replicaState: { replicaId, replicaEpoch } });
      await exchange(leader, deleteRecordsApi, 2, { topics: deletion, timeoutMs: 0 });
    };
    return { connection: leader, send };
  };
}

async function createGroup(clean: CleanUp, committedOffset: number) {
  const { name, id: topicId } = await createRawTopic(clean);
  const groupId = unique('conformance.group');
  const coordinator = await connectCoordinator(clean, groupId);
  const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: '' }];
  return { coordinator, commit: { groupId, memberId: '', topics: [{ name, topicId, partitions }] } };
}

function commitInTransaction(committedOffset: number, identity: object): SetUp {
  return async (clean) => {
    const { coordinator, commit } = await createGroup(clean, committedOffset);
    const producer = await TransactionalProducer.start(clean);
    return toRequest(coordinator, txnOffsetCommitApi, { ...commit, ...producer.identity, ...identity });
  };
}

function sendAsProducer(
  create: (coordinator: RawConnection, identity: TransactionalProducer['identity']) => Int64Request,
): SetUp {
  return async (clean) => {
    const { coordinator, identity } = await TransactionalProducer.start(clean);
    return create(coordinator, { ...identity, producerId: value });
  };
}

function reportTaskOffset(field: 'taskOffsets' | 'taskEndOffsets'): SetUp {
  return async (clean) => {
    const { groupId, topology } = await setUpWordCount(clean);
    const member = await StreamsMember.connect(clean, groupId);
    await member.join(topology);
    await member.waitForTasks(4);
    const { connection } = member;
    const send = async (): Promise<void> => {
      await member.heartbeat({ [field]: [{ subtopologyId: '1', partition: 0, offset: value }] });
      const request = { groupIds: [groupId], includeAuthorizedOperations: false };
      await exchange(connection, streamsGroupDescribeApi, 0, request);
    };
    return { connection, send };
  };
}

function acknowledgeRange(method: 'fetch' | 'acknowledge', firstOffset: number): SetUp {
  return async (clean) => {
    const { topic, leader } = await createFilledTopic(clean);
    const member = await ShareMember.join(clean, await createShareGroup(leader), topic);
    await eventually('acquired records', async () => (await member.fetch()).values.length > 0);
    const range = [firstOffset, value, accept] as const;
    const send = () =>
      method === 'fetch' ? member.fetch([range], { maxWaitMs: 0 }) : member.acknowledge(range);
    return { connection: member.leader, send };
  };
}

async function initializeShareState(clean: CleanUp) {
  const { id: topicId } = await createRawTopic(clean);
  const groupId = unique('conformance.share');
  const bootstrap = await connectRaw(clean);
  const toBody = <Fields>(fields: Fields) => ({
    groupId,
    topics: [{ topicId, partitions: [{ partition: 0, stateEpoch: 1, ...fields }] }],
  });
  const coordinator = await eventually('the share state', async () => {
    const search = { keyType: 2, coordinatorKeys: [`${groupId}:${topicId}:0`] };
    const [found] = (await bootstrap.request(findCoordinatorApi, 6, search)).coordinators;
    if (found?.errorCode !== errorCodes.NONE) return undefined;
    const connection = await connectTo(clean, `${found.host}:${found.port}`);
    const { results } = await connection.request(initializeShareGroupStateApi, 0, toBody({ startOffset: 0 }));
    return results[0]?.partitions[0]?.errorCode === errorCodes.NONE ? connection : undefined;
  });
  return { coordinator, toBody };
}

function writeShareState(startOffset: number, firstOffset: number, lastOffset: number): SetUp {
  return async (clean) => {
    const { coordinator, toBody } = await initializeShareState(clean);
    const stateBatches = [{ firstOffset, lastOffset, deliveryState: 2, deliveryCount: 1 }];
    return toRequest(
      coordinator,
      writeShareGroupStateApi,
      toBody({ leaderEpoch: 0, startOffset, stateBatches }),
    );
  };
}

/** The keys are the paths of the fields. */
export const int64Requests: Readonly<Record<string, SetUp>> = {
  'Fetch.replicaState.replicaEpoch': fetchAsFollower({}, value),
  'Fetch.topics.partitions.fetchOffset': fetchAsFollower({ fetchOffset: value }),
  'Fetch.topics.partitions.logStartOffset': fetchAsFollower({ logStartOffset: value }),
  'Fetch.topics.partitions.highWatermark': fetchAsFollower({ highWatermark: value }),
  async 'ListOffsets.topics.partitions.timestamp'(clean) {
    const { topic, leader } = await createFilledTopic(clean);
    const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, timestamp: value }] }];
    return toRequest(leader, listOffsetsApi, { replicaId: -1, topics, timeoutMs: 10_000 });
  },
  async 'OffsetCommit.retentionTimeMs'(clean) {
    const { coordinator, commit } = await createGroup(clean, 1);
    return toRequest(coordinator, offsetCommitApi, { ...commit, retentionTimeMs: value }, 4);
  },
  async 'OffsetCommit.topics.partitions.committedOffset'(clean) {
    const { coordinator, commit } = await createGroup(clean, value);
    return toRequest(coordinator, offsetCommitApi, commit);
  },
  async 'DeleteRecords.topics.partitions.offset'(clean) {
    const { topic, leader } = await createFilledTopic(clean);
    const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0, offset: value }] }];
    return toRequest(leader, deleteRecordsApi, { topics, timeoutMs: 10_000 });
  },
  'InitProducerId.producerId': sendAsProducer((coordinator, identity) =>
    toRequest(coordinator, initProducerIdApi, { ...identity, transactionTimeoutMs: 10_000 }),
  ),
  'AddPartitionsToTxn.transactions.producerId': sendAsProducer((coordinator, identity) =>
    toRequest(coordinator, addPartitionsToTxnApi, { transactions: [{ ...identity, topics: [] }] }),
  ),
  'AddPartitionsToTxn.v3AndBelowProducerId': sendAsProducer((coordinator, { transactionalId }) => {
    const body = { v3AndBelowTransactionalId: transactionalId, v3AndBelowProducerId: value };
    return toRequest(coordinator, addPartitionsToTxnApi, body, 3);
  }),
  'AddOffsetsToTxn.producerId': sendAsProducer((coordinator, identity) =>
    toRequest(coordinator, addOffsetsToTxnApi, { ...identity, groupId: 'unused' }),
  ),
  'EndTxn.producerId': sendAsProducer((coordinator, identity) =>
    toRequest(coordinator, endTxnApi, { ...identity, committed: false }),
  ),
  async 'WriteTxnMarkers.markers.producerId'(clean) {
    const { topic, leader } = await createFilledTopic(clean);
    const topics = [{ name: topic.name, partitionIndexes: [0] }];
    const marker = { producerId: value, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0 };
    return toRequest(leader, writeTxnMarkersApi, { markers: [{ ...marker, topics }] });
  },
  'TxnOffsetCommit.producerId': commitInTransaction(1, { producerId: value }),
  'TxnOffsetCommit.topics.partitions.committedOffset': commitInTransaction(value, {}),
  async 'CreateDelegationToken.maxLifetimeMs'(clean) {
    const body = { ownerPrincipalType: null, ownerPrincipalName: null, renewers: [], maxLifetimeMs: value };
    return toRequest(await connectRaw(clean), createDelegationTokenApi, body);
  },
  'RenewDelegationToken.renewPeriodMs': async (clean) =>
    toRequest(await connectRaw(clean), renewDelegationTokenApi, { hmac, renewPeriodMs: value }),
  'ExpireDelegationToken.expiryTimePeriodMs': async (clean) =>
    toRequest(await connectRaw(clean), expireDelegationTokenApi, { hmac, expiryTimePeriodMs: value }),
  'ListTransactions.producerIdFilters': sendAsProducer((coordinator) =>
    toRequest(coordinator, listTransactionsApi, { stateFilters: [], producerIdFilters: [value] }),
  ),
  'ListTransactions.durationFilter': sendAsProducer((coordinator) =>
    toRequest(coordinator, listTransactionsApi, { stateFilters: [], durationFilter: value }),
  ),
  'StreamsGroupHeartbeat.taskOffsets.offset': reportTaskOffset('taskOffsets'),
  'StreamsGroupHeartbeat.taskEndOffsets.offset': reportTaskOffset('taskEndOffsets'),
  'ShareFetch.topics.partitions.acknowledgementBatches.firstOffset': acknowledgeRange('fetch', value),
  'ShareFetch.topics.partitions.acknowledgementBatches.lastOffset': acknowledgeRange('fetch', 0),
  'ShareAcknowledge.topics.partitions.acknowledgementBatches.firstOffset': acknowledgeRange(
    'acknowledge',
    value,
  ),
  'ShareAcknowledge.topics.partitions.acknowledgementBatches.lastOffset': acknowledgeRange('acknowledge', 0),
  async 'InitializeShareGroupState.topics.partitions.startOffset'(clean) {
    const { coordinator, toBody } = await initializeShareState(clean);
    return toRequest(coordinator, initializeShareGroupStateApi, toBody({ startOffset: value }));
  },
  'WriteShareGroupState.topics.partitions.startOffset': writeShareState(value, 0, 0),
  'WriteShareGroupState.topics.partitions.stateBatches.firstOffset': writeShareState(0, value, 0),
  'WriteShareGroupState.topics.partitions.stateBatches.lastOffset': writeShareState(0, 0, value),
  async 'AlterShareGroupOffsets.topics.partitions.startOffset'(clean) {
    const { name: topicName } = (await createFilledTopic(clean)).topic;
    const groupId = unique('conformance.share');
    const connection = await connectCoordinator(clean, groupId);
    const send = async (): Promise<void> => {
      const topics = [{ topicName, partitions: [{ partitionIndex: 0, startOffset: value }] }];
      await exchange(connection, alterShareGroupOffsetsApi, 0, { groupId, topics });
      const groups = [{ groupId, topics: [{ topicName, partitions: [0] }] }];
      await exchange(connection, describeShareGroupOffsetsApi, 1, { groups });
    };
    return { connection, send };
  },
};
