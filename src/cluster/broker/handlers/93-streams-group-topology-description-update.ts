/**
 * StreamsGroupTopologyDescriptionUpdate: a member sends its full topology at the coordinator's request
 * (KIP-1331). Kafka stores it through a plugin. Eddy has no such plugin, so it never requests a topology and
 * rejects this request.
 */
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import { streamsGroupTopologyDescriptionUpdateApi } from '../../../formats/protocol/messages/streamsGroupTopologyDescriptionUpdate.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

export const streamsGroupTopologyDescriptionUpdate = handler({
  api: streamsGroupTopologyDescriptionUpdateApi,
  acls: { request: ({ groupId }) => [aclOn('group', 'read', groupId)] },
  handle(_broker, _request, _context, respond) {
    const errorMessage = 'The broker has no streams group topology description plugin configured.';
    respond({ errorCode: errorCodes.UNSUPPORTED_VERSION, errorMessage });
  },
  failed: (_request, errorCode) => ({ errorCode, errorMessage: getErrorMessage(errorCode) }),
});
