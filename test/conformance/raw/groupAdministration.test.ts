/** How an administrator sees and changes groups in unusual states. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { consumerGroupDescribeApi } from '../../../src/formats/protocol/messages/consumerGroupDescribe.ts';
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { deleteGroupsApi } from '../../../src/formats/protocol/messages/deleteGroups.ts';
import { describeGroupsApi } from '../../../src/formats/protocol/messages/describeGroups.ts';
import { leaveGroupApi } from '../../../src/formats/protocol/messages/leaveGroup.ts';
import { offsetDeleteApi } from '../../../src/formats/protocol/messages/offsetDelete.ts';
import { shareGroupHeartbeatApi } from '../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { txnOffsetCommitApi } from '../../../src/formats/protocol/messages/txnOffsetCommit.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { ConsumerMember } from './consumerMember.ts';
import { connectCoordinator, createRawTopic } from './topics.ts';
import { TransactionalProducer } from './transactionalProducer.ts';

const { NONE, GROUP_ID_NOT_FOUND, INVALID_GROUP_ID, UNKNOWN_MEMBER_ID } = errorCodes;

describe('administration of groups', () => {
  const clean = cleanUp();

  /** Returns a group whose first member owns both partitions, and whose second member has just joined. */
  async function createRebalancingGroup() {
    const topic = await createRawTopic(clean, 2);
    const groupId = unique('conformance.group');
    const coordinator = await connectCoordinator(clean, groupId);
    const [first, second] = [
      new ConsumerMember(coordinator, groupId),
      new ConsumerMember(coordinator, groupId),
    ];
    const waitForPartitions = (member: ConsumerMember, count: number) =>
      eventually(`${count} partitions`, async () => {
        await member.heartbeat();
        return member.partitionsOf(topic).length === count;
      });
    await first.join({ subscribedTopicNames: [topic.name] });
    await waitForPartitions(first, 2);
    await second.join({ subscribedTopicNames: [topic.name] });
    return { groupId, coordinator, first, second, waitForPartitions };
  }

  async function commitInTransaction(groupId: string) {
    const { name, id: topicId } = await createRawTopic(clean);
    const coordinator = await connectCoordinator(clean, groupId);
    const producer = await TransactionalProducer.start(clean);
    assert.equal(await producer.addOffsets(groupId), NONE);
    const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }];
    const request = { ...producer.identity, groupId, topics: [{ name, topicId, partitions }] };
    const { topics } = await coordinator.request(txnOffsetCommitApi, 4, request);
    return { coordinator, producer, errorCode: topics[0]?.partitions[0]?.errorCode };
  }

  it('removes a dynamic member of the consumer protocol, and reassigns its partitions', async () => {
    const { groupId, coordinator, first, second, waitForPartitions } = await createRebalancingGroup();
    const members = [first.memberId, 'unknown'].map((memberId) => ({ memberId, groupInstanceId: null }));
    const response = await coordinator.request(leaveGroupApi, 5, { groupId, members });
    assert.deepEqual(
      response.members.map(({ errorCode }) => errorCode),
      [NONE, UNKNOWN_MEMBER_ID],
    );
    const heartbeat = { groupId, memberId: first.memberId, memberEpoch: first.epoch };
    const { errorCode } = await coordinator.request(consumerGroupHeartbeatApi, 1, heartbeat);
    assert.equal(errorCode, UNKNOWN_MEMBER_ID);
    await waitForPartitions(second, 2);
  });

  it('describes a partition with its owner until the revocation is acknowledged', async () => {
    const { groupId, coordinator, first, waitForPartitions } = await createRebalancingGroup();
    await waitForPartitions(first, 1);
    const request = { groupIds: [groupId], includeAuthorizedOperations: false };
    const { groups } = await coordinator.request(consumerGroupDescribeApi, 1, request);
    const described = groups[0]?.members.find(({ memberId }) => memberId === first.memberId);
    assert.deepEqual(described?.assignment.topicPartitions[0]?.partitions.toSorted(), [0, 1]);
    assert.equal(described?.targetAssignment.topicPartitions[0]?.partitions.length, 1);
  });

  it('finds a group whose only offsets are in a transaction, also after the abort', async () => {
    const groupId = unique('conformance.group');
    const { coordinator, producer, errorCode } = await commitInTransaction(groupId);
    assert.equal(errorCode, NONE);
    const describeState = async () => {
      const { groups } = await coordinator.request(describeGroupsApi, 6, { groups: [groupId] });
      return groups[0]?.groupState;
    };
    assert.equal(await describeState(), 'Empty');
    assert.equal(await producer.end('abort'), NONE);
    await producer.waitForState('CompleteAbort');
    assert.equal(await describeState(), 'Empty');
    const { results } = await coordinator.request(deleteGroupsApi, 2, { groupsNames: [groupId] });
    assert.equal(results[0]?.errorCode, NONE);
    assert.equal(await describeState(), 'Dead');
  });

  it('creates no group with an empty ID in a transaction', async () => {
    assert.equal((await commitInTransaction('')).errorCode, INVALID_GROUP_ID);
  });

  it('does not delete the offsets of a share group with OffsetDelete', async () => {
    const topic = await createRawTopic(clean);
    const groupId = unique('conformance.share');
    const coordinator = await connectCoordinator(clean, groupId);
    const join = { groupId, memberId: randomUUID(), memberEpoch: 0, subscribedTopicNames: [topic.name] };
    await eventually('the share group', async () => {
      return (await coordinator.request(shareGroupHeartbeatApi, 1, join)).errorCode === NONE;
    });
    const topics = [{ name: topic.name, partitions: [{ partitionIndex: 0 }] }];
    const { errorCode } = await coordinator.request(offsetDeleteApi, 0, { groupId, topics });
    assert.equal(errorCode, GROUP_ID_NOT_FOUND);
  });
});
