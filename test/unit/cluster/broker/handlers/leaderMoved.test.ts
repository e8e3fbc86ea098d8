/** Tests the leader hints in Produce and Fetch responses after leadership moves (KIP-951). */
import assert from 'node:assert/strict';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import { produceApi } from '../../../../../src/formats/protocol/messages/produce.ts';
import { assertError, createBatch, fetchBody, produceBody, TestCluster } from '../testCluster.ts';

interface LeaderHintResult {
  readonly error: number | undefined;
  /** The leader ID in the response, or -1 if there is none. */
  readonly hint: number | undefined;
  readonly endpoints: readonly number[] | undefined;
}

describe('leader change', () => {
  for (const version of [4, 7, 11, 12, 15, 16, 18]) {
    it(`is reported to pending and new Fetch v${version} requests`, () => {
      const test = startCluster();
      const body = fetchBody('orders', 0, test.topicId('orders'));
      const pending = test.client(2).sendRequest(fetchApi, body, version);
      test.cluster.stopNode(2);
      test.until('a response', () => pending.response !== undefined, 5_000);
      for (const response of [pending.response, test.request(1, fetchApi, body, version)]) {
        const partition = response?.responses[0]?.partitions[0];
        const hint = partition?.currentLeader.leaderId;
        const endpoints = response?.nodeEndpoints.map(({ nodeId }) => nodeId);
        assertLeaderHint({ error: partition?.errorCode, hint, endpoints }, version >= 16);
      }
    });
  }

  for (const version of [3, 7, 9, 10, 12, 13]) {
    it(`is reported to pending and new Produce v${version} requests`, () => {
      const test = startCluster();
      const body = produceBody('orders', createBatch(['a'], test.now), -1, 5_000, test.topicId('orders'));
      // One follower cannot fetch, so the record stays uncommitted until leadership moves.
      const isolatedFollower = test.controllerId === 1 ? 3 : 1;
      test.network.isCut = (from, to) => from === isolatedFollower && to === 2;
      const pending = test.client(2).sendRequest(produceApi, body, version);
      assert.equal(pending.response, undefined);
      test.cluster.stopNode(2);
      test.until('a response', () => pending.response !== undefined, 5_000);
      for (const response of [pending.response, test.request(1, produceApi, body, version)]) {
        const partition = response?.responses[0]?.partitionResponses[0];
        const hint = partition?.currentLeader.leaderId;
        const endpoints = response?.nodeEndpoints.map(({ nodeId }) => nodeId);
        assertLeaderHint({ error: partition?.errorCode, hint, endpoints }, version >= 10);
      }
    });
  }
});

function startCluster(): TestCluster {
  const test = TestCluster.started();
  test.createTopic('orders', [[2, 3, 1]]);
  return test;
}

function assertLeaderHint({ error, hint, endpoints }: LeaderHintResult, expectsHint: boolean): void {
  assertError(error, 'NOT_LEADER_OR_FOLLOWER');
  assert.deepEqual(
    { hint, endpoints },
    expectsHint ? { hint: 3, endpoints: [3] } : { hint: -1, endpoints: [] },
  );
}
