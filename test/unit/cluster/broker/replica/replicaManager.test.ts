/**
 * Tests ISR changes on the leader, and which replicas count while the result of AlterPartition is unknown
 * (KIP-497).
 */
import assert from 'node:assert/strict';
import { BrokerConfigs } from '../../../../../src/cluster/broker/config/configs.ts';
import { MetadataImage } from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import { Disk } from '../../../../../src/cluster/broker/disk.ts';
import { ClusterLimit } from '../../../../../src/cluster/broker/limit/clusterLimit.ts';
import { StoredTopics } from '../../../../../src/cluster/broker/limit/storedTopics.ts';
import { LogMemory } from '../../../../../src/cluster/broker/log/logMemory.ts';
import { Purgatory } from '../../../../../src/cluster/broker/purgatory.ts';
import type { Partition } from '../../../../../src/cluster/broker/replica/partition.ts';
import { ReplicaManager } from '../../../../../src/cluster/broker/replica/replicaManager.ts';
import { Timers } from '../../../../../src/cluster/broker/timers.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import type { alterPartitionApi } from '../../../../../src/formats/protocol/messages/alterPartition.ts';
import type { Decoded, Encodable } from '../../../../../src/formats/protocol/schema.ts';
import { zeroUuid } from '../../../../../src/formats/protocol/schema.ts';
import { createBatch } from '../testCluster.ts';

type Request = Decoded<typeof alterPartitionApi.request>;
type Response = Encodable<typeof alterPartitionApi.response>;

const topicId = 'AAAAAAAAAAAAAAAAAAAABA';

/** Node 1 leads a partition with three replicas. The test acts as the followers and the controller. */
class TestLeader {
  readonly timers = new Timers(0);
  readonly image = new MetadataImage();
  readonly requests: {
    readonly request: Request;
    readonly reply: (response: Response | undefined) => void;
  }[] = [];
  readonly manager: ReplicaManager;
  #offset = 0;

  constructor(isr: readonly number[]) {
    this.manager = new ReplicaManager({
      nodeId: 1,
      configs: new BrokerConfigs({ 'replica.lag.time.max.ms': '1000' }),
      disk: new Disk({}),
      peers: { send: () => {} },
      timers: this.timers,
      image: this.image,
      purgatory: new Purgatory(this.timers),
      limit: new ClusterLimit(
        { memoryLimitBytes: Infinity },
        { memory: new LogMemory(), topics: new StoredTopics(() => []), nodeCount: 1, now: () => 0 },
      ),
      brokerEpoch: () => 7,
      clusterId: () => 'c',
      sendToController: (_api, _version, body, reply) => {
        this.requests.push({ request: body as never, reply: reply as never });
      },
      roleChanged: () => {},
    });
    this.manager.start();
    for (const brokerId of [1, 2, 3]) {
      this.replay({
        type: 'RegisterBroker',
        value: {
          brokerId,
          isMigratingZkBroker: false,
          incarnationId: zeroUuid,
          brokerEpoch: brokerId,
          endPoints: [],
          features: [],
          rack: null,
          fenced: false,
          inControlledShutdown: false,
          logDirs: [],
          cordonedLogDirs: null,
        },
      });
    }
    this.replay({ type: 'Topic', value: { name: 'orders', topicId } });
    this.replay({
      type: 'Partition',
      value: {
        partitionId: 0,
        topicId,
        replicas: [1, 2, 3],
        isr,
        removingReplicas: [],
        addingReplicas: [],
        leader: 1,
        leaderRecoveryState: 0,
        leaderEpoch: 0,
        partitionEpoch: 0,
        directories: [],
        eligibleLeaderReplicas: null,
        lastKnownElr: null,
      },
    });
  }

  get partition(): Partition {
    const partition = this.manager.find(topicId, 0);
    assert.ok(partition !== undefined);
    return partition;
  }

  replay(record: Parameters<MetadataImage['replay']>[0]): void {
    const change = this.image.replay(record, this.#offset++);
    if (change.type === 'partition') this.manager.partitionChanged(change.topic, change.partition);
    this.manager.restartFetchers();
  }

  /** Replays a metadata record that changes the ISR. */
  replayIsrChange(isr: readonly number[]): void {
    this.replay({
      type: 'PartitionChange',
      value: {
        partitionId: 0,
        topicId,
        isr,
        leader: -2,
        replicas: null,
        removingReplicas: null,
        addingReplicas: null,
        leaderRecoveryState: -1,
        directories: null,
        eligibleLeaderReplicas: null,
        lastKnownElr: null,
      },
    });
  }

  append(value: string): void {
    assert.equal(this.partition.append(createBatch([value], 0), 'client').error, 0);
  }

  recordFetch(replica: number, offset: number): void {
    this.partition.recordFollowerFetch(replica, replica, offset, 0);
  }

  advance(ms: number): void {
    this.timers.advanceTo(this.timers.now + ms);
  }

  /** The ISR of the latest request. */
  get proposedIsr(): readonly number[] | undefined {
    return this.requests
      .at(-1)
      ?.request.topics[0]?.partitions[0]?.newIsrWithEpochs.map(({ brokerId }) => brokerId);
  }

  respond(errorCode: number, partitionError = errorCode): void {
    const partitions = [
      {
        partitionIndex: 0,
        errorCode: partitionError,
        leaderId: 1,
        leaderEpoch: 0,
        isr: [],
        partitionEpoch: 0,
      },
    ];
    this.requests.at(-1)?.reply({ errorCode, topics: [{ topicId, partitions }] });
  }
}

describe('a pending ISR change', () => {
  it('sends the broker epochs and the current partition epoch', () => {
    const leader = new TestLeader([1]);
    leader.recordFetch(2, 0);
    const [{ request } = { request: undefined }] = leader.requests;
    assert.deepEqual([request?.brokerId, request?.brokerEpoch], [1, 7]);
    const partition = request?.topics[0]?.partitions[0];
    assert.deepEqual(partition?.newIsrWithEpochs, [
      { brokerId: 1, brokerEpoch: 1 },
      { brokerId: 2, brokerEpoch: 2 },
    ]);
    assert.deepEqual([partition?.leaderEpoch, partition?.partitionEpoch], [0, 0]);
  });

  it('counts the joining replica for the high watermark, and blocks other ISR changes', () => {
    const leader = new TestLeader([1]);
    leader.append('a');
    leader.recordFetch(2, 1);
    leader.recordFetch(3, 1);
    assert.deepEqual(leader.proposedIsr, [1, 2]);
    assert.equal(leader.requests.length, 1);
    leader.append('b');
    assert.equal(leader.partition.highWatermark, 1);
    leader.replayIsrChange([1, 2]);
    assert.deepEqual(
      leader.proposedIsr,
      [1, 2, 3],
      'replica 3 is added without another fetch, which may omit the partition',
    );
  });

  for (const [description, failRequest] of [
    ['a lost response', (leader: TestLeader) => leader.requests.at(-1)?.reply(undefined)],
    ['NOT_CONTROLLER', (leader: TestLeader) => leader.respond(0, errorCodes.NOT_CONTROLLER)],
    ['STALE_BROKER_EPOCH', (leader: TestLeader) => leader.respond(errorCodes.STALE_BROKER_EPOCH)],
  ] as const) {
    it(`stays in effect after ${description}, and is retried until its result is known`, () => {
      const leader = new TestLeader([1]);
      leader.recordFetch(2, 0);
      failRequest(leader);
      // The follower stops fetching for a long time, but the controller may have added it to the ISR.
      leader.advance(5_000);
      leader.append('a');
      assert.equal(leader.partition.highWatermark, 0);
      assert.ok(leader.requests.length > 1);
      assert.deepEqual(leader.proposedIsr, [1, 2]);
      leader.replayIsrChange([1, 2]);
      leader.append('b');
      assert.equal(leader.partition.highWatermark, 0);
    });
  }

  for (const error of ['FENCED_LEADER_EPOCH', 'INVALID_UPDATE_VERSION', 'UNKNOWN_TOPIC_ID'] as const) {
    it(`waits for the metadata log after ${error}, which indicates newer metadata`, () => {
      const leader = new TestLeader([1]);
      leader.recordFetch(2, 0);
      leader.respond(0, errorCodes[error]);
      leader.advance(5_000);
      leader.append('a');
      assert.deepEqual([leader.requests.length, leader.partition.highWatermark], [1, 0]);
      leader.replayIsrChange([1]);
      assert.equal(leader.partition.highWatermark, 1);
    });
  }

  for (const error of ['INELIGIBLE_REPLICA', 'INVALID_REQUEST'] as const) {
    it(`is discarded after ${error}`, () => {
      const leader = new TestLeader([1]);
      leader.recordFetch(2, 0);
      leader.append('a');
      leader.advance(2_000);
      assert.equal(leader.partition.highWatermark, 0);
      leader.respond(0, errorCodes[error]);
      assert.equal(leader.partition.highWatermark, 1);
      leader.advance(5_000);
      assert.equal(leader.requests.length, 1);
      leader.recordFetch(2, 1);
      assert.deepEqual([leader.requests.length, leader.proposedIsr], [2, [1, 2]]);
    });
  }

  it('is not retried after the partition state has changed', () => {
    const leader = new TestLeader([1]);
    leader.recordFetch(2, 0);
    leader.replayIsrChange([1]);
    leader.requests[0]?.reply(undefined);
    leader.advance(5_000);
    const epochs = leader.requests.map(({ request }) => request.topics[0]?.partitions[0]?.partitionEpoch);
    assert.deepEqual(epochs, [0, 1], 'the first request is not retried, and the second uses the new epoch');
  });

  it('removes a replica that lags for replica.lag.time.max.ms, but counts it until the change is committed', () => {
    const leader = new TestLeader([1, 2, 3]);
    leader.append('a');
    for (let time = 0; time < 2_000; time += 100) {
      leader.recordFetch(2, 1);
      leader.advance(100);
    }
    assert.deepEqual(leader.proposedIsr, [1, 2]);
    assert.equal(leader.partition.highWatermark, 0);
    leader.replayIsrChange([1, 2]);
    assert.equal(leader.partition.highWatermark, 1);
  });
});
