/** Tests the shown defaults and the warnings of a reset, on brokers whose defaults have other units. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { mock } from 'node:test';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { ConnectionPool } from '../../../../src/client/connection/connectionPool.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { planConfigChange } from '../../../../src/services/admin/configChange.ts';
import { canDeleteMessages, formatChange } from '../../../../src/services/project/clusterPlan.ts';
import { planTopics } from '../../../../src/services/project/planTopics.ts';
import { configsNode } from '../../../../src/views/sidebar/configItems.ts';
import {
  brokerConfigOwner,
  type ConfigOwner,
  clusterConfigOwner,
  topicConfigOwner,
} from '../../../../src/views/sidebar/configOwner.ts';
import { waitForResult } from '../../../conformance/eddy/waitForResult.ts';
import { eventually } from '../../../conformance/support.ts';
import { l10n } from '../../../unit/views/sidebar/support.ts';

const cliPath = join(import.meta.dirname, '../../../../src/cli/cli.ts');
const topics = {
  long: { 'retention.ms': '259200000', 'segment.ms': '5', 'segment.jitter.ms': '1', 'flush.ms': '1' },
  short: { 'retention.ms': '3600000' },
};

describe('inherited config values', () => {
  let server: KafkaServer;
  let client: ClusterClient;

  async function start(configs: Readonly<Record<string, string>>): Promise<void> {
    server = await startCluster(
      {
        ports: [0],
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 64,
        topics: [],
        configs,
        security: { authorizer: { superUsers: [], allowsWithoutAcl: true } },
      },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    const bootstrapServers = [`127.0.0.1:${server.nodes[0]?.port}`];
    client = new ClusterClient({ profile: { id: 'x', name: 'x', bootstrapServers } });
    for (const [name, overrides] of Object.entries(topics))
      await client.createTopic({ name, partitions: 1, replicationFactor: 1, configs: overrides });
  }

  afterEach(async () => {
    mock.reset();
    for (const resource of [client, server]) await resource.close();
  });

  async function readRow(owner: ConfigOwner, name: string) {
    const { children } = configsNode(owner, await owner.read(client.admin), l10n);
    return children.find(({ view }) => view.label === name)?.view ?? assert.fail(`no row for ${name}`);
  }

  /** Plans a cluster file from which the topic's `retention.ms` was removed. */
  async function planReset(topic: keyof typeof topics) {
    const applied = { topics: { [topic]: { configs: { 'retention.ms': topics[topic]['retention.ms'] } } } };
    const plans = await planTopics({ topics: { [topic]: {} } }, client, applied, l10n);
    return plans.flatMap(({ changes }) => changes)[0] ?? assert.fail('no change');
  }

  for (const [configs, name, expected] of [
    [{}, 'retention.ms', '259200000 (default: 604800000)'],
    [{ 'log.retention.hours': '24' }, 'retention.ms', '259200000 (default: 86400000)'],
    [{ 'log.retention.hours': '-1' }, 'retention.ms', '259200000 (default: -1)'],
    [
      { 'log.retention.hours': '24', 'log.retention.minutes': '2' },
      'retention.ms',
      '259200000 (default: 120000)',
    ],
    [
      { 'log.retention.hours': '24', 'log.retention.ms': '7000' },
      'retention.ms',
      '259200000 (default: 7000)',
    ],
    [{ 'log.roll.hours': '2' }, 'segment.ms', '5 (default: 7200000)'],
    [{ 'log.roll.jitter.hours': '1' }, 'segment.jitter.ms', '1 (default: 3600000)'],
    [{ 'log.flush.scheduler.interval.ms': '500' }, 'flush.ms', '1 (default: 500)'],
  ] as const) {
    it(`shows the default of ${name} with ${JSON.stringify(configs)}`, async () => {
      await start(configs);
      assert.equal((await readRow(topicConfigOwner('long'), name)).description, expected);
    });
  }

  it('warns only of a reset that shortens the retention', async () => {
    await start({ 'log.retention.hours': '24' });
    assert.equal(canDeleteMessages(await planReset('long')), true);
    assert.equal(canDeleteMessages(await planReset('short')), false);
  });

  it('reports an unknown default and warns, if the broker configs cannot be read', async () => {
    await start({});
    const cluster = { type: 'cluster', name: 'kafka-cluster', isPrefix: false } as const;
    await client.admin.createAcls({ ...cluster, principal: 'User:ANONYMOUS', host: '*', isDenied: false }, [
      'Describe',
    ]);
    await eventually('the denial', async () => (await client.admin.describeBrokerConfigs([1])).errors.get(1));
    const { description, tooltip = '' } = await readRow(topicConfigOwner('short'), 'retention.ms');
    assert.equal(description, '3600000 (default: unknown)');
    assert.match(tooltip, /broker configs cannot be read.*DescribeConfigs/);
    const change = await planReset('short');
    assert.equal(canDeleteMessages(change), true);
    assert.match(formatChange(change), /3600000 -> unknown default/);
    const servers = client.profile.bootstrapServers.join();
    const args = ['topic', 'alter', 'long', '--unset', 'segment.ms', '--bootstrap-servers', servers];
    const { code, stderr } = await waitForResult(spawn(process.execPath, [cliPath, ...args]));
    assert.equal(code, 0, stderr);
    assert.match(stderr, /note: The default of segment\.ms is unknown/);
  });

  it('does not read the broker configs for a cluster file that resets nothing', async () => {
    await start({});
    const file = { topics: { long: { configs: topics.long } } };
    const { mock: requests } = mock.method(ConnectionPool.prototype, 'request');
    await planTopics(file, client, file, l10n);
    const bodies = JSON.stringify(requests.calls.map((call) => call.arguments[2]));
    assert.match(bodies, /long/);
    assert.doesNotMatch(bodies, /log\.retention/);
  });

  it('compares and shows the configs of a broker in their own unit', async () => {
    await start({ 'log.retention.hours': '720' });
    const owner = brokerConfigOwner(1);
    const tenDays = { set: { 'log.retention.ms': '864000000' } };
    assert.equal(
      planConfigChange(owner.resource, await owner.read(client.admin), tenDays).canDeleteMessages,
      true,
    );
    await client.admin.alterBrokerConfigs(1, tenDays);
    assert.equal((await readRow(owner, 'log.retention.ms')).description, '864000000 (default: 604800000)');
    const { description } = await readRow(clusterConfigOwner(1), 'log.retention.ms');
    assert.equal(description, '2592000000 (default: 604800000)');
  });
});
