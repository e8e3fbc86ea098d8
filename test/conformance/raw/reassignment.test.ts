/** Partition reassignment and leader election in every version of their APIs (KIP-455, KIP-460). */
import assert from 'node:assert/strict';
import { alterPartitionReassignmentsApi } from '../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { describeTopicPartitionsApi } from '../../../src/formats/protocol/messages/describeTopicPartitions.ts';
import { electLeadersApi } from '../../../src/formats/protocol/messages/electLeaders.ts';
import { listPartitionReassignmentsApi } from '../../../src/formats/protocol/messages/listPartitionReassignments.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { connectRaw, connectTo } from './connection.ts';
import { fetchAll, fetchOne } from './fetching.ts';
import { batchOf, decodeValues, describeTopic, produce } from './topics.ts';
import { versionsOf } from './versions.ts';

interface ElectionResult {
  readonly topic: string;
  readonly result: readonly [number, string | null];
}

const latest = alterPartitionReassignmentsApi.maxVersion;

describe('every version: ElectLeaders, AlterPartitionReassignments, ListPartitionReassignments', () => {
  const clean = cleanUp();

  for (const version of versionsOf(electLeadersApi)) {
    it(`ElectLeaders v${version} elects the preferred leader`, async () => {
      const { topic, result } = await electPreferred(version);
      assert.deepEqual(result, [0, null]);
      await waitForState(topic, { replicas: [2, 1, 3], leader: 2, isr: [1, 2, 3] });
      assert.equal((await elect(version, topic))[0], 84, 'ELECTION_NOT_NEEDED');
      assert.equal((await elect(version, topic, 7))[0], 3, 'UNKNOWN_TOPIC_OR_PARTITION');
      assert.equal((await elect(version, unique('conformance.missing')))[0], 3);
    });
  }

  it('ElectLeaders v1 and v2 return ELECTION_NOT_NEEDED for an unclean election if there is a leader', async () => {
    const topic = await createAssignedTopic([1, 2, 3]);
    for (const version of versionsOf(electLeadersApi, 1)) {
      const [errorCode, message] = await elect(version, topic, 0, 1);
      assert.equal(errorCode, 84);
      assert.ok(message !== null);
    }
  });

  it('ElectLeaders rejects an unknown election type with INVALID_REQUEST', async () => {
    assert.equal((await elect(2, await createAssignedTopic([1, 2, 3]), 0, 7))[0], 42);
  });

  it('ElectLeaders for all partitions omits those that need no election', async () => {
    const topic = await createAssignedTopic([1, 2, 3]);
    const connection = await connectRaw(clean);
    const request = { electionType: 1, topicPartitions: null };
    const { errorCode, replicaElectionResults } = await connection.request(electLeadersApi, 2, request);
    assert.equal(errorCode, 0);
    const topicResult = replicaElectionResults.find((result) => result.topic === topic);
    assert.deepEqual(topicResult, { topic, partitionResult: [] });
  });

  for (const version of versionsOf(alterPartitionReassignmentsApi)) {
    it(`AlterPartitionReassignments v${version} moves a partition with its records`, async () => {
      const topic = await createAssignedTopic([1, 2]);
      await write(topic, ['a', 'b']);
      assert.deepEqual(await reassign(topic, [3], version), [0, null]);
      await waitForState(topic, { replicas: [3], leader: 3, isr: [3] });
      await write(topic, ['c']);
      await assertValues(topic, ['a', 'b', 'c']);
      const former = await connectRaw(clean, 0);
      const found = await waitForLeader(topic);
      const { errorCode } = await fetchOne(former, found);
      assert.equal(errorCode, 6, 'NOT_LEADER_OR_FOLLOWER');
    });

    it(`AlterPartitionReassignments v${version} rejects invalid reassignments`, async () => {
      const topic = await createAssignedTopic([1, 2]);
      assert.equal((await reassign(topic, [], version))[0], 39, 'INVALID_REPLICA_ASSIGNMENT');
      assert.equal((await reassign(topic, [1, 1], version))[0], 39);
      assert.equal((await reassign(topic, [1, 9], version))[0], 39);
      assert.equal((await reassign(topic, null, version))[0], 85, 'NO_REASSIGNMENT_IN_PROGRESS');
      assert.equal((await reassign(topic, [1, 2], version, 7))[0], 3, 'UNKNOWN_TOPIC_OR_PARTITION');
      assert.equal((await reassign(unique('conformance.missing'), [1], version))[0], 3);
      assert.deepEqual(await reassign(topic, [1, 2], version), [0, null], 'the current assignment');
    });
  }

  it('AlterPartitionReassignments v1 enforces allowReplicationFactorChange=false', async () => {
    const topic = await createAssignedTopic([1, 2]);
    const factor = { allowReplicationFactorChange: false };
    assert.equal((await reassign(topic, [1], 1, 0, factor))[0], 38, 'INVALID_REPLICATION_FACTOR');
    assert.deepEqual(await reassign(topic, [1, 3], 1, 0, factor), [0, null]);
    await waitForState(topic, { replicas: [1, 3], leader: 1, isr: [1, 3] });
  });

  it('AlterPartitionReassignments bumps the leader epoch when it removes a replica, but not when it adds one', async () => {
    const topic = await createAssignedTopic([1, 2]);
    await reassign(topic, [1, 2, 3]);
    await waitForState(topic, { replicas: [1, 2, 3], leader: 1, isr: [1, 2, 3] });
    assert.equal((await describePartition(topic))?.leaderEpoch, 0);
    await reassign(topic, [1, 3]);
    await waitForState(topic, { replicas: [1, 3], leader: 1, isr: [1, 3] });
    assert.equal((await describePartition(topic))?.leaderEpoch, 1);
  });

  for (const version of versionsOf(listPartitionReassignmentsApi)) {
    it(`ListPartitionReassignments v${version} omits partitions that are not being reassigned`, async () => {
      const topic = await createAssignedTopic([1, 2]);
      const connection = await connectRaw(clean);
      const list = async (topics: { name: string; partitionIndexes: number[] }[] | null) => {
        const response = await connection.request(listPartitionReassignmentsApi, version, { topics });
        assert.deepEqual([response.errorCode, response.errorMessage], [0, null]);
        return response.topics;
      };
      assert.deepEqual(await list([{ name: topic, partitionIndexes: [0, 7] }]), []);
      assert.deepEqual(await list([{ name: unique('conformance.missing'), partitionIndexes: [0] }]), []);
      assert.ok((await list(null)).every(({ name }) => name !== topic));
    });
  }

  async function createAssignedTopic(brokerIds: readonly number[]): Promise<string> {
    const name = unique('conformance.moved');
    const connection = await connectRaw(clean);
    const assignments = [{ partitionIndex: 0, brokerIds }];
    const request = { name, numPartitions: -1, replicationFactor: -1, assignments };
    const { topics } = await connection.request(createTopicsApi, 7, { topics: [request] });
    assert.equal(topics[0]?.errorCode, 0);
    return name;
  }

  /** Reassigns a partition. Returns the error code and error message. */
  async function reassign(
    name: string,
    replicas: readonly number[] | null,
    version = latest,
    partitionIndex = 0,
    overrides: { readonly allowReplicationFactorChange?: boolean } = {},
  ): Promise<readonly [number | undefined, string | null | undefined]> {
    const connection = await connectRaw(clean);
    const topics = [{ name, partitions: [{ partitionIndex, replicas }] }];
    const response = await connection.request(alterPartitionReassignmentsApi, version, {
      topics,
      ...overrides,
    });
    assert.deepEqual([response.errorCode, response.errorMessage], [0, null]);
    const result = response.responses[0]?.partitions[0];
    return [result?.errorCode, result?.errorMessage];
  }

  async function elect(
    version: number,
    topic: string,
    partition = 0,
    electionType = 0,
  ): Promise<readonly [number, string | null]> {
    const connection = await connectRaw(clean);
    const request = { electionType, topicPartitions: [{ topic, partitions: [partition] }] };
    const response = await connection.request(electLeadersApi, version, request);
    const [result] = response.replicaElectionResults[0]?.partitionResult ?? [];
    assert.ok(result !== undefined);
    return [result.errorCode, result.errorMessage];
  }

  /** Retries with a new topic if the controller's periodic preferred leader election ran first. */
  async function electPreferred(version: number, attempts = 3): Promise<ElectionResult> {
    const topic = await createAssignedTopic([1, 2, 3]);
    await reassign(topic, [2, 1, 3]);
    const electionResult = await elect(version, topic);
    return electionResult[0] === 84 && attempts > 1
      ? await electPreferred(version, attempts - 1)
      : { topic, result: electionResult };
  }

  async function describePartition(name: string) {
    const connection = await connectRaw(clean);
    const { topics } = await connection.request(describeTopicPartitionsApi, 0, { topics: [{ name }] });
    return topics[0]?.partitions[0];
  }

  async function waitForState(
    topic: string,
    expected: {
      readonly replicas: readonly number[];
      readonly leader: number;
      readonly isr: readonly number[];
    },
  ): Promise<void> {
    await eventually(`${topic} on ${expected.replicas}, led by ${expected.leader}`, async () => {
      const partition = await describePartition(topic);
      const found = {
        replicas: partition?.replicaNodes,
        leader: partition?.leaderId,
        isr: [...(partition?.isrNodes ?? [])].sort(),
      };
      return JSON.stringify(found) === JSON.stringify(expected) ? true : undefined;
    });
  }

  async function waitForLeader(topic: string) {
    const connection = await connectRaw(clean);
    return eventually(`a leader of ${topic}`, () => describeTopic(connection, topic, 1));
  }

  async function connectToLeader(topic: string) {
    const found = await waitForLeader(topic);
    return { found, connection: await connectTo(clean, found.partitions[0]?.leader ?? '') };
  }

  async function write(topic: string, values: readonly string[]): Promise<void> {
    await eventually(`${values} in ${topic}`, async () => {
      const { found, connection } = await connectToLeader(topic);
      return (await produce(connection, found, batchOf(values))).errorCode === 0 ? true : undefined;
    });
  }

  async function assertValues(topic: string, values: readonly string[]): Promise<void> {
    const { found, connection } = await connectToLeader(topic);
    const fetched = await eventually(`${values.length} records`, async () => {
      const all = decodeValues(await fetchAll(connection, found));
      return all.length >= values.length ? all : undefined;
    });
    assert.deepEqual(fetched, values);
  }
});
