/** DeleteShareGroupOffsets: deletes the offsets of an empty share group for the listed topics (KIP-932). */
import { errorByCode } from '../../../formats/protocol/errors.ts';
import { deleteShareGroupOffsetsApi } from '../../../formats/protocol/messages/deleteShareGroupOffsets.ts';
import { zeroUuid } from '../../../formats/protocol/schema.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { groupHandler } from './groupHandler.ts';

export const deleteShareGroupOffsets = groupHandler({
  api: deleteShareGroupOffsetsApi,
  acls: {
    request: ({ groupId }) => [aclOn('group', 'delete', groupId)],
    items: [
      {
        requestField: 'topics',
        responseField: 'responses',
        required: ({ topicName }) => aclOn('topic', 'read', topicName),
        errorItem: ({ topicName }, errorCode) => ({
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
