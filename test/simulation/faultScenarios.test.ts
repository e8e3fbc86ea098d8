/**
 * Tests isolated and slow brokers in simulated time, with the timeouts of the embedded cluster. Records
 * acknowledged with acks=all survive, and records that only an isolated leader has are lost.
 */
import assert from 'node:assert/strict';
import { metadataApi } from '../../src/formats/protocol/messages/metadata.ts';
import { produceApi } from '../../src/formats/protocol/messages/produce.ts';
import { zeroUuid } from '../../src/formats/protocol/schema.ts';
import { allBatches, formatRecords } from '../unit/cluster/broker/log/batches.ts';
import { assertError, createBatch, produceBody, TestCluster } from '../unit/cluster/broker/testCluster.ts';

/** The timeouts of the embedded cluster. */
const configs = {
  'broker.heartbeat.interval.ms': '200',
  'broker.session.timeout.ms': '1000',
  'controller.quorum.election.timeout.ms': '300',
  'controller.quorum.fetch.timeout.ms': '600',
  'replica.lag.time.max.ms': '30000',
};
const seeds = [1, 2, 3, 4, 5];
const nodes = [1, 2, 3];
const defaultDelayMs = 200;

describe('broker faults', () => {
  for (const seed of seeds) {
    it(`times out acks=all on an isolated leader, and discards its unreplicated records (seed ${seed})`, () => {
      const test = TestCluster.started({ seed, configs });
      const leader = test.controllerId === 1 ? 2 : 1;
      const [successor, other] = nodes.filter((nodeId) => nodeId !== leader) as [number, number];
      test.createTopic('t', [[leader, successor, other]]);
      test.produce(leader, 't', ['by all']);
      test.network.injectFault(leader, { kind: 'isolated' });
      assert.deepEqual(test.produce(leader, 't', ['alone'], 1)?.baseOffset, 1);
      assertError(test.produce(leader, 't', ['never'])?.errorCode, 'REQUEST_TIMED_OUT');
      test.until('another leader', () => test.replica(successor, 't').role === 'leader');
      assert.deepEqual(leaderAndIsr(test, successor), [successor, [successor, other]]);
      assert.deepEqual(
        leaderAndIsr(test, leader),
        [leader, nodes],
        'the isolated leader still has its old metadata',
      );
      assert.equal(test.produce(successor, 't', ['by the others'])?.baseOffset, 1);

      test.network.clearFault(leader);
      test.until('all (ISR)', () => leaderAndIsr(test, successor)[1].length === 3);
      assertError(test.produce(leader, 't', ['again'])?.errorCode, 'NOT_LEADER_OR_FOLLOWER');
      for (const nodeId of nodes) assert.deepEqual(readValues(test, nodeId), ['0:by all', '1:by the others']);
    });

    it(`replaces an isolated controller, which resigns (seed ${seed})`, () => {
      const test = TestCluster.started({ seed, configs });
      const isolated = test.controllerId;
      const [successor, other] = nodes.filter((nodeId) => nodeId !== isolated) as [number, number];
      test.createTopic('t', [[isolated, successor, other]]);
      test.produce(isolated, 't', ['by all']);
      test.network.injectFault(isolated, { kind: 'isolated' });
      test.until('another controller', () =>
        [successor, other].some((nodeId) => test.cluster.broker(nodeId)?.controller !== undefined),
      );
      test.until('it resigns', () => test.cluster.broker(isolated)?.controller === undefined);
      test.until('another leader', () => test.replica(successor, 't').role === 'leader');
      assert.equal(test.produce(successor, 't', ['by the others'])?.baseOffset, 1);

      test.network.clearFault(isolated);
      test.until('all (ISR)', () => leaderAndIsr(test, successor)[1].length === 3);
      assert.equal(test.running.filter(({ controller }) => controller !== undefined).length, 1);
      assert.deepEqual(readValues(test, isolated), ['0:by all', '1:by the others']);
    });
  }

  for (const slow of nodes) {
    it(`keeps broker ${slow} in the ISR when it is slowed by the default delay`, () => {
      const test = TestCluster.started({ configs });
      const controller = test.controllerId;
      const [leader] = nodes.filter((nodeId) => nodeId !== slow) as [number, number];
      test.createTopic('t', [nodes.toSorted((a, b) => Number(b === leader) - Number(a === leader))]);
      test.network.injectFault(slow, { kind: 'slow', delayMs: defaultDelayMs });
      test.advance(60_000);
      const before = test.now;
      const pending = test
        .client(leader)
        .sendRequest(produceApi, produceBody('t', createBatch(['x'], test.now)), 12);
      test.until('an acknowledgement', () => pending.response !== undefined);
      assert.ok(test.now - before >= defaultDelayMs, `${test.now - before} ms`);
      assert.equal(test.controllerId, controller);
      assert.deepEqual(leaderAndIsr(test, leader), [leader, nodes]);
      assert.equal(test.replica(leader, 't').leaderEpoch, 0);

      test.network.clearFault(slow);
      test.advance(1_000);
      const after = test.now;
      test.produce(leader, 't', ['y']);
      assert.equal(test.now, after, 'no time passes');
    });
  }
});

/** Returns the leader and ISR from a node's Metadata response. */
function leaderAndIsr(test: TestCluster, nodeId: number): readonly [number, readonly number[]] {
  const request = { topics: [{ name: 't', topicId: zeroUuid }], allowAutoTopicCreation: false };
  const partition = test.request(nodeId, metadataApi, request, 12).topics[0]?.partitions[0];
  return [partition?.leaderId ?? -1, (partition?.isrNodes ?? []).toSorted()];
}

/** Returns the records of partition 0 in a node's own log, whether or not it is the leader. */
function readValues(test: TestCluster, nodeId: number): readonly string[] {
  return formatRecords([Buffer.concat(allBatches(test.replica(nodeId, 't').log))]);
}
