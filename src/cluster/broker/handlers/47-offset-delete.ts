/** OffsetDelete: deletes a group's offsets for topics that it no longer subscribes to (KIP-496). */
import { offsetDeleteApi } from '../../../formats/protocol/messages/offsetDelete.ts';
import { offsetDeleteError } from '../group/errorResponses.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { groupHandler } from './groupHandler.ts';

export const offsetDelete = groupHandler({
  api: offsetDeleteApi,
  acls: {
    request: ({ groupId }) => [aclOn('group', 'delete', groupId)],
    items: [
      {
        requestField: 'topics',
        responseField: 'topics',
        required: ({ name }) => aclOn('topic', 'read', name),
        errorItem: ({ name, partitions }, errorCode) => ({
          name,
          partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
        }),
      },
    ],
  },
  handle: (shard, request, _context, respond) => shard.deleteOffsets(request, respond),
  failed: (_request, errorCode) => offsetDeleteError(errorCode),
});
