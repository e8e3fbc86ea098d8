/** Tests that coordinator shards load and unload with the leadership of __consumer_offsets. */
import assert from 'node:assert/strict';
import { BrokerConfigs } from '../../../../src/cluster/broker/config/configs.ts';
import { MetadataImage, type TopicImage } from '../../../../src/cluster/broker/controller/metadataImage.ts';
import { offsetsTopicName } from '../../../../src/cluster/broker/group/coordinatorPartition.ts';
import { offsetCommitRecord } from '../../../../src/cluster/broker/group/records.ts';
import { GroupCoordinator } from '../../../../src/cluster/broker/groupCoordinator.ts';
import { ClientHold } from '../../../../src/cluster/broker/hold/clientHold.ts';
import { Log } from '../../../../src/cluster/broker/log/log.ts';
import { defaultLogConfig } from '../../../../src/cluster/broker/log/logConfig.ts';
import { MessageReset } from '../../../../src/cluster/broker/messageReset.ts';
import { Purgatory } from '../../../../src/cluster/broker/purgatory.ts';
import { Partition } from '../../../../src/cluster/broker/replica/partition.ts';
import { Timers } from '../../../../src/cluster/broker/timers.ts';
import { encodeBatch } from '../../../../src/formats/protocol/records.ts';
import { zeroUuid } from '../../../../src/formats/protocol/schema.ts';
import { noShareStates } from './group/shardHarness.ts';
import { assertError } from './testCluster.ts';

const topicId = 'AAAAAAAAAAAAAAAAAAAABA';

/** Node 1, with a replica of the only __consumer_offsets partition. Nodes 1 and 2 are in sync. */
class CoordinatorNode {
  readonly timers = new Timers(0);
  readonly purgatory = new Purgatory(this.timers);
  readonly image = new MetadataImage();
  readonly groups: GroupCoordinator;
  readonly partition: Partition;

  constructor() {
    const topic: TopicImage = { name: offsetsTopicName, id: topicId, partitions: [] };
    this.image.topicsByName.set(topic.name, topic);
    this.image.topicsById.set(topic.id, topic);
    const log = new Log({ configs: defaultLogConfig });
    this.partition = new Partition(
      {
        nodeId: 1,
        now: () => this.timers.now,
        activeMs: () => this.timers.activeMs,
        replicaLagTimeMaxMs: 1_000,
        isEligible: () => true,
        getBrokerEpoch: () => 0,
        getLastFetchMs: () => 0,
        isAlive: () => true,
        admit: () => undefined,
        onChange: ({ key }) => this.purgatory.touch(key),
        onHighWatermarkChange: () => {},
        alterIsr: () => {},
      },
      topic,
      0,
      log,
      0,
    );
    const host = {
      configs: new BrokerConfigs({}),
      image: this.image,
      timers: this.timers,
      purgatory: this.purgatory,
      observer: {},
      hold: new ClientHold(new Timers(0), () => {}),
      messageReset: new MessageReset(),
      autoTopics: { createWithSettings: () => new Map() },
    };
    this.groups = new GroupCoordinator(host, noShareStates, { newUuid: () => 'uuid' });
  }

  /** Appends an offset commit, as if an earlier coordinator had written it. */
  appendOffset(offset: number): void {
    const committed = {
      offset,
      leaderEpoch: -1,
      metadata: '',
      commitTimestamp: 0,
      expireTimestamp: -1,
      topicId: zeroUuid,
    };
    const record = offsetCommitRecord('g', 'orders', 0, committed);
    this.partition.log.appendAsLeader(encodeBatch({ records: [record] }), 0, 0, 'coordinator');
  }

  setLeader(leader: number, leaderEpoch: number): void {
    const registration = {
      replicas: [1, 2],
      isr: [1, 2],
      elr: [],
      lastKnownElr: [],
      removingReplicas: [],
      addingReplicas: [],
      leader,
      leaderRecoveryState: 0,
      leaderEpoch,
      partitionEpoch: leaderEpoch,
    };
    this.image.topicsById.get(topicId)?.partitions.splice(0, 1, registration);
    this.partition.applyRegistration(registration);
    this.groups.partitionChanged(this.partition, false);
  }

  get error(): number | undefined {
    return this.groups.find('g').error;
  }

  get committed(): number | undefined {
    let offset: number | undefined;
    const request = { groupId: 'g', memberId: null, memberEpoch: -1, topics: null };
    this.groups
      .find('g')
      .shard?.fetchOffsets(request, { apiVersion: 8, requireStable: false }, (response) => {
        offset = response.topics[0]?.partitions[0]?.committedOffset;
      });
    return offset;
  }
}

describe('GroupCoordinator', () => {
  it('coordinates only the partitions that its node leads', () => {
    const node = new CoordinatorNode();
    assertError(node.error, 'NOT_COORDINATOR');
    node.setLeader(2, 1);
    assertError(node.error, 'NOT_COORDINATOR');
    node.setLeader(1, 2);
    assert.equal(node.error, undefined);
    node.setLeader(2, 3);
    assertError(node.error, 'NOT_COORDINATOR');
  });

  it('stays in the loading state until the existing log is committed', () => {
    const node = new CoordinatorNode();
    node.appendOffset(5);
    node.appendOffset(9);
    node.setLeader(1, 1);
    assertError(node.error, 'COORDINATOR_LOAD_IN_PROGRESS');
    assert.ok(node.groups.isLoading);
    node.partition.recordFollowerFetch(2, 0, 1, 0);
    assertError(node.error, 'COORDINATOR_LOAD_IN_PROGRESS');
    node.partition.recordFollowerFetch(2, 0, 2, 0);
    assert.equal(node.committed, 9);
    assert.ok(!node.groups.isLoading);
  });

  it('cancels loading when it loses leadership', () => {
    const node = new CoordinatorNode();
    node.appendOffset(5);
    node.setLeader(1, 1);
    node.setLeader(2, 2);
    assertError(node.error, 'NOT_COORDINATOR');
    assert.equal(node.purgatory.watchedKeys, 0);
  });

  it('reloads in each leader epoch, even if the leader is unchanged', () => {
    const node = new CoordinatorNode();
    node.setLeader(1, 1);
    node.partition.recordFollowerFetch(2, 0, 0, 0);
    const before = node.groups.find('g').shard;
    node.setLeader(1, 2);
    node.partition.recordFollowerFetch(2, 0, 0, 0);
    assert.notEqual(node.groups.find('g').shard, before);
    assert.equal([...node.groups.shards()].length, 1);
  });
});
