/**
 * FetchSnapshot: a part of the metadata's snapshot, for a node whose log begins too late (KIP-630). Between
 * nodes only.
 */
import { fetchSnapshotApi } from '../../protocol/messages/fetchSnapshot.ts';
import { internalHandler } from './handler.ts';

export const fetchSnapshot = internalHandler({
  api: fetchSnapshotApi,
  handle: (broker, request, _context, respond) => broker.quorum.handleFetchSnapshot(request, respond),
  failed: (_request, errorCode) => ({ errorCode, topics: [] }),
});
