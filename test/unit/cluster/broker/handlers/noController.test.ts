/** Tests how each version reports a controller request that fails because there is no active controller. */
import assert from 'node:assert/strict';
import { electLeadersApi } from '../../../../../src/formats/protocol/messages/electLeaders.ts';
import { assertError, TestCluster } from '../testCluster.ts';

describe('controller request without an active controller', () => {
  for (const version of [0, 1, 2]) {
    it(`times out in ElectLeaders v${version}`, () => {
      const test = TestCluster.started();
      test.createTopic('orders', [[1, 2, 3]]);
      test.cluster.killNode(2);
      test.cluster.killNode(3);
      test.advance(5_000);
      const topicPartitions = [{ topic: 'orders', partitions: [0] }];
      const pending = test.client(1).sendRequest(electLeadersApi, { topicPartitions }, version);
      test.until('a response', () => pending.response !== undefined, 40_000);
      const { errorCode, replicaElectionResults } = pending.response ?? {};
      assertError(errorCode, version === 0 ? 'NONE' : 'REQUEST_TIMED_OUT');
      assertError(replicaElectionResults?.[0]?.partitionResult[0]?.errorCode, 'REQUEST_TIMED_OUT');
      assert.equal(replicaElectionResults?.length, 1);
    });
  }
});
