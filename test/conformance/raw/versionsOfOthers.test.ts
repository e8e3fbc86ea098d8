/** Every version of the less common APIs. Also checks that every supported API has tests in this folder. */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { addRaftVoterApi } from '../../../src/formats/protocol/messages/addRaftVoter.ts';
import { apiVersionsApi } from '../../../src/formats/protocol/messages/apiVersions.ts';
import { describeQuorumApi } from '../../../src/formats/protocol/messages/describeQuorum.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetDeleteApi } from '../../../src/formats/protocol/messages/offsetDelete.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { offsetForLeaderEpochApi } from '../../../src/formats/protocol/messages/offsetForLeaderEpoch.ts';
import { removeRaftVoterApi } from '../../../src/formats/protocol/messages/removeRaftVoter.ts';
import { saslAuthenticateApi } from '../../../src/formats/protocol/messages/saslAuthenticate.ts';
import { saslHandshakeApi } from '../../../src/formats/protocol/messages/saslHandshake.ts';
import { unregisterBrokerApi } from '../../../src/formats/protocol/messages/unregisterBroker.ts';
import { unregisterControllerApi } from '../../../src/formats/protocol/messages/unregisterController.ts';
import { isEddy } from '../cluster.ts';
import { cleanUp, unique } from '../support.ts';
import { connectRaw, software } from './connection.ts';
import { batchOf, connectCoordinator, connectLeader, createRawTopic, produce } from './topics.ts';
import { versionsOf } from './versions.ts';

/** The keys of the APIs that are tested in every version in this folder. */
const testedApiKeys = [
  0, 1, 2, 3, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27, 28, 29, 30, 31,
  32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 42, 43, 44, 45, 46, 47, 48, 49, 50, 51, 55, 57, 60, 61, 64, 65, 66,
  68, 69, 74, 75, 76, 77, 78, 79, 80, 81, 83, 84, 85, 86, 87, 88, 89, 90, 91, 92, 93, 94,
];

describe('every version: OffsetForLeaderEpoch, OffsetDelete, DescribeQuorum, UnregisterBroker', () => {
  const clean = cleanUp();

  for (const version of versionsOf(offsetForLeaderEpochApi)) {
    it(`OffsetForLeaderEpoch v${version}`, async () => {
      const topic = await createRawTopic(clean);
      const leader = await connectLeader(clean, topic);
      await produce(leader, topic, batchOf(['a', 'b']));
      const send = async (leaderEpoch: number, currentLeaderEpoch = -1) => {
        const partitions = [{ partition: 0, leaderEpoch, currentLeaderEpoch }];
        const topics = [{ topic: topic.name, partitions }];
        const response = await leader.request(offsetForLeaderEpochApi, version, { replicaId: -1, topics });
        const [partition] = response.topics[0]?.partitions ?? [];
        return [partition?.errorCode, partition?.leaderEpoch, partition?.endOffset];
      };
      assert.deepEqual(await send(0), [0, 0, 2], 'the current epoch ends at the end of the log');
      assert.deepEqual(await send(0, 0), [0, 0, 2]);
      assert.deepEqual(await send(7), [0, -1, -1], 'an unknown epoch');
      assert.deepEqual(await send(0, 7), [75, -1, -1], 'UNKNOWN_LEADER_EPOCH');
    });
  }

  it('OffsetDelete v0', async () => {
    const topic = await createRawTopic(clean, 2);
    const groupId = unique('conformance.group');
    const coordinator = await connectCoordinator(clean, groupId);
    const both = [0, 1].map((partitionIndex) => ({
      partitionIndex,
      committedOffset: 3,
      committedMetadata: null,
    }));
    const topics = [{ name: topic.name, topicId: topic.id, partitions: both }];
    await coordinator.request(offsetCommitApi, 9, { groupId, memberId: '', topics });
    const removal = { groupId, topics: [{ name: topic.name, partitions: [{ partitionIndex: 0 }] }] };
    const removed = await coordinator.request(offsetDeleteApi, 0, removal);
    assert.equal(removed.errorCode, 0);
    assert.deepEqual(removed.topics, [
      { name: topic.name, partitions: [{ partitionIndex: 0, errorCode: 0 }] },
    ]);
    const remaining = await coordinator.request(offsetFetchApi, 7, { groupId, topics: null });
    assert.deepEqual(
      remaining.topics.map(({ partitions }) => partitions.map(({ partitionIndex }) => partitionIndex)),
      [[1]],
    );
    const missing = { ...removal, groupId: unique('conformance.group') };
    const other = await connectCoordinator(clean, missing.groupId);
    assert.equal((await other.request(offsetDeleteApi, 0, missing)).errorCode, 69, 'GROUP_ID_NOT_FOUND');
  });

  for (const version of versionsOf(describeQuorumApi)) {
    it(`DescribeQuorum v${version}`, async () => {
      const connection = await connectRaw(clean);
      const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
      const response = await connection.request(describeQuorumApi, version, { topics });
      assert.equal(response.errorCode, 0);
      const [partition] = response.topics[0]?.partitions ?? [];
      assert.equal(partition?.errorCode, 0);
      assert.ok([1, 2, 3].includes(partition?.leaderId ?? 0));
      assert.ok((partition?.leaderEpoch ?? 0) > 0);
      assert.ok((partition?.highWatermark ?? 0) > 0);
      const voters = partition?.currentVoters.map(({ replicaId }) => replicaId) ?? [];
      assert.deepEqual(
        voters.sort((remaining, right) => remaining - right),
        [1, 2, 3],
      );
      if (version >= 2) assert.deepEqual(response.nodes.map(({ nodeId }) => nodeId).sort(), [1, 2, 3]);
    });
  }

  for (const version of versionsOf(unregisterBrokerApi)) {
    it(`UnregisterBroker v${version} rejects an unknown broker`, async () => {
      const connection = await connectRaw(clean);
      const response = await connection.request(unregisterBrokerApi, version, { brokerId: 77 });
      assert.equal(response.errorCode, 102, 'BROKER_ID_NOT_REGISTERED');
      assert.ok(response.errorMessage?.includes('77'));
    });
  }

  it('UnregisterController v0 rejects an unknown and the active controller, and accepts another one', async () => {
    const connection = await connectRaw(clean);
    const missing = await connection.request(unregisterControllerApi, 0, { controllerId: 77 });
    assert.equal(missing.errorCode, 136, 'CONTROLLER_ID_NOT_REGISTERED');
    assert.ok(missing.errorMessage?.includes('77'));
    const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }];
    const quorum = await connection.request(describeQuorumApi, 2, { topics });
    const active = quorum.topics[0]?.partitions[0]?.leaderId ?? 0;
    const rejected = await connection.request(unregisterControllerApi, 0, { controllerId: active });
    const reason = 'Controller cannot unregister itself while it is active.';
    assert.deepEqual([rejected.errorCode, rejected.errorMessage], [42, reason]);
    const known = await connection.request(unregisterControllerApi, 0, { controllerId: (active % 3) + 1 });
    assert.deepEqual([known.errorCode, known.errorMessage], [0, '']);
  });

  const voter = { clusterId: null, voterId: 77, voterDirectoryId: 'AAAAAAAAAAAAAAAAAAAAAg' };
  const endpoint = { timeoutMs: 1000, listeners: [{ name: 'CONTROLLER', host: '127.0.0.1', port: 9 }] };
  const voterRequests = [
    ...versionsOf(addRaftVoterApi).map((version) => ({ api: addRaftVoterApi, version })),
    ...versionsOf(removeRaftVoterApi).map((version) => ({ api: removeRaftVoterApi, version })),
  ];
  for (const { api, version } of voterRequests) {
    it(`${api.name} v${version} is rejected by a static quorum`, async () => {
      const connection = await connectRaw(clean);
      const send = (changed: Partial<typeof voter> | { readonly clusterId: string }) =>
        connection.request(api, version, { ...voter, ...endpoint, ...changed });
      const rejected = await send({});
      assert.equal(rejected.errorCode, 35, 'UNSUPPORTED_VERSION');
      assert.match(String(rejected.errorMessage), /the kraft.version feature is 0$/);
      assert.equal((await send({ clusterId: 'another' })).errorCode, 104, 'INCONSISTENT_CLUSTER_ID');
      assert.equal((await send({ voterDirectoryId: zeroUuid })).errorCode, 42, 'INVALID_REQUEST');
    });
  }

  for (const version of versionsOf(saslHandshakeApi)) {
    it(`SaslHandshake v${version} is rejected on a listener without SASL`, async () => {
      const connection = await connectRaw(clean);
      const response = await connection.request(saslHandshakeApi, version, { mechanism: 'PLAIN' });
      assert.deepEqual([response.errorCode, response.mechanisms], [34, []], 'ILLEGAL_SASL_STATE');
    });
  }

  for (const version of versionsOf(saslAuthenticateApi)) {
    it(`SaslAuthenticate v${version} is rejected on a listener without SASL`, async () => {
      const connection = await connectRaw(clean);
      const response = await connection.request(saslAuthenticateApi, version, {
        authBytes: Buffer.from('x'),
      });
      assert.equal(response.errorCode, 34, 'ILLEGAL_SASL_STATE');
      assert.equal(
        response.errorMessage,
        'SaslAuthenticate request received after successful authentication',
      );
    });
  }

  /** Apache Kafka supports more APIs. */
  it('supports no API that these tests do not cover', async function () {
    if (!isEddy()) this.skip();
    const connection = await connectRaw(clean);
    const { apiKeys } = await connection.request(apiVersionsApi, 0, software);
    const supported = apiKeys.map(({ apiKey }) => apiKey);
    assert.deepEqual(
      supported.filter((key) => !testedApiKeys.includes(key)),
      [],
    );
  });
});
