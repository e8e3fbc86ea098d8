/** BeginQuorumEpoch: a new quorum leader announces its epoch (KIP-595). Used only between nodes. */
import { beginQuorumEpochApi } from '../../../formats/protocol/messages/beginQuorumEpoch.ts';
import { internalHandler } from './handler.ts';

export const beginQuorumEpoch = internalHandler({
  api: beginQuorumEpochApi,
  handle: (broker, request, _context, respond) => broker.quorum.handleBeginQuorumEpoch(request, respond),
  failed: (_request, errorCode) => ({ errorCode, topics: [] }),
});
