/** Broker configs that only a restart can change. The tests start their own broker of the selected kind. */
// @slow
import assert from 'node:assert/strict';
import { consumerGroupDescribeApi } from '../../../src/formats/protocol/messages/consumerGroupDescribe.ts';
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { createTopicsApi } from '../../../src/formats/protocol/messages/createTopics.ts';
import { deleteTopicsApi } from '../../../src/formats/protocol/messages/deleteTopics.ts';
import { findCoordinatorApi } from '../../../src/formats/protocol/messages/findCoordinator.ts';
import { startApacheKafka } from '../../interop/apacheKafka.ts';
import { RawClient } from '../../storedData/rawClient.ts';
import { isEddy } from '../cluster.ts';
import { PersistentCluster } from '../eddy/persistentCluster.ts';
import { type CleanUp, cleanUp, eventually } from '../support.ts';
import { brokerResource, describeResource } from './configs.ts';
import { connectTo, type RawConnection } from './connection.ts';
import { ConsumerMember } from './consumerMember.ts';
import { describeTopic, type RawTopic } from './topics.ts';

const [TOPIC_ALREADY_EXISTS, INVALID_CONFIG, INVALID_REQUEST, TOPIC_DELETION_DISABLED, UNSUPPORTED_ASSIGNOR] =
  [36, 40, 42, 73, 112];

const settings = {
  'delete.topic.enable': 'false',
  'group.consumer.assignors': 'org.apache.kafka.coordinator.group.assignor.RangeAssignor',
  'log.cleaner.backoff.ms': '10',
  'log.cleaner.enable': 'false',
  'log.cleaner.min.compaction.lag.ms': '1000',
  'log.initial.task.delay.ms': '500',
};

describe('broker configs at startup', function () {
  this.timeout(300_000);
  const clean = cleanUp();
  const stopActions: Parameters<CleanUp['defer']>[0][] = [];
  let address = '';
  let connection: RawConnection;

  before(async () => {
    address = await startBroker({ defer: (action) => stopActions.unshift(action) });
  });

  after(async () => {
    for (const stop of stopActions) await stop();
  });

  beforeEach(async () => {
    connection = await connectTo(clean, address);
  });

  it('reject the deletion of a topic if delete.topic.enable is false', async () => {
    const { name, id } = await createTopic('protected');
    for (const [version, request, errorCode] of [
      [2, { topicNames: [name] }, INVALID_REQUEST],
      [3, { topicNames: [name] }, TOPIC_DELETION_DISABLED],
      [6, { topics: [{ name: null, topicId: id }] }, TOPIC_DELETION_DISABLED],
    ] as const) {
      const { responses } = await connection.request(deleteTopicsApi, version, {
        ...request,
        timeoutMs: 10_000,
      });
      assert.deepEqual(
        responses.map((response) => response.errorCode),
        [errorCode],
      );
    }
    assert.equal(await requestTopic(name), TOPIC_ALREADY_EXISTS);
  });

  it('assign the same partitions of two topics to a member if the default assignor is range', async () => {
    const topics = [await createTopic('left'), await createTopic('right')];
    const groupId = 'join';
    await waitForCoordinator(groupId);
    const members = [new ConsumerMember(connection, groupId), new ConsumerMember(connection, groupId)];
    for (const member of members) await member.join({ subscribedTopicNames: ['left', 'right'] });
    const owned = await eventually('a stable group', async () => {
      for (const member of members) await member.heartbeat();
      const partitions = members.map((member) => topics.map((topic) => member.partitionsOf(topic)));
      const isShared = partitions.every((ofMember) => ofMember.flat().length > 0);
      return isShared && partitions.flat(2).length === 6 ? partitions : undefined;
    });
    for (const [left, right] of owned) assert.deepEqual(left, right);
    assert.equal((await describeGroup(groupId))?.assignorName, 'range');
  });

  it('reject an assignor that group.consumer.assignors omits', async () => {
    await waitForCoordinator('omitted');
    const { errorCode } = await connection.request(consumerGroupHeartbeatApi, 1, {
      groupId: 'omitted',
      memberId: 'member',
      memberEpoch: 0,
      rebalanceTimeoutMs: 30_000,
      subscribedTopicNames: ['left'],
      serverAssignor: 'uniform',
      topicPartitions: [],
    });
    assert.equal(errorCode, UNSUPPORTED_ASSIGNOR);
  });

  it("compare a topic's maximum compaction lag with the broker's minimum", async () => {
    assert.equal(
      await requestTopic('lag', [{ name: 'max.compaction.lag.ms', value: '999' }]),
      INVALID_CONFIG,
    );
    assert.equal(await requestTopic('lag', [{ name: 'max.compaction.lag.ms', value: '1000' }]), 0);
  });

  it('compact no topic if log.cleaner.enable is false', async () => {
    const configs = {
      'cleanup.policy': 'compact',
      'internal.segment.bytes': '100',
      'min.compaction.lag.ms': '0',
    };
    await requestTopic(
      'accounts',
      Object.entries(configs).map(([name, value]) => ({ name, value })),
    );
    const client = new RawClient(Number(address.split(':')[1]));
    // Each batch rolls a segment. The writes last for many of the cleaner's backoffs.
    const values: string[] = [];
    for (const end = Date.now() + 500; values.length < 10 || Date.now() < end;) {
      values.push(`a=${values.length}`);
      await client.produce('accounts', values.slice(-1));
    }
    assert.equal((await client.read('accounts')).length, values.length);
  });

  it('describe an internal config only if it is set', async () => {
    const names = ['log.initial.task.delay.ms', 'server.max.startup.time.ms'];
    const described = await describeResource(connection, [brokerResource, '1'], names);
    assert.deepEqual(
      described?.configs.map(({ name, value }) => [name, value]),
      [['log.initial.task.delay.ms', '500']],
    );
  });

  async function requestTopic(
    name: string,
    configs: readonly { name: string; value: string }[] = [],
  ): Promise<number | undefined> {
    const topics = [{ name, numPartitions: 3, replicationFactor: 1, configs }];
    return (await connection.request(createTopicsApi, 7, { topics })).topics[0]?.errorCode;
  }

  async function createTopic(name: string): Promise<RawTopic> {
    assert.equal(await requestTopic(name), 0);
    return eventually(`the leaders of ${name}`, () => describeTopic(connection, name, 3));
  }

  async function describeGroup(groupId: string) {
    return (await connection.request(consumerGroupDescribeApi, 0, { groupIds: [groupId] })).groups[0];
  }

  async function waitForCoordinator(groupId: string): Promise<void> {
    const GROUP_ID_NOT_FOUND = 69;
    await eventually('the coordinator', async () => {
      await connection.request(findCoordinatorApi, 4, { keyType: 0, coordinatorKeys: [groupId] });
      return (await describeGroup(groupId))?.errorCode === GROUP_ID_NOT_FOUND || undefined;
    });
  }
});

/** @returns the address of the broker */
async function startBroker(clean: CleanUp): Promise<string> {
  if (!isEddy()) {
    const kafka = await startApacheKafka({ brokers: 1, settings });
    clean.defer(() => kafka.stop());
    return kafka.bootstrapServers;
  }
  const options = Object.entries(settings).flatMap(([name, value]) => ['--set', `${name}=${value}`]);
  const { servers } = await PersistentCluster.start(clean, '--brokers', '1', ...options);
  return servers.join();
}
