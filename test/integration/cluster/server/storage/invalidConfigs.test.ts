/**
 * Opens a cluster of one broker that 0.17.0 has written. It holds configs of a topic, a group and all brokers that
 * this release would reject.
 */
import assert from 'node:assert/strict';
import { describeConfigsApi } from '../../../../../src/formats/protocol/messages/describeConfigs.ts';
import { incrementalAlterConfigsApi } from '../../../../../src/formats/protocol/messages/incrementalAlterConfigs.ts';
import { requestOnce } from '../../../../bench/rawConnection.ts';
import { unpack } from '../../../../storedData/packed.ts';
import { type StoredCluster, startStoredCluster } from '../../../../storedData/startStoredCluster.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

const group = { resourceType: 32, resourceName: 'workers' };
const broker = { resourceType: 4, resourceName: '1' };

describe('stored configs that have become invalid', () => {
  let cluster: StoredCluster;
  // Hooks run in this order, so the cluster stops before its directory is removed.
  afterEach(() => cluster.close());
  const directory = temporaryDirectory();

  beforeEach(async () => {
    unpack('format-1-0.17.0-invalid-configs', directory());
    cluster = await startStoredCluster(directory(), { ports: [0], defaultReplicationFactor: 1 });
  });

  it('keep their meaning for a topic', async () => {
    await cluster.wire.produce('accounts', ['c=3']);
    assert.deepEqual(await cluster.wire.read('accounts'), ['0:a=1', '1:b=2', '2:c=3']);
    assert.deepEqual(await cluster.wire.configs('accounts'), {
      'cleanup.policy': 'compact',
      'max.decompressed.message.bytes': '2147483647',
      'min.cleanable.dirty.ratio': '1.0',
      'retention.ms': '-1',
    });
  });

  it('are described for a group and a broker', async () => {
    assert.equal(await describeConfig(group, 'share.auto.offset.reset'), 'by_duration:P1H');
    assert.equal(await describeConfig(broker, 'log.initial.task.delay.ms'), 'soon');
  });

  it('are named by the next change, until it corrects them', async () => {
    const change = { 'streams.rack.aware.assignment.tags': 'a', 'streams.task.offset.interval.ms': '20000' };
    assert.match(
      (await alter(group, change)) ?? '',
      /by_duration:P1H for configuration share.auto.offset.reset/,
    );
    assert.equal(await alter(group, { ...change, 'share.auto.offset.reset': 'by_duration:PT1H' }), null);
  });

  it('prevent a change of a topic only if they are also invalid as described', async () => {
    const topic = { resourceType: 2, resourceName: 'accounts' };
    assert.match((await alter(topic, { 'segment.ms': '5000' })) ?? '', /max.decompressed.message.bytes/);
    assert.equal(await alter(topic, { 'max.decompressed.message.bytes': '1000000' }), null);
  });

  async function describeConfig(resource: typeof group, name: string): Promise<string | null | undefined> {
    const resources = [{ ...resource, configurationKeys: [name] }];
    const response = await requestOnce(`127.0.0.1:${cluster.port}`, describeConfigsApi, 4, { resources });
    return response?.results[0]?.configs[0]?.value;
  }

  async function alter(
    resource: typeof group,
    values: Readonly<Record<string, string>>,
  ): Promise<string | null | undefined> {
    const configs = Object.entries(values).map(([name, value]) => ({ name, value, configOperation: 0 }));
    const resources = [{ ...resource, configs }];
    const response = await requestOnce(`127.0.0.1:${cluster.port}`, incrementalAlterConfigsApi, 1, {
      resources,
    });
    return response?.responses[0]?.errorMessage;
  }
});
