/**
 * Every version of the consumer protocol APIs (KIP-848). A member joins, is described, commits and leaves.
 */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { consumerGroupDescribeApi } from '../../../src/formats/protocol/messages/consumerGroupDescribe.ts';
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { describeGroupsApi } from '../../../src/formats/protocol/messages/describeGroups.ts';
import { listGroupsApi } from '../../../src/formats/protocol/messages/listGroups.ts';
import { offsetCommitApi } from '../../../src/formats/protocol/messages/offsetCommit.ts';
import { offsetFetchApi } from '../../../src/formats/protocol/messages/offsetFetch.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { connectCoordinator, createRawTopic } from './topics.ts';
import { versionsOf } from './versions.ts';

describe('every version: consumer protocol groups', () => {
  const clean = cleanUp();

  async function join(version = 1) {
    const topic = await createRawTopic(clean, 2);
    const groupId = unique('conformance.group');
    const coordinator = await connectCoordinator(clean, groupId);
    const memberId: string = randomUUID();
    const joining = {
      groupId,
      memberId,
      memberEpoch: 0,
      rebalanceTimeoutMs: 10_000,
      subscribedTopicNames: [topic.name],
      topicPartitions: [],
    };
    let response = await coordinator.request(consumerGroupHeartbeatApi, version, joining);
    assert.deepEqual([response.errorCode, response.errorMessage, response.memberId], [0, null, memberId]);
    const assignment = await eventually('an assignment', async () => {
      if (response.assignment?.topicPartitions.length) return response.assignment;
      const { memberEpoch } = response;
      response = await coordinator.request(consumerGroupHeartbeatApi, version, {
        groupId,
        memberId,
        memberEpoch,
      });
      return response.assignment?.topicPartitions.length ? response.assignment : undefined;
    });
    assert.deepEqual(assignment.topicPartitions, [{ topicId: topic.id, partitions: [0, 1] }]);
    return { topic, groupId, coordinator, memberId, memberEpoch: response.memberEpoch };
  }

  for (const version of versionsOf(consumerGroupHeartbeatApi)) {
    it(`ConsumerGroupHeartbeat v${version}`, async () => {
      const { groupId, coordinator, memberId, memberEpoch } = await join(version);
      const heartbeat = async (epoch: number, id = memberId) => {
        const request = { groupId, memberId: id, memberEpoch: epoch };
        return (await coordinator.request(consumerGroupHeartbeatApi, version, request)).errorCode;
      };
      assert.equal(await heartbeat(memberEpoch), 0);
      assert.equal(await heartbeat(memberEpoch + 1), 110, 'FENCED_MEMBER_EPOCH');
      assert.equal(await heartbeat(memberEpoch, 'nobody'), 25, 'UNKNOWN_MEMBER_ID');
      assert.equal(await heartbeat(-1), 0);
      assert.equal(await heartbeat(memberEpoch), 25, 'it has left');
      assert.equal(await heartbeat(-3), 42, 'INVALID_REQUEST');
      const withoutGroupId = { groupId: '', memberId, memberEpoch };
      const rejected = await coordinator.request(consumerGroupHeartbeatApi, version, withoutGroupId);
      assert.deepEqual([rejected.errorCode, rejected.errorMessage], [42, "GroupId can't be empty."]);
    });
  }

  for (const version of versionsOf(consumerGroupDescribeApi)) {
    it(`ConsumerGroupDescribe v${version}`, async () => {
      const { topic, groupId, coordinator, memberId, memberEpoch } = await join();
      const { groups } = await coordinator.request(consumerGroupDescribeApi, version, {
        groupIds: [groupId],
      });
      const [group] = groups;
      assert.deepEqual([group?.errorCode, group?.groupState, group?.assignorName], [0, 'Stable', 'uniform']);
      const [member] = group?.members ?? [];
      assert.deepEqual([member?.memberId, member?.memberEpoch], [memberId, memberEpoch]);
      assert.deepEqual(member?.subscribedTopicNames, [topic.name]);
      const assigned = [{ topicId: topic.id, topicName: topic.name, partitions: [0, 1] }];
      assert.deepEqual(member?.assignment.topicPartitions, assigned);
      assert.deepEqual(member?.targetAssignment.topicPartitions, assigned);
      assert.equal(member?.memberType, version >= 1 ? 1 : -1);
    });
  }

  it('lists a group by type, and does not describe it as a classic group', async () => {
    const { groupId, coordinator } = await join();
    const { groups } = await coordinator.request(listGroupsApi, 5, { typesFilter: ['consumer'] });
    const listed = groups.find((group) => group.groupId === groupId);
    assert.deepEqual(listed, {
      groupId,
      protocolType: 'consumer',
      groupState: 'Stable',
      groupType: 'consumer',
    });
    const described = await coordinator.request(describeGroupsApi, 6, { groups: [groupId] });
    const [group] = described.groups;
    assert.deepEqual(
      [group?.errorCode, group?.groupState, group?.errorMessage],
      [69, 'Dead', `Group ${groupId} is not a classic group.`],
    );
    const missing = unique('conformance.group');
    const other = await connectCoordinator(clean, missing);
    const response = await other.request(consumerGroupDescribeApi, 1, { groupIds: [missing] });
    assert.equal(response.groups[0]?.errorCode, 69, 'GROUP_ID_NOT_FOUND');
  });

  it('validates the member epoch of OffsetCommit and OffsetFetch', async () => {
    const { topic, groupId, coordinator, memberId, memberEpoch } = await join();
    const partitions = [{ partitionIndex: 0, committedOffset: 3, committedMetadata: null }];
    const commit = async (generationIdOrMemberEpoch: number) => {
      const topics = [{ name: topic.name, topicId: topic.id, partitions }];
      const request = { groupId, memberId, generationIdOrMemberEpoch, topics };
      const response = await coordinator.request(offsetCommitApi, 9, request);
      return response.topics[0]?.partitions[0]?.errorCode;
    };
    assert.equal(await commit(memberEpoch), 0);
    assert.equal(await commit(memberEpoch + 1), 113, 'STALE_MEMBER_EPOCH');
    const fetch = async (epoch: number) => {
      const groupRequest = { groupId, memberId, memberEpoch: epoch, topics: null };
      return (await coordinator.request(offsetFetchApi, 9, { groups: [groupRequest] })).groups[0];
    };
    assert.equal((await fetch(memberEpoch))?.topics[0]?.partitions[0]?.committedOffset, 3);
    assert.equal((await fetch(memberEpoch + 1))?.errorCode, 113, 'STALE_MEMBER_EPOCH');
  });
});
