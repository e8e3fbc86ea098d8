/** Streams groups with raw requests (KIP-1071): internal topics, task assignment and errors. */
import assert from 'node:assert/strict';
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { deleteGroupsApi } from '../../../src/formats/protocol/messages/deleteGroups.ts';
import { describeGroupsApi } from '../../../src/formats/protocol/messages/describeGroups.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { listGroupsApi } from '../../../src/formats/protocol/messages/listGroups.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { streamsGroupDescribeApi } from '../../../src/formats/protocol/messages/streamsGroupDescribe.ts';
import { streamsGroupHeartbeatApi } from '../../../src/formats/protocol/messages/streamsGroupHeartbeat.ts';
import { streamsGroupTopologyDescriptionUpdateApi } from '../../../src/formats/protocol/messages/streamsGroupTopologyDescriptionUpdate.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { StreamsMember, setUpWordCount } from './streamsMember.ts';
import { createRawTopic, describeTopic } from './topics.ts';
import { versionsOf } from './versions.ts';

describe('streams groups: every version', () => {
  const clean = cleanUp();

  for (const version of versionsOf(streamsGroupHeartbeatApi)) {
    it(`StreamsGroupHeartbeat v${version}`, async () => {
      const { groupId, topology } = await setUpWordCount(clean);
      const member = await StreamsMember.connect(clean, groupId);
      const joined = await member.join(topology, {}, version);
      assert.deepEqual([joined.errorCode, joined.errorMessage, joined.memberId], [0, null, member.memberId]);
      assert.deepEqual([joined.memberEpoch, joined.heartbeatIntervalMs], [2, 5_000]);
      assert.deepEqual(
        [joined.taskOffsetIntervalMs, joined.acceptableRecoveryLag],
        [60_000, version ? 10_000 : -1],
      );
      assert.deepEqual([joined.activeTasks, joined.standbyTasks, joined.warmupTasks], [[], [], []]);
      assert.deepEqual([joined.endpointInformationEpoch, joined.partitionsByUserEndpoint], [0, []]);
      await member.waitForTasks(4);
      assert.deepEqual(member.active, ['0_0', '0_1', '1_0', '1_1']);
      const error = async (overrides: Parameters<typeof member.heartbeat>[0]) =>
        (await member.heartbeat(overrides, version)).errorCode;
      assert.equal(await error({ memberEpoch: member.epoch + 1 }), 110, 'FENCED_MEMBER_EPOCH');
      assert.equal(await error({ memberId: 'nobody' }), 25, 'UNKNOWN_MEMBER_ID');
      assert.equal(await error({ memberEpoch: -1 }), 0);
      assert.equal(await error({}), 25, 'it has left');
    });
  }

  for (const version of versionsOf(streamsGroupDescribeApi)) {
    it(`StreamsGroupDescribe v${version}`, async () => {
      const { groupId, words, topology } = await setUpWordCount(clean);
      const member = await StreamsMember.connect(clean, groupId);
      await member.join(topology, { userEndpoint: { host: 'one', port: 65_000 } });
      await member.waitForTasks(4);
      const request = { groupIds: [groupId], includeAuthorizedOperations: false };
      const overrides = version >= 1 ? { includeTopologyDescription: true } : {};
      const response = await member.connection.request(streamsGroupDescribeApi, version, {
        ...request,
        ...overrides,
      });
      const [group] = response.groups;
      assert.deepEqual([group?.errorCode, group?.groupState, group?.groupEpoch], [0, 'Stable', member.epoch]);
      assert.equal(group?.assignorName, version >= 1 ? 'sticky' : null);
      assert.deepEqual([group?.topologyDescription, group?.topologyDescriptionStatus], [null, version]);
      const [reading, counting] = group?.topology?.subtopologies ?? [];
      assert.deepEqual([reading?.sourceTopics, reading?.repartitionSourceTopics], [[words.name], []]);
      const [repartition] = counting?.repartitionSourceTopics ?? [];
      assert.deepEqual([repartition?.name, repartition?.partitions], [`${groupId}-words-repartition`, 2]);
      const [described] = group?.members ?? [];
      assert.deepEqual([described?.memberId, described?.memberEpoch], [member.memberId, member.epoch]);
      assert.deepEqual(described?.userEndpoint, { host: 'one', port: 65_000 });
      assert.deepEqual(described?.assignment, member.tasks);
      assert.deepEqual(described?.targetAssignment, member.tasks);
    });
  }

  it('reject a topology description update as unsupported', async () => {
    const { groupId } = await setUpWordCount(clean);
    const { connection, memberId } = await StreamsMember.connect(clean, groupId);
    const topologyDescription = { subtopologies: [], globalStores: [] };
    const request = { groupId, memberId, topologyEpoch: 0, topologyDescription };
    const response = await connection.request(streamsGroupTopologyDescriptionUpdateApi, 0, request);
    assert.equal(response.errorCode, 35, 'UNSUPPORTED_VERSION');
  });
});

describe('streams groups: topics', () => {
  const clean = cleanUp();

  it('creates the repartition and changelog topics', async () => {
    const { groupId, topology } = await setUpWordCount(clean);
    const member = await StreamsMember.connect(clean, groupId);
    const { status } = await member.join(topology);
    assert.deepEqual(
      status?.map(({ statusCode }) => statusCode),
      [3],
      'MISSING_INTERNAL_TOPICS',
    );
    assert.match(status?.[0]?.statusDetail ?? '', /^Internal topics are missing: /);
    for (const name of [`${groupId}-words-repartition`, `${groupId}-counts-changelog`]) {
      await eventually(name, () => describeTopic(member.connection, name, 2));
    }
    await member.waitForTasks(4);
    assert.deepEqual((await member.heartbeat()).status, []);
  });

  it('reports missing source topics and assigns no tasks', async () => {
    const { groupId, topology } = await setUpWordCount(clean);
    const missing = unique('conformance.later');
    const [reading, counting] = topology.subtopologies;
    assert.ok(reading && counting);
    const waiting = { ...topology, subtopologies: [{ ...reading, sourceTopics: [missing] }, counting] };
    const member = await StreamsMember.connect(clean, groupId);
    const { status, activeTasks } = await member.join(waiting);
    const result = [{ statusCode: 1, statusDetail: `Source topics ${missing} are missing.` }];
    assert.deepEqual([status, activeTasks], [result, []]);
  });

  it('requires copartitioned topics to have the same partition count', async () => {
    const { groupId, words, topology } = await setUpWordCount(clean);
    const names = await createRawTopic(clean, 3);
    const [reading] = topology.subtopologies;
    assert.ok(reading);
    const joined = {
      ...reading,
      sourceTopics: [words.name, names.name],
      repartitionSinkTopics: [],
      copartitionGroups: [{ sourceTopics: [0, 1], sourceTopicRegex: [], repartitionSourceTopics: [] }],
    };
    const member = await StreamsMember.connect(clean, groupId);
    const { status } = await member.join({ ...topology, subtopologies: [joined] });
    assert.equal(status?.[0]?.statusCode, 2, 'INCORRECTLY_PARTITIONED_TOPICS');
    assert.match(status?.[0]?.statusDetail ?? '', /do not have the same number of partitions/);
  });
});

describe('streams groups: tasks', () => {
  const clean = cleanUp();

  it('reassigns a task only after its owner has revoked it', async () => {
    const { groupId, topology } = await setUpWordCount(clean);
    const first = await StreamsMember.connect(clean, groupId);
    await first.join(topology);
    await first.waitForTasks(4);
    const second = await StreamsMember.connect(clean, groupId);
    const { activeTasks } = await second.join(topology);
    assert.deepEqual(activeTasks, []);
    const before = first.tasks;
    const result = await first.heartbeat();
    assert.equal(first.active.length, 2);
    assert.ok(result.memberEpoch < second.epoch, 'it stays in its epoch until it has revoked the tasks');
    assert.deepEqual(
      (await second.heartbeat()).activeTasks,
      null,
      'the first member has not confirmed the revocation',
    );
    assert.equal((await first.heartbeat(before)).memberEpoch, result.memberEpoch);
    assert.deepEqual((await second.heartbeat()).activeTasks, null);
    assert.equal((await first.heartbeat()).memberEpoch, second.epoch);
    await second.waitForTasks(2);
    assert.deepEqual([...first.active, ...second.active].sort(), ['0_0', '0_1', '1_0', '1_1']);
  });

  it('assigns standby tasks to other processes, which take over when the owner leaves', async () => {
    const { groupId, topology } = await setUpWordCount(clean, { 'streams.num.standby.replicas': '1' });
    const first = await StreamsMember.connect(clean, groupId);
    await first.join(topology);
    await first.waitForTasks(4);
    assert.deepEqual(first.standby, [], 'no standby in the process of the active task');
    const second = await StreamsMember.connect(clean, groupId);
    await second.join(topology);
    await eventually('the standby tasks', async () => {
      await first.heartbeat();
      await second.heartbeat();
      return first.standby.length + second.standby.length === 2 ? true : undefined;
    });
    const stateful = (tasks: readonly string[]) => tasks.filter((task) => task.startsWith('1_'));
    assert.deepEqual(second.standby, stateful(first.active));
    assert.equal((await first.heartbeat({ memberEpoch: -1 })).errorCode, 0);
    await second.waitForTasks(4);
    assert.deepEqual(second.standby, []);
  });

  it('retains the tasks of a static member that leaves temporarily', async () => {
    const { groupId, topology } = await setUpWordCount(clean);
    const before = await StreamsMember.connect(clean, groupId, { instanceId: 'one', processId: 'p' });
    await before.join(topology);
    await before.waitForTasks(4);
    const after = await StreamsMember.connect(clean, groupId, { instanceId: 'one', processId: 'p' });
    assert.equal((await after.join(topology)).errorCode, 111, 'UNRELEASED_INSTANCE_ID');
    assert.equal((await before.heartbeat({ memberEpoch: -2 })).errorCode, 0);
    const rejoined = await after.join(topology);
    assert.deepEqual([rejoined.errorCode, after.active], [0, ['0_0', '0_1', '1_0', '1_1']]);
    assert.equal((await before.heartbeat()).errorCode, 82, 'FENCED_INSTANCE_ID');
  });

  it('reports the partitions of each interactive query endpoint', async () => {
    const { groupId, words, topology } = await setUpWordCount(clean);
    const member = await StreamsMember.connect(clean, groupId);
    await member.join(topology, { userEndpoint: { host: 'one', port: 8080 } });
    await member.waitForTasks(4);
    const { partitionsByUserEndpoint, endpointInformationEpoch } = await member.heartbeat();
    const [endpoint] = partitionsByUserEndpoint ?? [];
    assert.deepEqual(endpoint?.userEndpoint, { host: 'one', port: 8080 });
    assert.deepEqual(
      endpoint?.activePartitions.map(({ topic }) => topic).sort(),
      [`${groupId}-words-repartition`, words.name].sort(),
    );
    assert.equal((await member.heartbeat({ endpointInformationEpoch })).partitionsByUserEndpoint, null);
  });

  it("forwards a member's shutdown request to the other members", async () => {
    const { groupId, topology } = await setUpWordCount(clean);
    const [first, second] = [
      await StreamsMember.connect(clean, groupId),
      await StreamsMember.connect(clean, groupId),
    ];
    await first.join(topology);
    await second.join(topology);
    await first.heartbeat({ shutdownApplication: true });
    const { status } = await second.heartbeat();
    assert.ok(
      status?.some(({ statusCode }) => statusCode === 4),
      'SHUTDOWN_APPLICATION',
    );
  });
});

describe('streams groups: administration and other protocols', () => {
  const clean = cleanUp();

  it('lists a group by type, and deletes it when it is empty', async () => {
    const { groupId, topology } = await setUpWordCount(clean);
    const member = await StreamsMember.connect(clean, groupId);
    const { connection } = member;
    await member.join(topology);
    await member.waitForTasks(4);
    const listed = async () => {
      const { groups } = await connection.request(listGroupsApi, 5, { typesFilter: ['streams'] });
      return groups.find((group) => group.groupId === groupId);
    };
    const expected = { groupId, protocolType: 'streams', groupState: 'Stable', groupType: 'streams' };
    assert.deepEqual(await listed(), expected);
    const remove = async () =>
      (await connection.request(deleteGroupsApi, 2, { groupsNames: [groupId] })).results[0]?.errorCode;
    assert.equal(await remove(), 68, 'NON_EMPTY_GROUP');
    await member.heartbeat({ memberEpoch: -1 });
    assert.equal((await listed())?.groupState, 'Empty');
    assert.equal(await remove(), 0);
    assert.equal(await listed(), undefined);
  });

  it('rejects members of other protocols', async () => {
    const { groupId, topology, words } = await setUpWordCount(clean);
    const member = await StreamsMember.connect(clean, groupId);
    await member.join(topology);
    const { connection, memberId } = member;
    const consumer = await connection.request(consumerGroupHeartbeatApi, 1, {
      groupId,
      memberId,
      memberEpoch: 0,
      rebalanceTimeoutMs: 1_000,
      subscribedTopicNames: [words.name],
      topicPartitions: [],
    });
    const result = [consumer.errorCode, consumer.errorMessage];
    assert.deepEqual(result, [69, `Group ${groupId} is not a consumer group.`]);
    const classic = await connection.request(joinGroupApi, 8, {
      groupId,
      sessionTimeoutMs: 10_000,
      rebalanceTimeoutMs: 10_000,
      memberId: '',
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: Buffer.alloc(0) }],
    });
    assert.equal(classic.errorCode, 23, 'INCONSISTENT_GROUP_PROTOCOL');
    const { groups } = await connection.request(describeGroupsApi, 6, { groups: [groupId] });
    assert.equal(groups[0]?.errorMessage, `Group ${groupId} is not a classic group.`);
  });

  it('validates the member epoch of offset commits', async () => {
    const { groupId, topology, words } = await setUpWordCount(clean);
    const member = await StreamsMember.connect(clean, groupId);
    await member.join(topology);
    await member.waitForTasks(4);
    const partitions = [{ partitionIndex: 0, committedOffset: 3, committedMetadata: null }];
    const commit = async (memberId: string, generationIdOrMemberEpoch: number, version = 9) => {
      const topics = [{ name: words.name, topicId: words.id, partitions }];
      const request = { groupId, memberId, generationIdOrMemberEpoch, topics };
      const response = await member.connection.request(offsetCommitApi, version, request);
      return response.topics[0]?.partitions[0]?.errorCode;
    };
    assert.equal(await commit(member.memberId, member.epoch), 0);
    assert.equal(await commit(member.memberId, member.epoch + 1), 113, 'STALE_MEMBER_EPOCH');
    assert.equal(await commit(member.memberId, 1), 113, 'it did not have the task then');
    assert.equal(await commit('', -1), 25, 'UNKNOWN_MEMBER_ID');
    assert.equal(await commit(member.memberId, member.epoch, 8), 35, 'UNSUPPORTED_VERSION');
    await member.heartbeat({ memberEpoch: -1 });
    assert.equal(await commit('', -1), 0, 'an admin client can commit to an empty group');
  });
});
