/** Tests the restore of a snapshot whose messages are older than their retention. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { ClusterClient } from '../../../../../src/client/clusterClient.ts';
import type { RestoreRequest, ServerOptions } from '../../../../../src/cluster/server/control.ts';
import { EmbeddedCluster } from '../../../../../src/services/clusters/embedded/embeddedCluster.ts';
import { cleanUp } from '../../../../conformance/support.ts';
import { RawClient } from '../../../../storedData/rawClient.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { createInlineWorker } from '../../../services/clusters/embedded/testWindow.ts';

const dayMs = 24 * 60 * 60_000;
/** The configs of each topic, and the ages of its messages in days. */
const topics = {
  old: [{}, [9, 8]],
  short: [{ 'retention.ms': String(dayMs) }, [2]],
  'short.compacted': [{ 'retention.ms': String(dayMs), 'cleanup.policy': 'compact,delete' }, [2]],
  compacted: [{ 'cleanup.policy': 'compact' }, [9]],
  unlimited: [{ 'retention.ms': '-1' }, [9]],
  recent: [{}, [2]],
  // Retention deletes only whole segments.
  mixed: [{}, [9, 3]],
  empty: [{}, []],
} as const;

describe('a snapshot with old messages', () => {
  const clean = cleanUp();
  const directory = temporaryDirectory();
  const path = () => join(directory(), 'snapshot');
  let cluster: EmbeddedCluster;
  let lines: string[];

  const restore = (expiringMessages: RestoreRequest['expiringMessages']) =>
    cluster.manageData({ type: 'restoreSnapshot', path: path(), expiringMessages });

  async function start(options: Partial<ServerOptions> = {}): Promise<RawClient> {
    lines = [];
    const started = new EmbeddedCluster(
      createInlineWorker,
      () => {},
      (line) => lines.push(line),
    );
    cluster = started;
    clean.defer(() => started.stop());
    const defaults = {
      autoCreateTopics: false,
      defaultPartitions: 1,
      defaultReplicationFactor: 3,
      topics: [],
    };
    await started.start({ ...defaults, ports: [0, 0, 0], memoryLimitMebibytes: 64, ...options });
    return new RawClient(Number(started.bootstrapServers[0]?.split(':')[1]));
  }

  beforeEach(async () => {
    const rawClient = await start();
    const client = new ClusterClient({
      profile: { id: 'test', name: '', bootstrapServers: cluster.bootstrapServers },
    });
    for (const [topic, [configs, ages]] of Object.entries(topics)) {
      await rawClient.createTopic(topic, configs);
      for (const days of ages) {
        const value = Buffer.from(`${days} days`);
        await client.produce([{ topic, key: value, value, timestamp: Date.now() - days * dayMs }]);
      }
    }
    await client.close();
    await rawClient.commit('billing', 'old', 1);
    await cluster.manageData({ type: 'saveSnapshot', path: path() });
    await cluster.stop();
  });

  it('reports the topics that would lose messages, and restores nothing', async () => {
    const client = await start();
    assert.deepEqual((await restore('report')).expiringTopics, ['old', 'short', 'short.compacted']);
    assert.deepEqual(await client.topics(), []);
  });

  it("uses the retention of the cluster's brokers", async () => {
    await start({ configs: { 'log.retention.hours': '-1' } });
    assert.deepEqual((await restore('report')).expiringTopics, ['short', 'short.compacted']);
  });

  it('reports only the topics with their own retention to a stored cluster', async () => {
    await start({ storage: { directory: join(directory(), 'data'), flush: 'os' } });
    assert.deepEqual((await restore('report')).expiringTopics, ['short', 'short.compacted']);
  });

  it('logs the topics if their messages may expire', async () => {
    const client = await start();
    await restore('expire');
    assert.match(lines.join('\n'), /within minutes: old, short, short\.compacted\. To keep/);
    assert.deepEqual(await client.configs('old'), {});
  });

  for (const isStored of [false, true]) {
    it(`keeps the messages in a ${isStored ? 'stored' : 'temporary'} cluster, even if retention runs during the start`, async () => {
      const storage = { directory: join(directory(), 'data'), flush: 'os' } as const;
      const options = { configs: { 'log.retention.check.interval.ms': '5' }, ...(isStored && { storage }) };
      let client = await start(options);
      await restore('keep');
      await client.createTopic('later', {});
      await client.produce('later', ['a']);
      assert.deepEqual(
        lines.filter((line) => /lost|damaged|missing|retention/.test(line)),
        [],
      );
      if (isStored) {
        await cluster.stop();
        client = await start(options);
      }
      assert.deepEqual(await client.read('old'), ['0:9 days', '1:8 days']);
      assert.deepEqual(await client.read('later'), ['0:a']);
      assert.equal(await client.committed('billing', 'old'), 1);
      assert.deepEqual(await client.configs('short.compacted'), {
        'cleanup.policy': 'compact,delete',
        'retention.ms': '-1',
      });
      assert.deepEqual(await client.configs('recent'), {});
    });
  }
});
