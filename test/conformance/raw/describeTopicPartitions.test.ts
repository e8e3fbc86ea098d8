/** DescribeTopicPartitions: pagination and the partition fields (KIP-966). */
import assert from 'node:assert/strict';
import { zeroUuid } from '../../../src/formats/protocol/bytes.ts';
import { describeTopicPartitionsApi } from '../../../src/formats/protocol/messages/describeTopicPartitions.ts';
import { cleanUp, unique } from '../support.ts';
import { connectRaw } from './connection.ts';
import { createRawTopic } from './topics.ts';

const everyOperation = 3576;

interface Page {
  readonly limit?: number;
  readonly from?: { readonly topicName: string; readonly partitionIndex: number };
}

describe('every version: DescribeTopicPartitions', () => {
  const clean = cleanUp();

  it('describes a partition in v0', async () => {
    const topic = await createRawTopic(clean);
    const { topics, nextCursor } = await describePartitions([topic.name]);
    assert.equal(nextCursor, null);
    const [described] = topics;
    const [partition] = described?.partitions ?? [];
    const replicaNodes = partition?.replicaNodes ?? [];
    assert.deepEqual([...replicaNodes].sort(), [1, 2, 3]);
    assert.deepEqual(described, {
      errorCode: 0,
      name: topic.name,
      topicId: topic.id,
      isInternal: false,
      topicAuthorizedOperations: everyOperation,
      partitions: [
        {
          errorCode: 0,
          partitionIndex: 0,
          leaderId: topic.partitions[0]?.leaderId,
          leaderEpoch: 0,
          replicaNodes,
          isrNodes: replicaNodes,
          eligibleLeaderReplicas: [],
          lastKnownElr: [],
          offlineReplicas: [],
        },
      ],
    });
  });

  it('paginates in topic name order, and returns the next cursor', async () => {
    const created = [await createRawTopic(clean, 3), await createRawTopic(clean, 2)];
    const [first = '', second = ''] = created.map(({ name }) => name).sort();
    const count = created.find(({ name }) => name === first)?.partitions.length ?? 0;
    const fetchPage = async (page: Page) => {
      const { topics, nextCursor } = await describePartitions([second, first], page);
      return {
        listed: topics.map(({ name, partitions }) => [
          name,
          partitions.map(({ partitionIndex }) => partitionIndex),
        ]),
        nextCursor,
      };
    };
    assert.deepEqual(await fetchPage({ limit: 1 }), {
      listed: [[first, [0]]],
      nextCursor: { topicName: first, partitionIndex: 1 },
    });
    assert.deepEqual(await fetchPage({ limit: 1, from: { topicName: first, partitionIndex: count - 1 } }), {
      listed: [[first, [count - 1]]],
      nextCursor: { topicName: second, partitionIndex: 0 },
    });
    const rest = await fetchPage({ from: { topicName: second, partitionIndex: 1 } });
    assert.deepEqual(rest.listed[0], [second, count === 3 ? [1] : [1, 2]]);
    assert.equal(rest.nextCursor, null);
    assert.equal((await fetchPage({ limit: 0 })).listed.length, 1, 'at least one partition');
  });

  it('describes all topics from the cursor on if no names are given', async () => {
    const topic = await createRawTopic(clean);
    const { topics } = await describePartitions([], {
      limit: 1,
      from: { topicName: topic.name, partitionIndex: 0 },
    });
    assert.deepEqual(
      topics.map(({ name }) => name),
      [topic.name],
    );
  });

  it('returns errors for unknown topics and invalid names', async () => {
    const missing = unique('conformance.missing');
    const { topics } = await describePartitions([missing, '! illegal']);
    assert.deepEqual(
      topics.map(({ name, errorCode, topicId, topicAuthorizedOperations }) => [
        name,
        errorCode,
        topicId,
        topicAuthorizedOperations,
      ]),
      [
        ['! illegal', 17, zeroUuid, everyOperation],
        [missing, 3, zeroUuid, everyOperation],
      ],
    );
  });

  it('returns INVALID_REQUEST for a cursor with an unrequested topic or a negative partition', async () => {
    const topic = await createRawTopic(clean);
    for (const from of [
      { topicName: 'another', partitionIndex: 0 },
      { topicName: topic.name, partitionIndex: -1 },
    ]) {
      const { topics } = await describePartitions([topic.name], { from });
      assert.deepEqual(
        topics.map(({ name, errorCode, partitions }) => [name, errorCode, partitions]),
        [[topic.name, 42, []]],
      );
    }
  });

  async function describePartitions(names: readonly string[], { limit = 2000, from }: Page = {}) {
    const connection = await connectRaw(clean);
    return connection.request(describeTopicPartitionsApi, 0, {
      topics: names.map((name) => ({ name })),
      responsePartitionLimit: limit,
      cursor: from ?? null,
    });
  }
});
