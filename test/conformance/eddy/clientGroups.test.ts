/** Consumer group administration with Eddy's client. */
import assert from 'node:assert/strict';
import { groupsByTopic } from '../../../src/client/groups/groupsOfTopic.ts';
import { isKafkaAtLeast } from '../cluster.ts';
import { collect, openConsumer } from '../platformatic/clients.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { bytes, createTestTopic, openClient, read } from './clients.ts';

describe("group administration with Eddy's client", () => {
  const clean = cleanUp();

  it('alters and deletes committed offsets, and deletes the group', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    await client.produce([0, 1].map((partition) => ({ topic, partition, value: bytes('v') })));
    const groupId = unique('group');
    const committed = async () =>
      (await client.describeGroup(groupId)).partitions.map((item) => [
        item.partition,
        item.committed,
        item.lag,
      ]);
    const result = await client.admin.alterGroupOffsets(groupId, [
      { topic, partition: 0, offset: 0 },
      { topic, partition: 1, offset: 1 },
      { topic: unique('missing'), partition: 0, offset: 1 },
    ]);
    assert.deepEqual(
      result.items.toSorted((a, b) => a.partition - b.partition),
      [0, 1].map((partition) => ({ topic, partition })),
    );
    assert.deepEqual(
      result.failures.map(({ error }) => error.name),
      ['UNKNOWN_TOPIC_OR_PARTITION'],
    );
    assert.deepEqual(await committed(), [
      [0, 0, 1],
      [1, 1, 0],
    ]);
    // A broker lists no groups while it loads a partition of the new offsets topic.
    const groups = await eventually('a complete list of groups', async () => {
      const described = await client.describeGroups();
      return client.isGroupListPartial ? undefined : described;
    });
    const topicGroups = groupsByTopic(groups).get(topic);
    assert.deepEqual(
      topicGroups?.map(({ group, partitions, members }) => [group.groupId, partitions.length, members]),
      [[groupId, 2, 0]],
    );
    const { failures } = await client.admin.deleteGroupOffsets(groupId, [{ topic, partition: 1 }]);
    assert.deepEqual(failures, []);
    assert.deepEqual(await committed(), [[0, 0, 1]]);
    assert.deepEqual([...(await client.admin.deleteGroups([groupId]))], []);
    assert.equal(
      (await client.groups()).some((group) => group.groupId === groupId),
      false,
    );
  });

  it('counts only readable records as lag, and reports deleted records separately', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const groupId = unique('group');
    const produce = async (count: number) =>
      await client.produce(Array.from({ length: count }, () => ({ topic, partition: 0, value: bytes('v') })));
    const commit = async (offset: number) =>
      await client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset }]);
    const progress = async () => {
      const [partition] = (await client.describeGroup(groupId)).partitions;
      return [partition?.start, partition?.committed, partition?.end, partition?.lag, partition?.removed];
    };
    await produce(100);
    await commit(0);
    assert.deepEqual(await progress(), [0, 0, 100, 100, 0]);
    await client.admin.deleteRecords([{ topic, partition: 0, offset: 50 }]);
    assert.deepEqual(await progress(), [50, 0, 100, 50, 50]);

    await client.deleteTopics([topic]);
    await eventually('the recreated topic', async () => {
      await client.createTopic({ name: topic, partitions: 1, replicationFactor: 3 });
      return true;
    });
    await eventually('a successful produce', async () => await produce(10));
    // Simulates a consumer that has not noticed that the topic was recreated.
    await commit(500);
    assert.deepEqual(await progress(), [0, 500, 10, undefined, 0]);
  });

  it('rejects offset changes and deletion of an active group, and removes its members', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    await client.produce([{ topic, partition: 0, value: bytes('v') }]);
    const groupId = unique('used');
    const { waitForCount } = await read(clean, client, { groupId, topics: [topic], from: 'earliest' });
    await waitForCount(1);
    const { items, failures } = await client.admin.alterGroupOffsets(groupId, [
      { topic, partition: 0, offset: 0 },
    ]);
    assert.deepEqual(items, []);
    assert.equal(failures[0]?.error.name, 'UNKNOWN_MEMBER_ID');
    assert.match(failures[0]?.error.message ?? '', /Stop its consumers/);
    const missing = unique('missing');
    const errors = await client.admin.deleteGroups([groupId, missing]);
    assert.deepEqual(
      [...errors].map(([id, error]) => [id, error.name]).toSorted(),
      [
        [groupId, 'NON_EMPTY_GROUP'],
        [missing, 'GROUP_ID_NOT_FOUND'],
      ].toSorted(),
    );
    const subscribed = await client.admin.deleteGroupOffsets(groupId, [{ topic, partition: 0 }]);
    assert.deepEqual(
      subscribed.failures.map(({ error }) => error.name),
      ['GROUP_SUBSCRIBED_TO_TOPIC'],
    );

    const described = await client.describeGroup(groupId);
    const [member] = described.members;
    assert.equal(described.type, 'classic');
    assert.deepEqual(member?.subscribedTopics, [topic]);
    assert.equal(member?.groupInstanceId, undefined);
    const memberId = member?.memberId ?? '';
    const notRemoved = await client.admin.removeMembers(
      groupId,
      [{ memberId }, { memberId: 'nobody' }],
      'test',
    );
    assert.deepEqual(
      notRemoved.map((failed) => [failed.memberId, failed.error.name]),
      [['nobody', 'UNKNOWN_MEMBER_ID']],
    );
    await eventually('the rejoined member with a new ID', async () => {
      const { members } = await client.describeGroup(groupId);
      return members.length === 1 && members[0]?.memberId !== memberId ? true : undefined;
    });
  });

  it('describes and removes a static member by its instance ID', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const groupId = unique('static');
    const consumer = openConsumer(clean, groupId, { groupInstanceId: 'one' });
    await collect(consumer, topic);
    const described = await eventually('the assigned member', async () => {
      const [member] = (await client.describeGroup(groupId)).members;
      return member?.assignment.length === 1 ? member : undefined;
    });
    assert.equal(described.groupInstanceId, 'one');
    assert.deepEqual(described.subscribedTopics, [topic]);
    const failed = await client.admin.removeMembers(groupId, [
      { groupInstanceId: 'one' },
      { groupInstanceId: 'other' },
    ]);
    assert.deepEqual(
      failed.map(({ groupInstanceId, error }) => [groupInstanceId, error.name]),
      [['other', 'UNKNOWN_MEMBER_ID']],
    );
  });

  it('describes a consumer protocol group with its epochs, and rejects changes while it is active', async function () {
    if (!isKafkaAtLeast(4)) this.skip();
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 2);
    const groupId = unique('consumer');
    const consumer = openConsumer(clean, groupId, consumerProtocolOptions);
    await collect(consumer, topic);
    const group = await eventually('the assigned member', async () => {
      const detailed = (await client.describeGroups()).find((detail) => detail.groupId === groupId);
      return detailed?.members[0]?.assignment[0]?.partitions.length === 2 ? detailed : undefined;
    });
    const [member] = group.members;
    assert.equal(group.type, 'consumer');
    assert.ok((group.epoch ?? 0) > 0);
    assert.equal(member?.epoch, group.epoch);
    assert.deepEqual(member?.subscribedTopics, [topic]);
    const { failures } = await client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset: 0 }]);
    assert.match(failures[0]?.error.message ?? '', /Stop its consumers/);
    assert.equal((await client.admin.deleteGroups([groupId])).get(groupId)?.name, 'NON_EMPTY_GROUP');
  });
});

/** With the consumer protocol, the timeouts come from the group's config, so the client must not set them. */
const consumerProtocolOptions = {
  groupProtocol: 'consumer',
  sessionTimeout: undefined,
  rebalanceTimeout: undefined,
  heartbeatInterval: undefined,
} as unknown as Parameters<typeof openConsumer>[2];
