/** DescribeGroups: returns the state and members of groups that this node coordinates. */
import { describeGroupsApi } from '../../../formats/protocol/messages/describeGroups.ts';
import { describedGroupError } from '../group/errorResponses.ts';
import { withAuthorizedOperations } from '../security/permissions.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

export const describeGroups = handler({
  api: describeGroupsApi,
  acls: {
    items: [
      {
        requestField: 'groups',
        responseField: 'groups',
        required: (groupId) => aclOn('group', 'describe', groupId),
      },
    ],
  },
  handle(broker, request, { apiVersion, permissions }, respond) {
    const options = { apiVersion, includeAuthorizedOperations: request.includeAuthorizedOperations };
    const groups = request.groups.flatMap((groupId) => {
      const { shard, error } = broker.groups.find(groupId);
      if (shard === undefined) return [describedGroupError(error, groupId)];
      return shard.describeGroups([groupId], options);
    });
    respond({ groups: groups.map((group) => withAuthorizedOperations(group, permissions)) });
  },
  failed: (request, errorCode) => ({
    groups: request.groups.map((groupId) => describedGroupError(errorCode, groupId)),
  }),
});
