/** Sends the quorum's requests to other nodes as regular Kafka API requests. */
import { beginQuorumEpochApi } from '../../formats/protocol/messages/beginQuorumEpoch.ts';
import { endQuorumEpochApi } from '../../formats/protocol/messages/endQuorumEpoch.ts';
import { fetchApi } from '../../formats/protocol/messages/fetch.ts';
import { fetchSnapshotApi } from '../../formats/protocol/messages/fetchSnapshot.ts';
import { voteApi } from '../../formats/protocol/messages/vote.ts';
import type { Peers } from './peers.ts';
import type { QuorumRequest } from './quorum/messages.ts';
import type { QuorumTransport } from './quorum/quorumRequestManager.ts';

/** @param timeoutMs the response timeout */
export function createQuorumSender(peers: Peers, timeoutMs: number): QuorumTransport {
  const send = (to: number, request: QuorumRequest, reply: (response: never) => void): void => {
    const api = quorumApis[request.api];
    peers.send(to, api, api.maxVersion, request.body as never, timeoutMs, reply as never);
  };
  return send as QuorumTransport;
}

const quorumApis = {
  Vote: voteApi,
  BeginQuorumEpoch: beginQuorumEpochApi,
  EndQuorumEpoch: endQuorumEpochApi,
  Fetch: fetchApi,
  FetchSnapshot: fetchSnapshotApi,
} as const;
