/**
 * Handles ConsumerGroupDescribe, versions 0 and 1, which returns the current and the target assignment of
 * each member.
 */

import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { operationsOmitted } from '../../security/permissions.ts';
import { groupNotFound } from '../anyGroup.ts';
import { allGroupOperations } from '../describeGroups.ts';
import { describedModernGroupError } from '../errorResponses.ts';
import type { DescribedConsumerGroup } from '../messageTypes.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import type { ConsumerGroup } from './consumerGroup.ts';
import { type ConsumerMember, isClassicMember } from './member.ts';
import { groupByNamedTopic } from './partitions.ts';
import { preferredAssignorName } from './targetAssignment.ts';

/** The values of `MemberType`, which identifies a member's protocol. */
const memberTypes = { classic: 0, consumer: 1 };

export function describeConsumerGroup(
  shard: ShardState,
  groupId: string,
  includeAuthorizedOperations: boolean,
): DescribedConsumerGroup {
  const group = shard.consumerGroups.get(groupId);
  if (group === undefined) {
    const { code, message } = groupNotFound(shard, groupId, 'Consumer');
    return describedModernGroupError(code, groupId, message);
  }
  return {
    errorCode: errorCodes.NONE,
    groupId,
    groupState: group.state,
    groupEpoch: group.epoch,
    assignmentEpoch: group.targetEpoch,
    assignorName: preferredAssignorName(shard.configs, group),
    members: Array.from(group.members.values(), (member) => describeMember(group, member, shard.topics)),
    authorizedOperations: includeAuthorizedOperations ? allGroupOperations : operationsOmitted,
  };
}

function describeMember(
  group: ConsumerGroup,
  member: ConsumerMember,
  topics: TopicDirectory,
): DescribedConsumerGroup['members'][number] {
  const { memberId, metadata, epoch, assigned, pendingRevocation } = member;
  const { instanceId, rackId, clientId, clientHost, subscribedTopicNames, subscribedTopicRegex } = metadata;
  // A member owns a partition until it has acknowledged the revocation.
  const owned = [...assigned.keys(), ...pendingRevocation.keys()];
  return {
    memberId,
    instanceId,
    rackId,
    memberEpoch: epoch,
    clientId,
    clientHost,
    subscribedTopicNames,
    subscribedTopicRegex,
    assignment: { topicPartitions: groupByNamedTopic(owned, topics) },
    targetAssignment: { topicPartitions: groupByNamedTopic(group.target(memberId), topics) },
    memberType: isClassicMember(member) ? memberTypes.classic : memberTypes.consumer,
  };
}
