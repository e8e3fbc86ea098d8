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
  const count = 12_000;
  const listOffsets = (shelf: number): readonly number[] =>
    Array.from({ length: count / 1_000 }, (_, index) => index * 1_000 + shelf);

  async function createOrders(): Promise<readonly [ClusterService, string]> {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const value = (id: number): Uint8Array => bytes(JSON.stringify({ shelf: id % 1_000, status: 'NEW' }));
    await client.produce(Array.from({ length: count }, (_, id) => ({ topic, value: value(id) })));
    return [client, topic];
  }

  const offsetsOf = ({ steps }: TraceResult): readonly number[] => steps.map(({ record }) => record.offset);

  it('finds each message once, also at the boundary between two windows', async () => {
    const [client, topic] = await createOrders();
    const [first, last] = [await trace(client, '0', [topic]), await trace(client, '999', [topic])];
    assert.deepEqual([...offsetsOf(first), ...offsetsOf(last)], [0, 999].flatMap(listOffsets));
    assert.deepEqual([last.scanned, last.total, last.gaps], [count, count, []]);
  });

  it('searches the newest messages, and reports the older ones', async () => {
    const [client, topic] = await createOrders();
    const result = await trace(client, '13', [topic], { maxMessages: 1_500 });
    assert.deepEqual(
      [offsetsOf(result), result.gaps],
      [[11_013], [{ topic, reason: 'limit', messages: 10_500 }]],
    );
  });

  it('shares a limit equally between topics, whatever their number of partitions', async () => {
    const client = openClient(clean);
    const [wide, busy] = [await createTestTopic(clean, client, 8), await createTestTopic(clean, client, 1)];
    await client.produce([
      ...Array.from({ length: 16 }, (_, id) => ({ topic: wide, partition: id % 8, value: bytes('-') })),
      ...['-', '13', '-', '-'].map((value) => ({ topic: busy, value: bytes(value) })),
    ]);
    const result = await trace(client, '13', [wide, busy], { maxMessages: 6 });
    assert.deepEqual([offsetsOf(result), result.scanned], [[1], 6]);
  });

  it('stops at too many matches, and retains the newest ones', async () => {
    const [client, topic] = await createOrders();
    const result = await trace(client, 'NEW', [topic]);
    assert.deepEqual([result.steps.length, offsetsOf(result)[0]], [1_000, 11_000]);
    assert.deepEqual(result.gaps, [{ topic, reason: 'tooManyMatches', messages: 11_000 }]);
  });

  it('returns the newest steps when it is cancelled, and finds the others when it is resumed', async () => {
    const [client, topic] = await createOrders();
    const controller = new AbortController();
    const decode: RecordDecoder['decode'] = async (records) => {
      if (records.some(({ offset }) => offset === 13)) controller.abort();
      return records;
    };
    const result = await trace(client, '13', [topic], {
      signal: controller.signal,
      createDecoder: () => Object.assign(createDecoder(), { decode }),
    });
    assert.deepEqual(offsetsOf(result), listOffsets(13).slice(2));
    assert.deepEqual(result.gaps, [{ topic, reason: 'cancelled', messages: count - result.scanned }]);
    const paused = await result.resume?.({ maxBytes: 0 });
    assert.deepEqual(paused?.gaps, [{ ...result.gaps[0], reason: 'paused' }]);
    const last = await paused?.resume?.({});
    assert.deepEqual(last && offsetsOf(last), listOffsets(13));
    assert.deepEqual([last?.scanned, last?.gaps, last?.resume], [count, [], undefined]);
  });

  it('finds a message while another topic delivers nothing', async () => {
    const client = openClient(clean);
    const [slow, fast] = [await createTestTopic(clean, client, 1), await createTestTopic(clean, client, 1)];
    await client.produce([slow, fast].map((topic) => ({ topic, value: bytes('13') })));
    const read = client.read.bind(client);
    client.read = (options, handlers) =>
      read(options, { ...handlers, shouldFetch: ({ topic }) => topic === fast });
    const controller = new AbortController();
    const decode: RecordDecoder['decode'] = async (records) => {
      setImmediate(() => controller.abort());
      return records;
    };
    const options = {
      signal: controller.signal,
      createDecoder: () => Object.assign(createDecoder(), { decode }),
    };
    const { steps, gaps } = await trace(client, '13', [slow, fast], options);
    assert.deepEqual([steps.length, gaps], [1, [{ topic: slow, reason: 'cancelled', messages: 1 }]]);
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
    assert.deepEqual(gaps, [
      { topic: '*', reason: 'hidden' },
      { topic: 'salaries', reason: 'unauthorized', messages: 1 },
    ]);
  });
});
