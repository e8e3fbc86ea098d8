/** Tests the topics of the code that Create Topic offers. */
import assert from 'node:assert/strict';
import { promptForTopic } from '../../../../../src/views/dashboard/topics/promptForTopic.ts';
import { createSnapshot, orders } from '../../sidebar/support.ts';
import { ScriptedHost } from '../host/scriptedHost.ts';

const location = { path: 'Topics.java', line: 0 };
const configs = { 'cleanup.policy': 'compact' };
const code = {
  references: [
    ...[orders, 'refunds', 'refunds', '', '_schemas'].map((name) => ({ name, act: 'reads' })),
    { name: 'only-in-a-test', act: 'named' },
  ],
  declaredTopics: [
    { ...location, name: 'prices', configs: { kind: 'known', value: configs } },
    { ...location, name: 'unreadable', partitions: { kind: 'unknown' } },
  ],
};

function prompt(host: ScriptedHost, profile = {}) {
  return promptForTopic(host, {
    service: { profile, metadata: async () => createSnapshot().cluster } as never,
    rules: { enforce: false, check: () => [] },
    defaults: { partitions: 3, replicationFactor: 1 },
    code: code as never,
    readClusterFile: async () => ({ topics: { stock: { partitions: 6, replicationFactor: 9, configs } } }),
    name: '',
  });
}

describe('Create Topic', () => {
  it('offers the missing topics of the code, and keeps their declared configs', async () => {
    const host = new ScriptedHost('prices', { types: '2', label: 'Create Topic' });
    assert.deepEqual(await prompt(host), { name: 'prices', partitions: 2, replicationFactor: 1, configs });
    assert.deepEqual(host.pickers[0], ['prices', 'refunds']);
  });

  it('starts with the values of the cluster file, with at most one replica per broker', async () => {
    const host = new ScriptedHost({ types: 'stock', label: 'stock' }, { types: '6', label: 'Create Topic' });
    const replicationFactor = createSnapshot().cluster.brokers.length;
    assert.deepEqual(await prompt(host), { name: 'stock', partitions: 6, replicationFactor, configs });
  });

  it('does not take the replicas of the cluster file to a remote cluster', async () => {
    const host = new ScriptedHost({ types: 'stock', label: 'stock' }, { types: '6', label: 'Create Topic' });
    const topic = await prompt(host, { isRemote: true });
    assert.deepEqual(topic, { name: 'stock', partitions: 6, replicationFactor: 1, configs });
  });

  it('lists the typed name once, before the missing topics that contain it', async () => {
    for (const labels of [['refund', 'refunds'], ['refunds']] as const) {
      const host = new ScriptedHost({ types: labels[0], label: labels[0] });
      await prompt(host);
      assert.deepEqual(host.pickers[0], labels);
    }
  });
});
