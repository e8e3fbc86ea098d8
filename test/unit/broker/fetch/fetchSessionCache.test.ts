/** Fetch sessions as the leader keeps them: what is looked at, who is told what, and which sessions end. */
import assert from 'node:assert/strict';
import { errorCodes } from '../../../../src/protocol/errors.ts';
import { fetchApi } from '../../../../src/protocol/messages/fetch.ts';
import type { Decoded } from '../../../../src/protocol/schema.ts';
import { fetchBody, TestCluster } from '../testCluster.ts';

type Request = Decoded<typeof fetchApi.request>;
type Response = Decoded<typeof fetchApi.response>;

/** Node 1 leads `orders`; the test is node 2, whose replica does not fetch by itself. */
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

describe('the sessions of followers', () => {
  it('answer the first fetch at once, and then what is new', () => {
    const leader = new TestLeader();
    leader.fetch({ sessionId: 0, sessionEpoch: 0 }, 0);
    const [{ sessionId } = { sessionId: 0 }] = leader.responses;
    assert.ok(sessionId > 0);
    leader.fetch({ sessionId, sessionEpoch: 1 });
    assert.equal(leader.responses.length, 1);
    leader.test.produce(1, 'orders', ['a'], 1);
    assert.equal(leader.responses[1]?.responses[0]?.partitions[0]?.partitionIndex, 0);
  });

  it('tell anew what a follower names again: it may have passed over the answer', () => {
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

  it('answer what waits, without news, when the follower asks for something else', () => {
    const leader = new TestLeader();
    leader.fetch({ sessionId: 0, sessionEpoch: 0 }, 0);
    const sessionId = leader.responses[0]?.sessionId ?? 0;
    leader.fetch({ sessionId, sessionEpoch: 1 });
    leader.fetch({ sessionId, sessionEpoch: 2 });
    assert.deepEqual([leader.responses.length, leader.responses[1]?.responses], [2, []]);
  });

  it('say how far a follower is that was none in between, though it has nothing new to say', () => {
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

  it('end with the next full fetch, which may also be an old one that was under way for long', () => {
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

describe('the sessions of consumers', () => {
  it('end when they were not used for two minutes', () => {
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
