/** OffsetDelete: deletes a group's offsets for topics that it no longer subscribes to (KIP-496). */
import { offsetDeleteApi } from '../../protocol/messages/offsetDelete.ts';
import { offsetDeleteError } from '../group/errorResponses.ts';
import { on } from '../security/needs.ts';
import { groupHandler } from './groupHandler.ts';

export const offsetDelete = groupHandler({
  api: offsetDeleteApi,
  needs: {
    whole: ({ groupId }) => [on('group', 'delete', groupId)],
    each: [
      {
        asked: 'topics',
        answered: 'topics',
        need: ({ name }) => on('topic', 'read', name),
        refused: ({ name, partitions }, errorCode) => ({
          name,
          partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
        }),
      },
    ],
  },
  handle: (shard, request, _context, respond) => shard.deleteOffsets(request, respond),
  failed: (_request, errorCode) => offsetDeleteError(errorCode),
});
