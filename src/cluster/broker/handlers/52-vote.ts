/** Vote: a candidate requests a vote in a quorum election (KIP-595). Used only between nodes. */
import { voteApi } from '../../../formats/protocol/messages/vote.ts';
import { internalHandler } from './handler.ts';

export const vote = internalHandler({
  api: voteApi,
  handle: (broker, request, _context, respond) => broker.quorum.handleVote(request, respond),
  failed: (_request, errorCode) => ({ errorCode, topics: [] }),
});
