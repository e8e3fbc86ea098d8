/** Sends encoded quorum requests in every version to a node of a running cluster. */
import assert from 'node:assert/strict';
import type { QuorumApi, QuorumRequest } from '../../../../../src/cluster/broker/quorum/messages.ts';
import {
  beginQuorumEpochRequest,
  endQuorumEpochRequest,
  fetchRequest,
  voteRequest,
} from '../../../../../src/cluster/broker/quorum/messages.ts';
import { fetchSnapshotRequest } from '../../../../../src/cluster/broker/quorum/snapshotMessages.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { beginQuorumEpochApi } from '../../../../../src/formats/protocol/messages/beginQuorumEpoch.ts';
import { endQuorumEpochApi } from '../../../../../src/formats/protocol/messages/endQuorumEpoch.ts';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import { fetchSnapshotApi } from '../../../../../src/formats/protocol/messages/fetchSnapshot.ts';
import { voteApi } from '../../../../../src/formats/protocol/messages/vote.ts';
import type { Api } from '../../../../../src/formats/protocol/schema.ts';
import { decodeRequest, encodeRequest, encodeResponse } from '../../../../apiCodecs.ts';
import { TestCluster } from '../testCluster.ts';

const end = { offset: 1, epoch: 1 };

/** Requests with a stale epoch or from a non-voter. Every version must reject them without changing state. */
const requests: Readonly<
  Record<QuorumApi, readonly [Api, QuorumRequest, firstVersion: number, error?: number]>
> = {
  Vote: [
    voteApi,
    voteRequest(-1, { leaderId: 99, epoch: 1000, log: end, preVote: false }),
    0,
    errorCodes.INCONSISTENT_VOTER_SET,
  ],
  BeginQuorumEpoch: [beginQuorumEpochApi, beginQuorumEpochRequest(1, { leaderId: 2, epoch: 0 }), 0],
  EndQuorumEpoch: [endQuorumEpochApi, endQuorumEpochRequest({ leaderId: 2, epoch: 0 }, [1, 3]), 0],
  // Clients also use Fetch. Only the versions that identify the replica and use topic IDs are tested.
  Fetch: [
    fetchApi,
    fetchRequest(
      2,
      0,
      { offset: 0, epoch: 0, startOffset: 0, highWatermark: 0 },
      { maxWaitMs: 0, maxBytes: 100 },
    ),
    17,
  ],
  FetchSnapshot: [fetchSnapshotApi, fetchSnapshotRequest(2, 0, end, 0, 100), 0],
};

describe('quorum requests', () => {
  for (const [name, [api, request, firstVersion, error = errorCodes.FENCED_LEADER_EPOCH]] of Object.entries(
    requests,
  )) {
    it(`rejects ${name} in versions ${firstVersion} to ${api.maxVersion}`, () => {
      const test = TestCluster.started();
      const leader = test.cluster.broker(test.controllerId);
      assert.ok(leader !== undefined);
      const { epoch } = leader.quorum;
      for (let version = firstVersion; version <= api.maxVersion; version++) {
        const body = decodeRequest(
          api,
          version,
          Buffer.concat(encodeRequest(api, version, request.body as never)),
        );
        const responses: Buffer[] = [];
        leader.receive(api, version, body, (response) => {
          assert.ok(response !== undefined);
          responses.push(Buffer.concat(encodeResponse(api, version, response)));
        });
        assert.equal(responses.length, 1, `version ${version}`);
        const errorBytes = Buffer.alloc(2);
        errorBytes.writeInt16BE(error);
        assert.ok(responses[0]?.includes(errorBytes), `version ${version}: ${responses[0]?.toString('hex')}`);
      }
      assert.equal(leader.quorum.epoch, epoch);
      assert.ok(leader.quorum.isLeader);
    });
  }
});
