/**
 * Encodes and decodes quorum messages in the latest API version, so that the quorum cannot depend on a field
 * that is not on the wire.
 */
import type { QuorumApi, QuorumRequest, QuorumResponse } from '../../src/cluster/broker/quorum/messages.ts';
import { beginQuorumEpochApi } from '../../src/formats/protocol/messages/beginQuorumEpoch.ts';
import { endQuorumEpochApi } from '../../src/formats/protocol/messages/endQuorumEpoch.ts';
import { fetchApi } from '../../src/formats/protocol/messages/fetch.ts';
import { fetchSnapshotApi } from '../../src/formats/protocol/messages/fetchSnapshot.ts';
import { voteApi } from '../../src/formats/protocol/messages/vote.ts';
import type { Api } from '../../src/formats/protocol/schema.ts';
import { decodeRequest, decodeResponse, encodeRequest, encodeResponse } from '../apiCodecs.ts';

const apis: Readonly<Record<QuorumApi, Api>> = {
  Vote: voteApi,
  BeginQuorumEpoch: beginQuorumEpochApi,
  EndQuorumEpoch: endQuorumEpochApi,
  Fetch: fetchApi,
  FetchSnapshot: fetchSnapshotApi,
};

export function roundTripRequest<Name extends QuorumApi>(request: QuorumRequest<Name>): QuorumRequest<Name> {
  const api = apis[request.api];
  const bytes = Buffer.concat(encodeRequest(api, api.maxVersion, request.body as never));
  return { api: request.api, body: decodeRequest(api, api.maxVersion, bytes) as never };
}

export function roundTripResponse<Name extends QuorumApi>(
  name: Name,
  response: QuorumResponse<Name>,
): QuorumResponse<Name> {
  const api = apis[name];
  const bytes = Buffer.concat(encodeResponse(api, api.maxVersion, response as never));
  return decodeResponse(api, api.maxVersion, bytes) as never;
}
