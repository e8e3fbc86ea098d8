/**
 * StreamsGroupDescribe: returns the topology, state and members of streams groups that this node coordinates.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { streamsGroupDescribeApi } from '../../../formats/protocol/messages/streamsGroupDescribe.ts';
import { type DescribedStreamsGroup, streamsGroupError } from '../group/streams/describe.ts';
import { topologyTopicNames } from '../group/streams/topology.ts';
import { type ClientPermissions, withAuthorizedOperations } from '../security/permissions.ts';
import { describeGroupsAcls, findGroupShard } from './groupHandler.ts';
import { handler } from './handler.ts';

export const streamsGroupDescribe = handler({
  api: streamsGroupDescribeApi,
  acls: describeGroupsAcls,
  handle(broker, request, { permissions }, respond) {
    const groups = request.groupIds.map((groupId) => {
      const { shard, error } = findGroupShard(broker, groupId);
      if (shard === undefined) return streamsGroupError(error, groupId);
      const group = shard.describeStreamsGroup(groupId, request);
      return hasUnauthorizedTopics(group, permissions)
        ? streamsGroupError(errorCodes.TOPIC_AUTHORIZATION_FAILED, groupId, unauthorizedTopicsMessage)
        : withAuthorizedOperations(group, permissions);
    });
    respond({ groups });
  },
  failed: (request, errorCode) => ({
    groups: request.groupIds.map((groupId) => streamsGroupError(errorCode, groupId)),
  }),
});

const unauthorizedTopicsMessage =
  'The described group uses topics that the client is not authorized to describe.';

function hasUnauthorizedTopics({ topology }: DescribedStreamsGroup, permissions: ClientPermissions): boolean {
  return topologyTopicNames({ subtopologies: topology?.subtopologies ?? [] }).some(
    (name) => !permissions.allows('describe', 'topic', name),
  );
}
