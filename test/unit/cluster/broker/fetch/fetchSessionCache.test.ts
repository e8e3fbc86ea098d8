/** Tests fetch sessions on the leader: the contents of incremental responses, and when sessions end. */
import assert from 'node:assert/strict';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { fetchApi } from '../../../../../src/formats/protocol/messages/fetch.ts';
import type { Decoded } from '../../../../../src/formats/protocol/schema.ts';
import { fetchBody, TestCluster } from '../testCluster.ts';

type Request = Decoded<typeof fetchApi.request>;
type Response = Decoded<typeof fetchApi.response>;

/** A cluster in which node 1 leads `orders`. Node 2 is killed, and the test sends its fetch requests. */
class TestLeader {
  readonly test = TestCluster.started({ configs: { 'replica.lag.time.max.ms': '60000' } });
  readonly responses: Response[] = [];

  constructor() {
    this.test.createTopic('orders', [[1, 2]]);
    this.test.cluster.killNode(2);
  }

  /** The broker epoch of node 2. */
  get epoch(): number {
    return this.test.cluster.broker(1)?.image.brokers.get(2)?.epoch ?? -1;
  }

  fetch(session: { readonly sessionId: number; readonly sessionEpoch: number }, offset?: number): void {
    const topicId = this.test.topicId('orders');
    const partition = { partition: 0, fetchOffset: offset ?? 0, partitionMaxBytes: 1_000_000 };
    const offsets = { currentLeaderEpoch: -1, lastFetchedEpoch: -1, logStartOffset: 0, highWatermark: 0 };
    const topics =
      offset === undefined ? [] : [{ topic: '', topicId, partitions: [{ ...partition, ...offsets }] }];
    const body = {
      ...fetchBody('', 0),
      clusterId: null,
      replicaId: -1,
      replicaState: { replicaId: 2, replicaEpoch: this.epoch },
      maxBytes: 1_000_000,
      isolationLevel: 0,
      ...session,
      topics,
    };
    this.test.cluster.broker(1)?.receive(fetchApi, 18, body as unknown as Request, (response) => {
      if (response !== undefined) this.responses.push(response as Response);
    });
  }
}

describe('follower fetch sessions', () => {
  it('responds to the first fetch immediately, and to later fetches when there is new data', () => {
    const leader = new TestLeader();
    leader.fetch({ sessionId: 0, sessionEpoch: 0 }, 0);
    const [{ sessionId } = { sessionId: 0 }] = leader.responses;
    assert.ok(sessionId > 0);
    leader.fetch({ sessionId, sessionEpoch: 1 });
    assert.equal(leader.responses.length, 1);
    leader.test.produce(1, 'orders', ['a'], 1);
    assert.equal(leader.responses[1]?.responses[0]?.partitions[0]?.partitionIndex, 0);
  });

  it('resends the state of a partition that the follower lists again, because it may have skipped the response', () => {
    const leader = new TestLeader();
    leader.test.until('2 is out of sync', () => leader.test.replica(1, 'orders').isr.length === 1);
    leader.test.produce(1, 'orders', ['a']);
    leader.fetch({ sessionId: 0, sessionEpoch: 0 }, 1);
    const sessionId = leader.responses[0]?.sessionId ?? 0;
    leader.fetch({ sessionId, sessionEpoch: 1 });
    assert.equal(leader.responses.length, 1, 'the follower already has the high watermark');
    leader.fetch({ sessionId, sessionEpoch: 2 }, 1);
    assert.equal(leader.responses[2]?.responses[0]?.partitions[0]?.highWatermark, 1);
  });

  it('completes a pending fetch with an empty response when the follower sends another fetch', () => {
    const leader = new TestLeader();
    leader.fetch({ sessionId: 0, sessionEpoch: 0 }, 0);
    const sessionId = leader.responses[0]?.sessionId ?? 0;
    leader.fetch({ sessionId, sessionEpoch: 1 });
    leader.fetch({ sessionId, sessionEpoch: 2 });
    assert.deepEqual([leader.responses.length, leader.responses[1]?.responses], [2, []]);
  });

  it('records the position of a replica that was removed and added again, even if its fetch lists no partitions', () => {
    const leader = new TestLeader();
    leader.test.until('2 is out of sync', () => leader.test.replica(1, 'orders').isr.length === 1);
    leader.fetch({ sessionId: 0, sessionEpoch: 0 }, 0);
    const sessionId = leader.responses[0]?.sessionId ?? 0;
    const replica = leader.test.replica(1, 'orders');
    const registration = leader.test.cluster.broker(1)?.image.partition(leader.test.topicId('orders'), 0);
    assert.ok(registration !== undefined);
    replica.applyRegistration({ ...registration, replicas: [1], isr: [1] });
    replica.applyRegistration({ ...registration, replicas: [1, 2], isr: [1] });
    assert.ok(replica.awaitsFirstFetch(2));
    leader.fetch({ sessionId, sessionEpoch: 1 });
    assert.ok(!replica.awaitsFirstFetch(2));
  });

  it('ends a session on the next full fetch, even if that is an old, delayed request', () => {
    const leader = new TestLeader();
    leader.fetch({ sessionId: 0, sessionEpoch: 0 }, 0);
    const sessionId = leader.responses[0]?.sessionId ?? 0;
    leader.fetch({ sessionId, sessionEpoch: 1 });
    leader.fetch({ sessionId: 0, sessionEpoch: 0 }, 0);
    assert.equal(leader.responses[1]?.errorCode, errorCodes.FETCH_SESSION_ID_NOT_FOUND);
    leader.fetch({ sessionId, sessionEpoch: 2 });
    assert.equal(leader.responses[3]?.errorCode, errorCodes.FETCH_SESSION_ID_NOT_FOUND);
  });
});

describe('consumer fetch sessions', () => {
  it('evicts a session that has been idle for two minutes', () => {
    const test = TestCluster.started();
    test.createTopic('orders', [[1, 2]]);
    const topicId = test.topicId('orders');
    const body = { ...fetchBody('', 0, topicId), maxWaitMs: 0 };
    const { sessionId } = test.request(1, fetchApi, { ...body, sessionEpoch: 0 });
    const next = (sessionEpoch: number): number =>
      test.request(1, fetchApi, { ...body, topics: [], sessionId, sessionEpoch }).errorCode;
    test.advance(119_000);
    assert.equal(next(1), errorCodes.NONE);
    test.advance(121_000);
    assert.equal(next(2), errorCodes.FETCH_SESSION_ID_NOT_FOUND);
  });
});
