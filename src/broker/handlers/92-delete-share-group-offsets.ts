/** DeleteShareGroupOffsets: deletes the offsets of an empty share group for the listed topics (KIP-932). */
import { errorByCode } from '../../protocol/errors.ts';
import { deleteShareGroupOffsetsApi } from '../../protocol/messages/deleteShareGroupOffsets.ts';
import { zeroUuid } from '../../protocol/schema.ts';
import { on } from '../security/needs.ts';
import { groupHandler } from './groupHandler.ts';

export const deleteShareGroupOffsets = groupHandler({
  api: deleteShareGroupOffsetsApi,
  needs: {
    whole: ({ groupId }) => [on('group', 'delete', groupId)],
    each: [
      {
        asked: 'topics',
        answered: 'responses',
        need: ({ topicName }) => on('topic', 'read', topicName),
        refused: ({ topicName }, errorCode) => ({
          topicName,
          topicId: zeroUuid,
          errorCode,
          errorMessage: errorByCode(errorCode).message,
        }),
      },
    ],
  },
  handle: (shard, request, _context, respond) => shard.deleteShareOffsets(request, respond),
  failed: (_request, errorCode) => ({
    errorCode,
    errorMessage: errorByCode(errorCode).message,
    responses: [],
  }),
});
