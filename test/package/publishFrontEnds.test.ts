/** Runs one table of inputs through every way to publish. */
// @slow

import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { sampleTopic } from '../../src/client/formats/loadTopicShape.ts';
import { partitionForKey } from '../../src/client/produce/send/partitioner.ts';
import { connectMcp, type McpSession } from './mcpClient.ts';
import { type InputMessage, publishWays, readStored, type WayName } from './publishWays.ts';

interface Expectation {
  readonly output?: string;
  /** The number of times that the output contains the text of the case. Default: 1. */
  readonly outputCount?: number;
  /** By default, all messages are stored, or none if one is invalid. */
  readonly storedCount?: number;
}

interface PublishCase {
  readonly title: string;
  readonly configs?: Readonly<Record<string, string>>;
  /** The values that an application has sent to the topic before. */
  readonly traffic?: readonly string[];
  /** The messages differ only in the text of the key and the value, because one `.kafka` block sends them. */
  readonly messages: readonly InputMessage[];
  readonly output?: string;
  /** If set, the output names this line. */
  readonly invalidLine?: number;
  /** The intended differences. Each has a comment with its reason. */
  readonly differences?: Partial<Record<WayName, Expectation>>;
}

const cases: readonly PublishCase[] = [
  {
    title: 'stores keys and values unchanged and in order',
    messages: [
      { key: '주문', value: '{"n":9007199254740993}' },
      { key: 'b', value: 'two\nlines' },
    ],
  },
  {
    title: 'keeps tombstones and headers',
    configs: { 'cleanup.policy': 'compact' },
    messages: ['a', 'b'].map((key) => ({ key, value: null, headers: { trace: '7', source: '웹, app' } })),
  },
  {
    title: 'keeps an empty value distinct from a tombstone',
    messages: [{ key: 'a', value: '' }],
  },
  {
    title: 'warns about a value that differs from the recent messages',
    traffic: Array.from({ length: 10 }, (_, id) => JSON.stringify({ id })),
    messages: [{ value: 'text' }],
    output: 'The value is not valid JSON',
    differences: {
      // `DraftAdvisor` warns while the user types, so the pipeline must not repeat the warning.
      form: { outputCount: 0 },
      // A copy is a new topic, without recent messages.
      clone: { outputCount: 0 },
    },
  },
  {
    title: 'sends nothing if a message after the first batch is too large',
    messages: [
      { value: 'a'.repeat(600_000) },
      { value: 'b'.repeat(600_000) },
      { value: randomBytes(1_100_000).toString('base64') },
    ],
    output: 'max.message.bytes',
    invalidLine: 3,
    // The form sends each message separately, and Clone reads its source only once.
    differences: { form: { storedCount: 2 }, clone: { storedCount: 2 } },
  },
  {
    title: 'rejects a message without a key for a compacted topic',
    configs: { 'cleanup.policy': 'compact' },
    messages: [{ value: 'a' }],
    output: 'a compacted topic requires one',
    invalidLine: 1,
    // Clone has no validation pass, so it reports the broker's error.
    differences: { clone: { output: 'Compacted topics require a key' } },
  },
  {
    title: 'warns about timestamps in seconds',
    configs: { 'retention.ms': '-1' },
    messages: ['a', 'b'].map((value) => ({ key: value, value, timestamp: 1_790_000_000 })),
    output: 'seems to be in seconds',
    // A message that is sent back gets the current time.
    differences: { sendBack: { outputCount: 0 } },
  },
];

let folder: string;
let mcp: McpSession;
let client: ClusterClient;

async function createTarget(topic: string, { configs = {}, traffic }: PublishCase): Promise<void> {
  await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1, configs });
  if (traffic === undefined) return;
  // Eddy does not compare with its own messages.
  const kafka = new Kafka({ brokers: [...client.profile.bootstrapServers], logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  await producer
    .send({ topic, messages: traffic.map((value) => ({ value })) })
    .finally(() => producer.disconnect());
}

async function check(name: WayName, topic: string, input: PublishCase): Promise<void> {
  const { messages, configs = {}, traffic = [], invalidLine } = input;
  const { publish, formatLine } = publishWays[name];
  const isRejected = invalidLine !== undefined;
  const { outputCount = 1, storedCount = isRejected ? 0 : messages.length } = input.differences?.[name] ?? {};
  if (name !== 'clone') await createTarget(topic, input);
  const output = await publish({ folder, mcp, client, topic, configs, messages, isRejected });
  const expectedText = input.differences?.[name]?.output ?? input.output;
  if (expectedText !== undefined) assert.equal(output.split(expectedText).length - 1, outputCount, output);
  if (isRejected && formatLine !== undefined) assert.ok(output.includes(formatLine(invalidLine)), output);
  const stored = (await readStored(client, topic)).filter(({ value }) => !traffic.includes(String(value)));
  assert.equal(stored.length, storedCount, output);
  assert.deepEqual(
    stored.map(({ key, value, headers }) => [
      key?.toString(),
      value?.toString() ?? null,
      headers.map((header) => [header.key, String(header.value)]),
    ]),
    messages
      .slice(0, storedCount)
      .map(({ key, value, headers = {} }) => [key, value, Object.entries(headers)]),
  );
}

describe('publishing in every front end', () => {
  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-front-ends-'));
    mkdirSync(join(folder, '.eddy'));
    writeFileSync(join(folder, '.eddy/cluster.json'), '{"brokers":1}');
    mcp = await connectMcp(folder);
    const started = JSON.stringify(await mcp.call('cluster', { action: 'start' }));
    const [address = ''] = /127\.0\.0\.1:\d+/.exec(started) ?? [];
    client = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers: [address] } });
  });

  after(async () => {
    await client.close();
    await mcp.close();
    rmSync(folder, { recursive: true, force: true });
  });

  it('applies the partitioner and compression arguments of the MCP tools', async () => {
    const topic = 'hashed';
    const configs = { 'max.message.bytes': '2000' };
    await client.createTopic({ name: topic, partitions: 6, replicationFactor: 1, configs });
    const value = 'a'.repeat(3_000);
    const messages = [...'abcdefgh'].map((key) => ({ key, value }));
    assert.match(await mcp.fail('publish', { topic, messages }), /It may fit if you set compression to gzip/);
    const choices = { partitioner: 'crc32', compression: 'auto' };
    await mcp.call('publish', { topic, messages, ...choices });
    const blocks = messages.map(({ key }) => `PRODUCER\ntopic: ${topic}\nkey: ${key}\n${value}`);
    writeFileSync(join(folder, 'keys.kafka'), blocks.join('\n###\n'));
    await mcp.call('run', { path: 'keys.kafka', ...choices });
    const stored = await sampleTopic(client, topic, { readTimeoutMs: 30_000 });
    assert.equal(stored.length, 16);
    for (const { key, partition } of stored) assert.equal(partition, key && partitionForKey(key, 6, 'crc32'));
  });

  for (const [index, input] of cases.entries())
    for (const name of Object.keys(publishWays) as WayName[])
      it(`${name} ${input.title}`, () => check(name, `${name}-${index}`, input));
});
