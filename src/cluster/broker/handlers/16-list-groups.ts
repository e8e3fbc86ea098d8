/**
 * ListGroups: lists the groups that this node coordinates. v4 filters by state (KIP-518), and v5 by type
 * (KIP-848).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { listGroupsApi } from '../../../formats/protocol/messages/listGroups.ts';
import { clusterResourceName } from '../security/resources.ts';
import { handler } from './handler.ts';

export const listGroups = handler({
  api: listGroupsApi,
  acls: {
    filterResponse: (response, permissions) => ({
      ...response,
      groups: response.groups.filter(
        ({ groupId }) =>
          permissions.allows('describe', 'cluster', clusterResourceName) ||
          permissions.allows('describe', 'group', groupId),
      ),
    }),
  },
  handle(broker, request, _context, respond) {
    const filter = { states: request.statesFilter, types: request.typesFilter };
    if (broker.groups.isLoading) {
      respond({ errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS, groups: [] });
      return;
    }
    const groups = [...broker.groups.shards()].flatMap((shard) => shard.listGroups(filter));
    respond({ errorCode: errorCodes.NONE, groups });
  },
  failed: (_request, errorCode) => ({ errorCode, groups: [] }),
});
