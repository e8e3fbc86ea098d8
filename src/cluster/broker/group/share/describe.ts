/** Handles ShareGroupDescribe, version 1, which returns a share group's members and their assignments. */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import { operationsOmitted } from '../../security/permissions.ts';
import { groupByNamedTopic } from '../consumer/partitions.ts';
import { allGroupOperations } from '../describeGroups.ts';
import { describedModernGroupError } from '../errorResponses.ts';
import type { DescribedShareGroup } from '../messageTypes.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import { findShareGroup } from './membership.ts';
import type { ShareMember } from './shareGroup.ts';
import { simpleAssignorName } from './simpleAssignor.ts';

export function describeShareGroup(
  shard: ShardState,
  groupId: string,
  includeAuthorizedOperations: boolean,
): DescribedShareGroup {
  try {
    const group = findShareGroup(shard, groupId, false);
    return {
      errorCode: errorCodes.NONE,
      groupId,
      groupState: group.state,
      groupEpoch: group.epoch,
      assignmentEpoch: group.targetEpoch,
      assignorName: simpleAssignorName,
      members: Array.from(group.members.values(), (member) => describeMember(member, shard.topics)),
      authorizedOperations: includeAuthorizedOperations ? allGroupOperations : operationsOmitted,
    };
  } catch (error) {
    const { code, message } = ApiError.from(error);
    return describedModernGroupError(code, groupId, message);
  }
}

function describeMember(
  { memberId, epoch, metadata, partitions }: ShareMember,
  topics: TopicDirectory,
): DescribedShareGroup['members'][number] {
  const topicPartitions = groupByNamedTopic(partitions, topics);
  return { memberId, memberEpoch: epoch, ...metadata, assignment: { topicPartitions } };
}
