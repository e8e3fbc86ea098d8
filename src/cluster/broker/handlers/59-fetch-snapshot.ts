/**
 * FetchSnapshot: returns a chunk of a metadata snapshot to a node that cannot catch up from the log
 * (KIP-630). Used only between nodes.
 */
import { fetchSnapshotApi } from '../../../formats/protocol/messages/fetchSnapshot.ts';
import { internalHandler } from './handler.ts';

export const fetchSnapshot = internalHandler({
  api: fetchSnapshotApi,
  handle: (broker, request, _context, respond) => broker.quorum.handleFetchSnapshot(request, respond),
  failed: (_request, errorCode) => ({ errorCode, topics: [] }),
});
