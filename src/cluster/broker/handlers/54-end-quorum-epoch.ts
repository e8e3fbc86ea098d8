/**
 * EndQuorumEpoch: the quorum leader resigns, so that the voters start an election without waiting for a
 * timeout (KIP-595). Used only between nodes.
 */
import { endQuorumEpochApi } from '../../../formats/protocol/messages/endQuorumEpoch.ts';
import { internalHandler } from './handler.ts';

export const endQuorumEpoch = internalHandler({
  api: endQuorumEpochApi,
  handle: (broker, request, _context, respond) => broker.quorum.handleEndQuorumEpoch(request, respond),
  failed: (_request, errorCode) => ({ errorCode, topics: [] }),
});
