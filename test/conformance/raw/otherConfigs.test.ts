/** Configs of groups, client metrics subscriptions and broker loggers. */
import assert from 'node:assert/strict';
import { consumerGroupHeartbeatApi } from '../../../src/formats/protocol/messages/consumerGroupHeartbeat.ts';
import { listConfigResourcesApi } from '../../../src/formats/protocol/messages/listConfigResources.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import {
  alterConfigs,
  append,
  brokerResource,
  type ConfigChange,
  type ConfigResource,
  describeResource,
  remove,
  set,
  waitForConfig,
} from './configs.ts';
import { connectRaw, type RawConnection } from './connection.ts';
import { connectCoordinator } from './topics.ts';

const [loggerResource, metricsResource, groupResource] = [8, 16, 32] as const;
const [fromDefault, fromLogger, fromMetrics, fromGroup] = [5, 6, 7, 8] as const;
const [INVALID_CONFIG, INVALID_REQUEST] = [40, 42] as const;

/** The group configs of Kafka 4.4 with their defaults. */
const groupDefaults = {
  'consumer.assignment.interval.ms': '1000',
  'consumer.heartbeat.interval.ms': '5000',
  'consumer.session.timeout.ms': '45000',
  'errors.deadletterqueue.copy.record.enable': 'false',
  'errors.deadletterqueue.topic.name': '',
  'share.assignment.interval.ms': '1000',
  'share.auto.offset.reset': 'latest',
  'share.delivery.count.limit': '5',
  'share.heartbeat.interval.ms': '5000',
  'share.isolation.level': 'read_uncommitted',
  'share.partition.max.record.locks': '2000',
  'share.record.lock.duration.ms': '30000',
  'share.renew.acknowledge.enable': 'true',
  'share.session.timeout.ms': '45000',
  'streams.assignment.interval.ms': '1000',
  'streams.assignor.name': 'sticky',
  'streams.heartbeat.interval.ms': '5000',
  'streams.initial.rebalance.delay.ms': '3000',
  'streams.num.standby.replicas': '0',
  'streams.rack.aware.assignment.tags': '',
  'streams.session.timeout.ms': '45000',
};

describe('configs of groups, client metrics and loggers', () => {
  const clean = cleanUp();

  it('describes the group configs of Kafka 4.4, even for a group that does not exist', async () => {
    const described = await describeResource(await connectRaw(clean), [groupResource, unique('group')]);
    assert.equal(described?.errorCode, 0);
    const defaults = described.configs.map(({ name, synonyms }) => [
      name,
      synonyms.find(({ source }) => source === fromDefault)?.value,
    ]);
    assert.deepEqual(Object.fromEntries(defaults), groupDefaults);
  });

  it('applies a group config to the heartbeat responses of its members', async () => {
    const groupId = unique('conformance.group');
    const group: ConfigResource = [groupResource, groupId];
    const coordinator = await connectCoordinator(clean, groupId);
    const name = 'consumer.heartbeat.interval.ms';
    assert.deepEqual(await alterConfigs(coordinator, group, [[name, set, '7000']]), [0, null]);
    const config = await waitForConfig(coordinator, group, name, '7000', fromGroup);
    assert.deepEqual(config.synonyms, [
      { name, value: '7000', source: fromGroup },
      { name: `group.${name}`, value: '5000', source: fromDefault },
    ]);
    assert.ok((await listResources(coordinator, groupResource)).includes(groupId));
    const joined = await coordinator.request(consumerGroupHeartbeatApi, 1, {
      groupId,
      memberId: unique('member'),
      memberEpoch: 0,
      rebalanceTimeoutMs: 5_000,
      subscribedTopicNames: ['x'],
      topicPartitions: [],
    });
    assert.deepEqual([joined.errorCode, joined.heartbeatIntervalMs], [0, 7000]);
    assert.deepEqual(await alterConfigs(coordinator, group, [[name, remove, null]]), [0, null]);
    await waitForConfig(coordinator, group, name, '5000', fromDefault);
  });

  it('lists a metrics subscription only while it has configs', async () => {
    const connection = await connectRaw(clean);
    const name = unique('metrics');
    const subscription: ConfigResource = [metricsResource, name];
    const match = 'client_id=a.*,client_software_name=b';
    const changes: readonly ConfigChange[] = [
      ['interval.ms', set, '1000'],
      ['match', set, match],
    ];
    assert.deepEqual(await alterConfigs(connection, subscription, changes), [0, null]);
    await waitForConfig(connection, subscription, 'match', match, fromMetrics);
    assert.ok((await listResources(connection, metricsResource)).includes(name));
    const { configResources } = await connection.request(listConfigResourcesApi, 0, {});
    assert.ok(configResources.some(({ resourceName }) => resourceName === name));
    const removals = changes.map(([config]): ConfigChange => [config, remove, null]);
    assert.deepEqual(await alterConfigs(connection, subscription, removals), [0, null]);
    await waitForConfig(connection, subscription, 'interval.ms', '300000', fromDefault);
    await eventually('the removal of the subscription', async () =>
      (await listResources(connection, metricsResource)).includes(name) ? undefined : true,
    );
  });

  it('stores the root logger level on the broker that receives the request', async () => {
    const connection = await connectRaw(clean);
    const logger: ConfigResource = [loggerResource, '1'];
    assert.deepEqual(await alterConfigs(connection, logger, [['root', set, 'ERROR']]), [0, null]);
    await waitForConfig(connection, logger, 'root', 'ERROR', fromLogger);
    assert.deepEqual(await alterConfigs(connection, logger, [['root', set, 'WARN']], true), [0, null]);
    await waitForConfig(connection, logger, 'root', 'ERROR', fromLogger);
    assert.deepEqual(await alterConfigs(connection, logger, [['root', set, 'INFO']]), [0, null]);
    assert.deepEqual(
      await listResources(connection, loggerResource),
      await listResources(connection, brokerResource),
    );
  });

  const invalidChanges: readonly (readonly [ConfigResource, ConfigChange, code: number])[] = [
    [[groupResource, ''], ['consumer.session.timeout.ms', set, '50000'], INVALID_REQUEST],
    [[groupResource, 'g'], ['nope', set, '1'], INVALID_CONFIG],
    [[groupResource, 'g'], ['consumer.session.timeout.ms', set, 'soon'], INVALID_CONFIG],
    [[groupResource, 'g'], ['consumer.session.timeout.ms', set, '44999'], INVALID_CONFIG],
    [[groupResource, 'g'], ['consumer.session.timeout.ms', set, '60001'], INVALID_CONFIG],
    [[groupResource, 'g'], ['consumer.session.timeout.ms', append, '50000'], INVALID_CONFIG],
    [[groupResource, 'g'], ['share.auto.offset.reset', set, 'never'], INVALID_CONFIG],
    [[groupResource, 'g'], ['streams.num.standby.replicas', set, '3'], INVALID_CONFIG],
    [[metricsResource, ''], ['interval.ms', set, '1000'], INVALID_REQUEST],
    [[metricsResource, 'm'], ['nope', set, '1'], INVALID_REQUEST],
    [[metricsResource, 'm'], ['interval.ms', set, 'soon'], INVALID_CONFIG],
    [[metricsResource, 'm'], ['interval.ms', set, '99'], INVALID_REQUEST],
    [[metricsResource, 'm'], ['match', set, 'colour=red'], INVALID_CONFIG],
    [[metricsResource, 'm'], ['match', set, 'client_id=['], INVALID_CONFIG],
    [[metricsResource, 'm'], ['match', append, 'client_id=a'], INVALID_CONFIG],
    [[loggerResource, '1'], ['root', set, 'LOUD'], INVALID_CONFIG],
    [[loggerResource, '1'], ['no.such.logger', set, 'INFO'], INVALID_CONFIG],
    [[loggerResource, '1'], ['root', remove, null], INVALID_REQUEST],
    [[loggerResource, '1'], ['root', append, 'INFO'], INVALID_REQUEST],
    [[loggerResource, '77'], ['root', set, 'INFO'], INVALID_REQUEST],
    [[loggerResource, ''], ['root', set, 'INFO'], INVALID_REQUEST],
  ];
  for (const [resource, change, code] of invalidChanges) {
    it(`rejects ${change.join(' ')} on '${resource.join(' ')}'`, async () => {
      assert.equal((await alterConfigs(await connectRaw(clean), resource, [change]))[0], code);
    });
  }

  for (const resource of [groupResource, metricsResource, loggerResource]) {
    it(`rejects an empty name for resource type ${resource}`, async () => {
      const described = await describeResource(await connectRaw(clean), [resource, '']);
      assert.deepEqual([described?.errorCode, described?.configs], [INVALID_REQUEST, []]);
    });
  }
});

async function listResources(connection: RawConnection, resourceType: number): Promise<readonly string[]> {
  const request = { resourceTypes: [resourceType] };
  const { configResources } = await connection.request(listConfigResourcesApi, 1, request);
  return configResources.map(({ resourceName }) => resourceName).sort();
}
