/**
 * StreamsGroupTopologyDescriptionUpdate: a member brings the whole topology when its coordinator has asked
 * for it (KIP-1331). Kafka keeps it in a plug-in; without one no coordinator asks, and whoever brings one
 * hears that it is not wanted.
 */
import { errorCodes } from '../../protocol/errors.ts';
import { streamsGroupTopologyDescriptionUpdateApi } from '../../protocol/messages/streamsGroupTopologyDescriptionUpdate.ts';
import { on } from '../security/needs.ts';
import { handler } from './handler.ts';

export const streamsGroupTopologyDescriptionUpdate = handler({
  api: streamsGroupTopologyDescriptionUpdateApi,
  acls: { whole: ({ groupId }) => [on('group', 'read', groupId)] },
  handle(_broker, _request, _context, respond) {
    const errorMessage = 'The broker has no streams group topology description plugin configured.';
    respond({ errorCode: errorCodes.UNSUPPORTED_VERSION, errorMessage });
  },
  failed: (_request, errorCode) => ({ errorCode }),
});
