/** AlterShareGroupOffsets: sets the start offsets of an empty share group (KIP-932). */
import { errorByCode } from '../../../formats/protocol/errors.ts';
import { alterShareGroupOffsetsApi } from '../../../formats/protocol/messages/alterShareGroupOffsets.ts';
import { zeroUuid } from '../../../formats/protocol/schema.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { groupHandler } from './groupHandler.ts';

export const alterShareGroupOffsets = groupHandler({
  api: alterShareGroupOffsetsApi,
  acls: {
    request: ({ groupId }) => [aclOn('group', 'read', groupId)],
    items: [
      {
        requestField: 'topics',
        responseField: 'responses',
        required: ({ topicName }) => aclOn('topic', 'read', topicName),
        errorItem: ({ topicName, partitions }, errorCode) => ({
          topicName,
          topicId: zeroUuid,
          partitions: partitions.map(({ partitionIndex }) => ({
            partitionIndex,
            errorCode,
            errorMessage: errorByCode(errorCode).message,
          })),
        }),
      },
    ],
  },
  handle: (shard, request, _context, respond) => shard.alterShareOffsets(request, respond),
  failed: (_request, errorCode) => ({
    errorCode,
    errorMessage: errorByCode(errorCode).message,
    responses: [],
  }),
});
