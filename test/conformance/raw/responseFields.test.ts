/** The response fields that accompany an error: messages, principals and omitted values. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { errorCodes } from '../../../src/formats/protocol/errors.ts';
import { consumerGroupDescribeApi } from '../../../src/formats/protocol/messages/consumerGroupDescribe.ts';
import { createDelegationTokenApi } from '../../../src/formats/protocol/messages/createDelegationToken.ts';
import { describeGroupsApi } from '../../../src/formats/protocol/messages/describeGroups.ts';
import { describeProducersApi } from '../../../src/formats/protocol/messages/describeProducers.ts';
import { describeQuorumApi } from '../../../src/formats/protocol/messages/describeQuorum.ts';
import { joinGroupApi } from '../../../src/formats/protocol/messages/joinGroup.ts';
import { removeRaftVoterApi } from '../../../src/formats/protocol/messages/removeRaftVoter.ts';
import { shareGroupDescribeApi } from '../../../src/formats/protocol/messages/shareGroupDescribe.ts';
import { shareGroupHeartbeatApi } from '../../../src/formats/protocol/messages/shareGroupHeartbeat.ts';
import { streamsGroupDescribeApi } from '../../../src/formats/protocol/messages/streamsGroupDescribe.ts';
import { streamsGroupHeartbeatApi } from '../../../src/formats/protocol/messages/streamsGroupHeartbeat.ts';
import { zeroUuid } from '../../../src/formats/protocol/schema.ts';
import { bootstrapServers } from '../cluster.ts';
import { cleanUp, unique } from '../support.ts';
import { connectRaw } from './connection.ts';
import { connectCoordinator } from './topics.ts';

const operationsOmitted = -0x8000_0000;

describe('fields of error responses', () => {
  const clean = cleanUp();

  it('DescribeProducers explains an unknown topic and an invalid name', async () => {
    const connection = await connectRaw(clean);
    const topics = [unique('conformance.missing'), 'a b'].map((name) => ({ name, partitionIndexes: [0] }));
    const response = await connection.request(describeProducersApi, 0, { topics });
    const [unknown, invalid] = response.topics.flatMap(({ partitions }) => partitions);
    assert.equal(unknown?.errorCode, errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
    assert.match(unknown.errorMessage ?? '', /topic/);
    assert.equal(invalid?.errorCode, errorCodes.INVALID_TOPIC_EXCEPTION);
    assert.match(invalid.errorMessage ?? '', /'a b'/);
  });

  it('DescribeQuorum explains an unknown partition, and reports no quorum for it', async () => {
    const connection = await connectRaw(clean);
    const topics = [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 1 }] }];
    const response = await connection.request(describeQuorumApi, 2, { topics });
    const partition = response.topics[0]?.partitions[0];
    assert.equal(partition?.errorCode, errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
    assert.match(partition.errorMessage ?? '', /partition/);
    assert.deepEqual([partition.highWatermark, partition.currentVoters, response.nodes], [0, [], []]);
  });

  it('RemoveRaftVoter names a wrong cluster ID', async () => {
    const connection = await connectRaw(clean);
    const request = { clusterId: 'another', voterId: 77, voterDirectoryId: zeroUuid };
    const response = await connection.request(removeRaftVoterApi, 0, request);
    assert.equal(response.errorCode, errorCodes.INCONSISTENT_CLUSTER_ID);
    assert.match(response.errorMessage ?? '', /"another"/);
  });

  it('CreateDelegationToken names the owner and the requester', async () => {
    const connection = await connectRaw(clean);
    const getPrincipals = async (version: number, ownerPrincipalName: string) => {
      const owner = { ownerPrincipalType: ownerPrincipalName && 'User', ownerPrincipalName };
      const request = { ...owner, renewers: [], maxLifetimeMs: 1000 };
      const response = await connection.request(createDelegationTokenApi, version, request);
      return [
        `${response.principalType}:${response.principalName}`,
        `${response.tokenRequesterPrincipalType}:${response.tokenRequesterPrincipalName}`,
      ];
    };
    assert.deepEqual(await getPrincipals(2, ''), ['User:ANONYMOUS', ':']);
    assert.deepEqual(await getPrincipals(3, 'anna'), ['User:anna', 'User:ANONYMOUS']);
  });

  it('JoinGroup has a null protocol name from version 7', async () => {
    const groupId = unique('conformance.group');
    const coordinator = await connectCoordinator(clean, groupId);
    const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }];
    const request = { groupId, sessionTimeoutMs: 1, memberId: '', protocolType: 'consumer', protocols };
    assert.equal((await coordinator.request(joinGroupApi, 6, request)).protocolName, '');
    assert.equal((await coordinator.request(joinGroupApi, 7, request)).protocolName, null);
  });

  it('DescribeGroups omits the authorized operations of a group that is not found', async () => {
    const groupId = unique('conformance.group');
    const coordinator = await connectCoordinator(clean, groupId);
    const request = { groups: [groupId], includeAuthorizedOperations: true };
    const [dead] = (await coordinator.request(describeGroupsApi, 5, request)).groups;
    assert.deepEqual([dead?.errorCode, dead?.authorizedOperations], [errorCodes.NONE, 3400]);
    const [missing] = (await coordinator.request(describeGroupsApi, 6, request)).groups;
    assert.equal(missing?.errorCode, errorCodes.GROUP_ID_NOT_FOUND);
    assert.equal(missing.authorizedOperations, operationsOmitted);
  });

  it('ShareGroupDescribe explains that a broker is not the coordinator', async () => {
    const request = { groupIds: [unique('conformance.share')], includeAuthorizedOperations: false };
    const responses = await Promise.all(
      bootstrapServers().map(async (_, index) =>
        (await connectRaw(clean, index)).request(shareGroupDescribeApi, 1, request),
      ),
    );
    const group = responses
      .flatMap(({ groups }) => groups)
      .find(({ errorCode }) => errorCode === errorCodes.NOT_COORDINATOR);
    assert.match(group?.errorMessage ?? '', /coordinator/);
  });

  it('ShareGroupHeartbeat explains an empty group ID', async () => {
    const connection = await connectRaw(clean);
    const request = { groupId: '', memberId: randomUUID(), memberEpoch: 0, subscribedTopicNames: ['t'] };
    const { errorCode, errorMessage } = await connection.request(shareGroupHeartbeatApi, 1, request);
    assert.deepEqual([errorCode, errorMessage], [errorCodes.INVALID_REQUEST, "GroupId can't be empty."]);
  });

  it('StreamsGroupHeartbeat has an empty status list', async () => {
    const connection = await connectRaw(clean);
    const request = { groupId: '', memberId: randomUUID(), memberEpoch: 1, endpointInformationEpoch: 0 };
    const { errorCode, status } = await connection.request(streamsGroupHeartbeatApi, 0, request);
    assert.deepEqual([errorCode, status], [errorCodes.INVALID_REQUEST, []]);
  });

  for (const api of [consumerGroupDescribeApi, shareGroupDescribeApi, streamsGroupDescribeApi]) {
    it(`${api.name} rejects an empty group ID`, async () => {
      const connection = await connectRaw(clean);
      const request = { groupIds: [''], includeAuthorizedOperations: false };
      const { groups } = await connection.request(api, api.minVersion, request);
      assert.equal(groups[0]?.errorCode, errorCodes.INVALID_GROUP_ID);
    });
  }
});
