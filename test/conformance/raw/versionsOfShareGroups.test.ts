/**
 * Every version of the admin and inter-broker APIs for share groups (KIP-932), and conflicts with other group
 * types.
 */
import assert from 'node:assert/strict';
import { alterShareGroupOffsetsApi } from '../../../src/formats/protocol/messages/alterShareGroupOffsets.ts';
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { deleteGroupsApi } from '../../../src/formats/protocol/messages/deleteGroups.ts';
import { deleteShareGroupOffsetsApi } from '../../../src/formats/protocol/messages/deleteShareGroupOffsets.ts';
import { deleteShareGroupStateApi } from '../../../src/formats/protocol/messages/deleteShareGroupState.ts';
import { describeGroupsApi } from '../../../src/formats/protocol/messages/describeGroups.ts';
import { describeShareGroupOffsetsApi } from '../../../src/formats/protocol/messages/describeShareGroupOffsets.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { initializeShareGroupStateApi } from '../../../src/formats/protocol/messages/initializeShareGroupState.ts';
import { listGroupsApi } from '../../../src/formats/protocol/messages/listGroups.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { readShareGroupStateApi } from '../../../src/formats/protocol/messages/readShareGroupState.ts';
import { readShareGroupStateSummaryApi } from '../../../src/formats/protocol/messages/readShareGroupStateSummary.ts';
import { shareGroupDescribeApi } from '../../../src/formats/protocol/messages/shareGroupDescribe.ts';
import { shareGroupHeartbeatApi } from '../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { writeShareGroupStateApi } from '../../../src/formats/protocol/messages/writeShareGroupState.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { connectRaw, connectTo, type RawConnection } from './connection.ts';
import { RawMember } from './members.ts';
import { createShareGroup, ShareMember } from './shareMember.ts';
import { batchOf, connectCoordinator, connectLeader, createRawTopic, produce } from './topics.ts';
import { versionsOf } from './versions.ts';

const accept = 1;
const [UNKNOWN_MEMBER_ID, INVALID_REQUEST, NON_EMPTY_GROUP, GROUP_ID_NOT_FOUND, FENCED_LEADER_EPOCH] = [
  25, 42, 68, 69, 74,
] as const;
const [INCONSISTENT_GROUP_PROTOCOL, FENCED_MEMBER_EPOCH, FENCED_STATE_EPOCH] = [23, 110, 124] as const;

describe('every version: share groups', () => {
  const clean = cleanUp();

  async function join() {
    const topic = await createRawTopic(clean);
    const leader = await connectLeader(clean, topic);
    await produce(leader, topic, batchOf(['a', 'b', 'c', 'd']));
    const groupId = await createShareGroup(leader);
    return { topic, groupId, member: await ShareMember.join(clean, groupId, topic) };
  }

  it('ShareGroupHeartbeat v1', async () => {
    const { member } = await join();
    assert.equal((await member.heartbeat()).errorCode, 0);
    assert.equal((await member.heartbeat(null, member.memberEpoch + 1)).errorCode, FENCED_MEMBER_EPOCH);
    assert.equal((await member.heartbeat(null, -3)).errorCode, INVALID_REQUEST);
    assert.equal(
      (await member.heartbeat(null, 0)).errorCode,
      INVALID_REQUEST,
      'a joining member must subscribe to topics',
    );
    assert.equal((await member.heartbeat(null, -1)).errorCode, 0);
    assert.equal((await member.heartbeat()).errorCode, UNKNOWN_MEMBER_ID);
  });

  it('ShareGroupDescribe v1', async () => {
    const { topic, groupId, member } = await join();
    const request = { groupIds: [groupId, unique('nobody')], includeAuthorizedOperations: false };
    const { groups } = await member.coordinator.request(shareGroupDescribeApi, 1, request);
    const result = groups.find((group) => group.groupId === groupId);
    assert.deepEqual([result?.errorCode, result?.groupState, result?.assignorName], [0, 'Stable', 'simple']);
    const [described] = result?.members ?? [];
    assert.deepEqual(described?.subscribedTopicNames, [topic.name]);
    const topicPartitions = [{ topicId: topic.id, topicName: topic.name, partitions: [0] }];
    assert.deepEqual(described?.assignment, { topicPartitions });
  });

  for (const version of versionsOf(describeShareGroupOffsetsApi)) {
    it(`DescribeShareGroupOffsets v${version}`, async () => {
      const { topic, groupId, member } = await join();
      const describe = async (topics: readonly { topicName: string; partitions: number[] }[] | null) => {
        const request = { groups: [{ groupId, topics }] };
        const response = await member.coordinator.request(describeShareGroupOffsetsApi, version, request);
        return response.groups[0]?.topics.flatMap(({ partitions }) => partitions)[0];
      };
      assert.equal((await describe(null))?.startOffset, -1, 'nothing is stored yet');
      await member.fetch();
      assert.equal(await member.acknowledge([0, 1, accept]), 0);
      for (const topics of [null, [{ topicName: topic.name, partitions: [0] }]]) {
        const described = await describe(topics);
        assert.deepEqual([described?.errorCode, described?.lag], [0, version === 0 ? -1 : 2]);
      }
    });
  }

  it('AlterShareGroupOffsets v0 and DeleteShareGroupOffsets v0 require an empty group', async () => {
    const { topic, groupId, member } = await join();
    const { coordinator } = member;
    const alter = (startOffset: number) => {
      const partitions = [{ partitionIndex: 0, startOffset }];
      const topics = [{ topicName: topic.name, partitions }];
      return coordinator.request(alterShareGroupOffsetsApi, 0, { groupId, topics });
    };
    const deleteOffsets = () =>
      coordinator.request(deleteShareGroupOffsetsApi, 0, { groupId, topics: [{ topicName: topic.name }] });
    await member.fetch();
    assert.equal(await member.acknowledge([0, 3, accept]), 0);
    assert.equal((await alter(2)).errorCode, NON_EMPTY_GROUP);
    assert.equal((await deleteOffsets()).errorCode, NON_EMPTY_GROUP);
    await member.leave();
    const altered = await alter(2);
    assert.deepEqual([altered.errorCode, altered.responses[0]?.partitions[0]?.errorCode], [0, 0]);
    const next = await ShareMember.join(clean, groupId, topic);
    assert.deepEqual((await next.fetch()).acquired, ['2-3 x1']);
    assert.equal(await next.acknowledge([2, 3, accept]), 0);
    await next.leave();
    const deleted = await deleteOffsets();
    assert.deepEqual([deleted.errorCode, deleted.responses[0]?.errorCode], [0, 0]);
    const last = await ShareMember.join(clean, groupId, topic);
    assert.deepEqual((await last.fetch()).acquired, ['0-3 x1'], 'the group starts from the beginning');
  });

  it('lists a group by type, and deletes it when it is empty', async () => {
    const { groupId, member } = await join();
    const { coordinator } = member;
    const list = async () => {
      const { groups } = await coordinator.request(listGroupsApi, 5, {
        statesFilter: [],
        typesFilter: ['share'],
      });
      return groups.find((group) => group.groupId === groupId);
    };
    const listed = { groupId, protocolType: 'share', groupState: 'Stable', groupType: 'share' };
    assert.deepEqual(await list(), listed);
    const remove = async () => {
      const { results } = await coordinator.request(deleteGroupsApi, 2, { groupsNames: [groupId] });
      return results[0]?.errorCode;
    };
    assert.equal(await remove(), NON_EMPTY_GROUP);
    await member.leave();
    assert.equal((await list())?.groupState, 'Empty');
    assert.equal(await remove(), 0);
    assert.equal(await list(), undefined);
  });

  it('does not share a group ID with other group types', async () => {
    const { topic, groupId, member } = await join();
    const { coordinator, memberId } = member;
    const classic = await RawMember.connect(clean, groupId);
    assert.equal((await classic.join()).errorCode, INCONSISTENT_GROUP_PROTOCOL);
    assert.equal(await classic.commit(topic, -1), GROUP_ID_NOT_FOUND);
    const joining = {
      groupId,
      memberId,
      memberEpoch: 0,
      rebalanceTimeoutMs: 10_000,
      subscribedTopicNames: [topic.name],
      topicPartitions: [],
    };
    const rejected = await coordinator.request(consumerGroupHeartbeatApi, 1, joining);
    assert.equal(rejected.errorCode, GROUP_ID_NOT_FOUND);
    const { groups } = await coordinator.request(describeGroupsApi, 6, { groups: [groupId] });
    assert.deepEqual([groups[0]?.errorCode, groups[0]?.groupState], [GROUP_ID_NOT_FOUND, 'Dead']);
    const classicGroupId = unique('conformance.group');
    const other = await connectCoordinator(clean, classicGroupId);
    await other.request(offsetCommitApi, 8, {
      groupId: classicGroupId,
      generationIdOrMemberEpoch: -1,
      memberId: '',
      topics: [
        {
          name: topic.name,
          topicId: topic.id,
          partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: null }],
        },
      ],
    });
    const shareJoin = {
      groupId: classicGroupId,
      memberId,
      memberEpoch: 0,
      subscribedTopicNames: [topic.name],
    };
    const response = await other.request(shareGroupHeartbeatApi, 1, shareJoin);
    assert.equal(response.errorCode, GROUP_ID_NOT_FOUND);
  });

  it('initializes, reads, writes, summarizes and deletes the state of a share partition', async () => {
    const topic = await createRawTopic(clean);
    const groupId = unique('conformance.share');
    const shareCoordinator = await connectShareCoordinator(`${groupId}:${topic.id}:0`);
    const stateRequest = (partition: object) => ({
      groupId,
      topics: [{ topicId: topic.id, partitions: [partition] }],
    });
    const firstErrorCode = ({
      results,
    }: {
      results: readonly { partitions: readonly { errorCode: number }[] }[];
    }) => results[0]?.partitions[0]?.errorCode;
    const initialize = async (stateEpoch: number) =>
      firstErrorCode(
        await shareCoordinator.request(
          initializeShareGroupStateApi,
          0,
          stateRequest({ partition: 0, stateEpoch, startOffset: 5 }) as never,
        ),
      );
    const read = async (leaderEpoch: number) =>
      (
        await shareCoordinator.request(
          readShareGroupStateApi,
          0,
          stateRequest({ partition: 0, leaderEpoch }) as never,
        )
      ).results[0]?.partitions[0];
    const write = async (version: number, leaderEpoch: number, firstOffset: number, stateEpoch = 2) => {
      const batch = { firstOffset, lastOffset: firstOffset, deliveryState: 2, deliveryCount: 1 };
      const counted = version >= 1 ? { deliveryCompleteCount: version } : {};
      const state = {
        partition: 0,
        stateEpoch,
        leaderEpoch,
        startOffset: 5,
        ...counted,
        stateBatches: [batch],
      };
      return firstErrorCode(
        await shareCoordinator.request(writeShareGroupStateApi, version, stateRequest(state) as never),
      );
    };
    assert.equal((await read(1))?.errorCode, INVALID_REQUEST, 'the state is not initialized');
    assert.equal(await initialize(2), 0);
    assert.equal(await initialize(1), FENCED_STATE_EPOCH);
    const initialized = await read(3);
    assert.deepEqual([initialized?.errorCode, initialized?.stateEpoch, initialized?.startOffset], [0, 2, 5]);
    for (const version of versionsOf(writeShareGroupStateApi))
      assert.equal(await write(version, 3, 6 + version), 0);
    assert.equal(await write(1, 2, 9), FENCED_LEADER_EPOCH);
    assert.equal(await write(1, 3, 9, 1), FENCED_STATE_EPOCH);
    assert.deepEqual((await read(3))?.stateBatches, [
      { firstOffset: 6, lastOffset: 7, deliveryState: 2, deliveryCount: 1 },
    ]);
    for (const version of versionsOf(readShareGroupStateSummaryApi)) {
      const request = stateRequest({ partition: 0, leaderEpoch: 3 }) as never;
      const { results } = await shareCoordinator.request(readShareGroupStateSummaryApi, version, request);
      const summary = results[0]?.partitions[0];
      assert.deepEqual([summary?.errorCode, summary?.startOffset, summary?.leaderEpoch], [0, 5, 3]);
      assert.equal(summary?.deliveryCompleteCount, version === 0 ? -1 : 1);
    }
    assert.equal(
      firstErrorCode(
        await shareCoordinator.request(deleteShareGroupStateApi, 0, stateRequest({ partition: 0 }) as never),
      ),
      0,
    );
    assert.equal((await read(3))?.errorCode, INVALID_REQUEST);
  });

  /** Connects to the share coordinator for the given key. */
  async function connectShareCoordinator(key: string): Promise<RawConnection> {
    const connection = await connectRaw(clean);
    const find = (keyType: number, coordinatorKeys: readonly string[]) =>
      connection.request(findCoordinatorApi, 6, { keyType, coordinatorKeys });
    const { coordinators } = await find(2, ['no such key']);
    assert.equal(coordinators[0]?.errorCode, INVALID_REQUEST);
    return eventually('the share coordinator', async () => {
      const result = (await find(2, [key])).coordinators[0];
      return result?.errorCode === 0 ? connectTo(clean, `${result.host}:${result.port}`) : undefined;
    });
  }
});
