/**
 * EndQuorumEpoch: the quorum leader resigns, so that an election starts without a timeout (KIP-595). Used
 * only between nodes.
 */
import { endQuorumEpochApi } from '../../protocol/messages/endQuorumEpoch.ts';
import { internalHandler } from './handler.ts';

export const endQuorumEpoch = internalHandler({
  api: endQuorumEpochApi,
  handle: (broker, request, _context, respond) => broker.quorum.handleEndQuorumEpoch(request, respond),
  failed: (_request, errorCode) => ({ errorCode, topics: [] }),
});
