/** DeleteGroups: deletes empty groups and their offsets (KIP-229). */
import { deleteGroupsApi } from '../../../formats/protocol/messages/deleteGroups.ts';
import { gather } from '../gather.ts';
import { deletedGroup } from '../group/errorResponses.ts';
import type { DeletedGroup } from '../group/messageTypes.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

export const deleteGroups = handler({
  api: deleteGroupsApi,
  acls: {
    items: [
      {
        requestField: 'groupsNames',
        responseField: 'results',
        required: (groupId) => aclOn('group', 'delete', groupId),
      },
    ],
  },
  handle(broker, request, _context, respond) {
    gather<string, readonly DeletedGroup[]>(
      request.groupsNames,
      (groupId, done) => {
        const { shard, error } = broker.groups.find(groupId);
        if (shard === undefined) done([deletedGroup(groupId, error)]);
        else shard.deleteGroups([groupId], done);
      },
      (results) => respond({ results: results.flat() }),
    );
  },
  failed: (request, errorCode) => ({
    results: request.groupsNames.map((groupId) => deletedGroup(groupId, errorCode)),
  }),
});
