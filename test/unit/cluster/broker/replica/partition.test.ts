/**
 * Tests how a leader tracks its followers: the high watermark, the ISR, min.insync.replicas and produce
 * results.
 */
import assert from 'node:assert/strict';
import type {
  PartitionRegistration,
  TopicImage,
} from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import { Log } from '../../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { Partition } from '../../../../../src/cluster/broker/replica/partition.ts';
import { assertError, createBatch } from '../testCluster.ts';

const topic: TopicImage = { name: 'orders', id: 'AAAAAAAAAAAAAAAAAAAABA', partitions: [] };

/** The leader (node 1) of three replicas. The test acts as the controller and the followers. */
class TestLeader {
  now = 0;
  readonly proposals: (readonly number[])[] = [];
  readonly ineligible = new Set<number>();
  /** The broker epochs by broker ID. The default is 0. */
  readonly brokerEpochs = new Map<number, number>();
  /** The time of the followers' last fetch of any partition. */
  lastFetchMs = 0;
  readonly partition: Partition;
  #epoch = 0;

  constructor(isr: readonly number[], minIsr = 1) {
    const host = {
      nodeId: 1,
      now: () => this.now,
      activeMs: () => this.now,
      replicaLagTimeMaxMs: 100,
      admit: () => undefined,
      isAlive: () => true,
      isEligible: (broker: number) => !this.ineligible.has(broker),
      getBrokerEpoch: (broker: number) => this.brokerEpochs.get(broker) ?? 0,
      getLastFetchMs: () => this.lastFetchMs,
      onChange: () => {},
      onHighWatermarkChange: () => {},
      alterIsr: (_partition: Partition, proposed: readonly number[]) => this.proposals.push(proposed),
    };
    const log = new Log({ configs: { ...defaultLogConfig, minInsyncReplicas: minIsr } });
    this.partition = new Partition(host, topic, 0, log, 0);
    this.apply({ isr, leaderEpoch: 1 });
  }

  apply(change: Partial<PartitionRegistration>): void {
    this.#epoch += 1;
    this.partition.applyRegistration({
      replicas: [1, 2, 3],
      isr: this.partition.isr,
      elr: [],
      lastKnownElr: [],
      removingReplicas: [],
      addingReplicas: [],
      leader: 1,
      leaderRecoveryState: 0,
      leaderEpoch: this.partition.leaderEpoch,
      partitionEpoch: this.#epoch,
      ...change,
    });
  }

  append(count = 1): void {
    for (let index = 0; index < count; index++) this.partition.append(createBatch(['x'], 0), 'client');
  }

  recordFetch(replica: number, offset: number, brokerEpoch = 0): void {
    this.partition.recordFollowerFetch(replica, brokerEpoch, offset, 0);
  }

  get highWatermark(): number {
    return this.partition.highWatermark;
  }
}

describe('the high watermark', () => {
  it('is the lowest log end offset in the ISR', () => {
    const leader = new TestLeader([1, 2, 3]);
    leader.append(3);
    leader.recordFetch(2, 3);
    assert.equal(leader.highWatermark, 0, 'replica 3 has not fetched yet');
    leader.recordFetch(3, 1);
    assert.equal(leader.highWatermark, 1);
    leader.recordFetch(3, 3);
    assert.equal(leader.highWatermark, 3);
  });

  it('follows the log end offset if the leader is the only in-sync replica', () => {
    const leader = new TestLeader([1]);
    leader.append(2);
    assert.equal(leader.highWatermark, 2);
  });

  it('never decreases', () => {
    const leader = new TestLeader([1, 2]);
    leader.append(2);
    leader.recordFetch(2, 2);
    leader.recordFetch(2, 1);
    assert.equal(leader.highWatermark, 2);
  });

  it('waits for a caught-up replica that is about to join the ISR, so that it joins with all committed records', () => {
    const leader = new TestLeader([1, 2]);
    leader.append(1);
    leader.recordFetch(3, 1);
    leader.append(1);
    leader.recordFetch(2, 2);
    assert.equal(leader.highWatermark, 1);
  });

  it('does not advance while the ISR is smaller than min.insync.replicas (KIP-966)', () => {
    const leader = new TestLeader([1], 2);
    leader.append(1);
    assert.equal(leader.highWatermark, 0);
    leader.recordFetch(2, 1);
    leader.apply({ isr: [1, 2] });
    assert.equal(leader.highWatermark, 1);
  });

  it('caps min.insync.replicas at the number of replicas', () => {
    assert.equal(new TestLeader([1, 2, 3], 9).partition.effectiveMinIsr, 3);
  });
});

describe('the ISR', () => {
  it('adds a follower that has reached the high watermark and the start of the leader epoch', () => {
    const leader = new TestLeader([1, 2]);
    leader.append(2);
    leader.recordFetch(2, 2);
    leader.apply({ leaderEpoch: 2 });
    leader.recordFetch(3, 1);
    assert.deepEqual(leader.proposals, []);
    leader.recordFetch(3, 2);
    assert.deepEqual(leader.proposals, [[1, 2, 3]]);
  });

  it("does not add a follower that has reached the high watermark, but not the epoch's start", () => {
    const leader = new TestLeader([1, 2]);
    leader.append(2);
    leader.recordFetch(2, 1);
    // The previous leader may have committed the second record without this leader's knowledge.
    leader.apply({ leaderEpoch: 2 });
    leader.recordFetch(3, 1);
    assert.deepEqual([leader.highWatermark, leader.proposals], [1, []]);
    leader.recordFetch(3, 2);
    assert.deepEqual(leader.proposals, [[1, 2, 3]]);
  });

  it('does not add a broker that is fenced or shutting down', () => {
    const leader = new TestLeader([1, 2]);
    leader.ineligible.add(3);
    leader.recordFetch(3, 0);
    assert.deepEqual(leader.proposals, []);
  });

  it('removes a follower that has not caught up for replica.lag.time.max.ms', () => {
    const leader = new TestLeader([1, 2, 3]);
    leader.append(1);
    leader.recordFetch(2, 1);
    leader.now = 90;
    leader.partition.maybeShrinkIsr();
    assert.deepEqual(leader.proposals, []);
    leader.now = 150;
    leader.partition.maybeShrinkIsr();
    assert.deepEqual(
      leader.proposals,
      [[1, 2]],
      'replica 2 is caught up, regardless of when it last fetched',
    );
  });

  it('keeps a follower that is always one fetch behind a busy leader', () => {
    const leader = new TestLeader([1, 2]);
    for (let offset = 0; offset < 20; offset++) {
      leader.append(1);
      leader.now += 20;
      leader.recordFetch(2, offset);
      leader.partition.maybeShrinkIsr();
    }
    assert.deepEqual(leader.proposals, []);
  });
});

describe('a follower that omits unchanged partitions from its fetches', () => {
  it('counts as caught up until its latest fetch when a record arrives after a long idle period', () => {
    const leader = new TestLeader([1, 2]);
    leader.recordFetch(2, 0);
    leader.now = 10_000;
    leader.lastFetchMs = 9_950;
    leader.append(1);
    leader.partition.maybeShrinkIsr();
    assert.deepEqual(leader.proposals, []);
    leader.now = 10_100;
    leader.partition.maybeShrinkIsr();
    assert.deepEqual(leader.proposals, [[1]]);
  });

  it('joins the ISR as soon as it is eligible, without another fetch', () => {
    const leader = new TestLeader([1, 2]);
    leader.ineligible.add(3);
    leader.recordFetch(3, 0);
    leader.ineligible.clear();
    leader.partition.reevaluateFollowers();
    assert.deepEqual(leader.proposals, [[1, 2, 3]]);
  });
});

describe('a restarted follower (KIP-903)', () => {
  it('must fetch with its new broker epoch before it joins the ISR', () => {
    const leader = new TestLeader([1, 2]);
    leader.ineligible.add(3);
    leader.recordFetch(3, 0);
    leader.ineligible.clear();
    leader.brokerEpochs.set(3, 1);
    leader.partition.reevaluateFollowers();
    assert.deepEqual(leader.proposals, []);
    leader.recordFetch(3, 0, 1);
    assert.deepEqual(leader.proposals, [[1, 2, 3]]);
  });

  it('is not advanced by delayed requests with its previous broker epoch', () => {
    const leader = new TestLeader([1, 2]);
    leader.append(2);
    leader.recordFetch(2, 1, 1);
    leader.recordFetch(2, 2, 0);
    assert.equal(leader.highWatermark, 1);
    leader.brokerEpochs.set(2, 2);
    leader.recordFetch(2, 2, 1);
    assert.equal(leader.highWatermark, 1);
  });
});

describe('the result of a produce with acks=all', () => {
  it('is pending until the high watermark has passed the records', () => {
    const leader = new TestLeader([1, 2]);
    leader.append(1);
    assert.equal(leader.partition.checkReplication(1, 1), undefined);
    leader.recordFetch(2, 1);
    assertError(leader.partition.checkReplication(1, 1), 'NONE');
  });

  it('is an error if the ISR has become too small', () => {
    const leader = new TestLeader([1, 2], 2);
    leader.append(1);
    leader.recordFetch(2, 1);
    leader.apply({ isr: [1] });
    assertError(leader.partition.checkReplication(1, 1), 'NOT_ENOUGH_REPLICAS_AFTER_APPEND');
  });

  it('is an error if the leader epoch has changed', () => {
    const leader = new TestLeader([1, 2]);
    leader.append(1);
    leader.apply({ leader: 2, leaderEpoch: 2 });
    assertError(leader.partition.checkReplication(1, 1), 'NOT_LEADER_OR_FOLLOWER');
    leader.apply({ leader: 1, leaderEpoch: 3 });
    leader.recordFetch(2, 1);
    assertError(leader.partition.checkReplication(1, 1), 'NOT_LEADER_OR_FOLLOWER');
  });
});
