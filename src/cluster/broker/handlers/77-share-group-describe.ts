/** ShareGroupDescribe: returns the state and members of share groups that this node coordinates (KIP-932). */
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import { shareGroupDescribeApi } from '../../../formats/protocol/messages/shareGroupDescribe.ts';
import { describedModernGroupError } from '../group/errorResponses.ts';
import { withAuthorizedOperations } from '../security/permissions.ts';
import { unauthorizedTopicsMessage } from './69-consumer-group-describe.ts';
import { describeGroupsAcls, findGroupShard } from './groupHandler.ts';
import { handler } from './handler.ts';

export const shareGroupDescribe = handler({
  api: shareGroupDescribeApi,
  acls: describeGroupsAcls,
  handle(broker, { groupIds, includeAuthorizedOperations }, { permissions }, respond) {
    const groups = groupIds.map((groupId) => {
      const { shard, error } = findGroupShard(broker, groupId);
      if (shard === undefined) return describedModernGroupError(error, groupId, getErrorMessage(error));
      const group = shard.describeShareGroup(groupId, includeAuthorizedOperations);
      const topics = group.members.flatMap(({ assignment }) => assignment.topicPartitions);
      return topics.every(({ topicName }) => permissions.allows('describe', 'topic', topicName))
        ? withAuthorizedOperations(group, permissions)
        : describedModernGroupError(
            errorCodes.TOPIC_AUTHORIZATION_FAILED,
            groupId,
            unauthorizedTopicsMessage,
          );
    });
    respond({ groups });
  },
  failed: (request, errorCode) => ({
    groups: request.groupIds.map((groupId) =>
      describedModernGroupError(errorCode, groupId, getErrorMessage(errorCode)),
    ),
  }),
});
