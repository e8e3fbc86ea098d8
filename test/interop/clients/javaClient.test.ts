/**
 * Tests the newest Java client, which uses idempotence by default, topic IDs, fetch sessions and leader
 * discovery.
 */
import assert from 'node:assert/strict';
import { bootstrapServers } from '../../conformance/cluster.ts';
import { createTopic } from '../../conformance/kafkajs/clients.ts';
import { cleanUp, unique } from '../../conformance/support.ts';
import { compileJava, runJava } from '../javaPrograms.ts';
import { splitLines } from './command.ts';
import { createFeatureRecorder } from './featureRecorder.ts';

describe('Java client', function () {
  this.timeout(180_000);
  const clean = cleanUp();
  let classPath = '';

  before(async () => {
    classPath = await compileJava('java-client');
  });

  /** Runs an action, and returns the `name=value` lines that it printed. */
  const java = async (
    action: string,
    topic: string,
    ...more: readonly string[]
  ): Promise<Record<string, string>> => {
    const args = [action, bootstrapServers().join(','), topic, ...more];
    const printed = await runJava(classPath, 'JavaClient', args);
    return Object.fromEntries(splitLines(printed).map((line) => line.split('=')));
  };

  const recorder = createFeatureRecorder(
    'Java client',
    async () => (await java('version', '')).version ?? '',
  );

  for (const codec of ['none', 'gzip', 'snappy', 'lz4', 'zstd']) {
    it(`produces with ${codec}, and consumes each record once and in order per key`, async () => {
      const topic = await createTopic(clean, 3);
      assert.equal((await java('produce', topic, codec, '2000')).ends, '2000');
      const read = await java('consume', topic, unique('conformance.java'), '2000', '-');
      assert.deepEqual(read, { generation: '1', partitions: '3', read: '2000', first: '0', ordered: 'true' });
      recorder.record('Messages', 'headers');
      if (codec !== 'none') recorder.record('Compression', codec);
    });
  }

  it('resumes from its committed offsets, also as a static member', async () => {
    const topic = await createTopic(clean, 3);
    const group = unique('conformance.java');
    for (const [round, instance] of ['-', 'instance-1', 'instance-1'].entries()) {
      await java('produce', topic, 'lz4', '100');
      const { read, ordered } = await java('consume', topic, group, '100', instance);
      assert.deepEqual([read, ordered], ['100', 'true'], `round ${round}`);
    }
    recorder.record('Groups', 'classic');
  });

  for (const first of ['consumer', 'classic']) {
    it(`rebalances and administers a consumer group whose first member uses the ${first} protocol`, async () => {
      const topic = await createTopic(clean, 4);
      const group = unique('conformance.java');
      await java('produce', topic, 'lz4', '200');
      assert.deepEqual(await java('consumerGroup', topic, group, '200', first), {
        alone: '4',
        together: '4',
        second: 'true',
        described: 'Consumer 2',
        committed: '200',
        left: '4',
        read: '200',
        twice: '0',
      });
      recorder.record('Groups', 'consumer');
    });
  }

  it('redelivers the records of a dead consumer in a share group', async () => {
    const topic = await createTopic(clean, 1);
    const group = unique('conformance.java');
    await java('produce', topic, 'none', '10');
    assert.deepEqual(await java('shareHalf', topic, group), { taken: '10' });
    assert.deepEqual(await java('share', topic, group), {
      again: '[5x2, 6x2, 7x2, 8x2, 9x2]',
      released: '9',
      described: 'Stable 2',
      lag: '0',
      moved: '[7, 8, 9]',
      listed: '0',
    });
    recorder.record('Groups', 'share');
  });

  it('commits records and offsets in transactions, and is fenced by another producer', async () => {
    const topic = await createTopic(clean, 3);
    assert.deepEqual(await java('transactions', topic, unique('conformance.java')), {
      state: 'CompleteAbort',
      listed: '1',
      fenced: 'ProducerFencedException',
      offset: '5',
      seen: '{value1:3, value2:3, value4:3, value5:3}',
    });
    recorder.record('Transactions');
  });

  it('administers topics', async () => {
    assert.deepEqual(await java('admin', unique('conformance.java')), {
      nodes: '3',
      created: '2x3',
      sameId: 'true',
      inSync: '3,3',
      retention: '60000 DYNAMIC_TOPIC_CONFIG',
      policy: 'delete DEFAULT_CONFIG',
      EarliestSpec: '0',
      LatestSpec: '0',
      MaxTimestampSpec: '-1',
      deleted: 'true',
    });
    recorder.record('Administration', 'topics');
  });

  it('administers groups', async () => {
    const topic = await createTopic(clean, 3);
    const group = unique('conformance.java');
    await java('produce', topic, 'none', '90');
    await java('consume', topic, group, '90', '-');
    assert.deepEqual(await java('groups', topic, group), {
      listed: 'Classic Empty',
      described: 'Empty 0',
      committed: '90',
      altered: '1',
      left: '2',
      deleted: 'true',
    });
    recorder.record('Administration', 'groups');
  });
});
