/** ConsumerGroupDescribe: returns the state and members of KIP-848 groups that this node coordinates. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { consumerGroupDescribeApi } from '../../../formats/protocol/messages/consumerGroupDescribe.ts';
import { describedModernGroupError } from '../group/errorResponses.ts';
import type { DescribedConsumerGroup } from '../group/messageTypes.ts';
import { type ClientPermissions, withAuthorizedOperations } from '../security/permissions.ts';
import { describeGroupsAcls, findGroupShard } from './groupHandler.ts';
import { handler } from './handler.ts';

export const consumerGroupDescribe = handler({
  api: consumerGroupDescribeApi,
  acls: describeGroupsAcls,
  handle(broker, { groupIds, includeAuthorizedOperations }, { permissions }, respond) {
    const groups = groupIds.map((groupId) => {
      const { shard, error } = findGroupShard(broker, groupId);
      if (shard === undefined) return describedModernGroupError(error, groupId);
      const group = shard.describeConsumerGroup(groupId, includeAuthorizedOperations);
      return hasUnauthorizedTopics(group, permissions)
        ? describedModernGroupError(errorCodes.TOPIC_AUTHORIZATION_FAILED, groupId, unauthorizedTopicsMessage)
        : withAuthorizedOperations(group, permissions);
    });
    respond({ groups });
  },
  failed: (request, errorCode) => ({
    groups: request.groupIds.map((groupId) => describedModernGroupError(errorCode, groupId)),
  }),
});

export const unauthorizedTopicsMessage =
  'The group has described topic(s) that the client is not authorized to describe.';

function hasUnauthorizedTopics({ members }: DescribedConsumerGroup, permissions: ClientPermissions): boolean {
  return members
    .flatMap(({ assignment, targetAssignment }) => [assignment, targetAssignment])
    .flatMap(({ topicPartitions }) => topicPartitions)
    .some(({ topicName }) => !permissions.allows('describe', 'topic', topicName));
}
