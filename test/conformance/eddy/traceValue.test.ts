/**
 * Tests the scan of a trace over real connections: its order, its limits, and the report of what it skipped.
 */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../src/base/localizer.ts';
import { ClusterClient } from '../../../src/client/clusterClient.ts';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { RecordDecoder } from '../../../src/client/formats/recordDecoder.ts';
import { type TraceOptions, type TraceResult, traceValue } from '../../../src/client/trace/traceValue.ts';
import { cleanUp, eventually } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';
import { PersistentCluster } from './persistentCluster.ts';

const createDecoder = (): RecordDecoder =>
  new RecordDecoder({ registry: undefined, choices: {}, l10n: englishLocalizer });

function trace(
  service: ClusterService,
  value: string,
  topics: readonly string[],
  options: Partial<TraceOptions> = {},
): Promise<TraceResult> {
  return traceValue(service, { value, topics }, { createDecoder, ...options });
}

describe('traceValue', () => {
  const clean = cleanUp();
  const count = 3_000;

  async function createOrders(): Promise<readonly [ClusterService, string]> {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const value = (id: number): Uint8Array => bytes(JSON.stringify({ shelf: id % 1_000, status: 'NEW' }));
    await client.produce(Array.from({ length: count }, (_, id) => ({ topic, value: value(id) })));
    return [client, topic];
  }

  const offsetsOf = ({ steps }: TraceResult): readonly number[] => steps.map(({ record }) => record.offset);

  it('finds each message once, also at the boundary between two reads', async () => {
    const [client, topic] = await createOrders();
    const [first, last] = [await trace(client, '0', [topic]), await trace(client, '999', [topic])];
    assert.deepEqual([...offsetsOf(first), ...offsetsOf(last)], [0, 1_000, 2_000, 999, 1_999, 2_999]);
    assert.deepEqual([last.scanned, last.total, last.gaps], [count, count, []]);
  });

  it('searches the newest messages, and reports the older ones', async () => {
    const [client, topic] = await createOrders();
    const result = await trace(client, '13', [topic], { maxMessages: 1_500 });
    assert.deepEqual(
      [offsetsOf(result), result.gaps],
      [[2_013], [{ topic, reason: 'limit', messages: 1_500 }]],
    );
  });

  it('stops at too many matches, and retains the newest ones', async () => {
    const [client, topic] = await createOrders();
    const result = await trace(client, 'NEW', [topic]);
    assert.deepEqual([result.steps.length, offsetsOf(result)[0]], [1_000, 2_000]);
    assert.deepEqual(result.gaps, [{ topic, reason: 'tooManyMatches', messages: 2_000 }]);
  });

  it('returns what it has found when it is cancelled', async () => {
    const [client, topic] = await createOrders();
    const controller = new AbortController();
    const decode = async <Records>(records: Records): Promise<Records> => {
      if (JSON.stringify(records).includes('"offset":1013,')) controller.abort();
      return records;
    };
    const result = await trace(client, '13', [topic], {
      signal: controller.signal,
      createDecoder: () => ({ decode }),
    });
    assert.deepEqual(offsetsOf(result), [2_013]);
    assert.deepEqual(result.gaps, [{ topic, reason: 'cancelled', messages: count - result.scanned }]);
  });

  it('skips a changelog unless it is named, and reports values that it cannot decode', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const changelog = `${topic}-store-changelog`;
    await client.createTopic({ name: changelog, partitions: 1, replicationFactor: 1 });
    clean.defer(() => client.deleteTopics([changelog]));
    await client.produce([
      { topic: changelog, value: bytes('13') },
      { topic, value: Uint8Array.of(0xff, 0x1a) },
    ]);
    const { steps, gaps } = await trace(client, '13', [`${topic}*`]);
    assert.deepEqual([steps, gaps.map(({ reason }) => reason)], [[], ['internal', 'undecoded']]);
    assert.deepEqual(offsetsOf(await trace(client, '13', [changelog])), [0]);
  });

  it('reports a topic without Read permission, and searches the others', async () => {
    const users = ['--user', 'admin:secret', '--user', 'reader:secret', '--super-user', 'admin'];
    const cluster = await PersistentCluster.start(
      clean,
      '--brokers',
      '1',
      '--sasl',
      'plain',
      '--authorizer',
      ...users,
    );
    const connect = (username: string): ClusterService => {
      const security = { sasl: { mechanism: 'PLAIN', username, password: 'secret' } } as const;
      const client = new ClusterClient({
        profile: { id: username, name: '', bootstrapServers: cluster.servers, security },
      });
      clean.defer(() => client.close());
      return client;
    };
    const admin = connect('admin');
    await admin.produce(['orders', 'salaries'].map((topic) => ({ topic, value: bytes('13') })));
    const reader = {
      type: 'topic',
      principal: 'User:reader',
      host: '*',
      isPrefix: false,
      isDenied: false,
    } as const;
    await admin.admin.createAcls({ ...reader, name: 'orders' }, ['Read']);
    await admin.admin.createAcls({ ...reader, name: 'salaries' }, ['Describe']);
    const service = connect('reader');
    await eventually('both ACLs', async () => (await service.metadata()).topics.length === 2 || undefined);
    const { steps, gaps } = await trace(service, '13', []);
    assert.deepEqual(
      steps.map(({ record }) => record.topic),
      ['orders'],
    );
    assert.deepEqual(gaps, [{ topic: 'salaries', reason: 'unauthorized', messages: 1 }]);
  });
});
