/** Sends one table of inputs through the file preview, the form, a file, standard input, a block and MCP. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { Kafka, logLevel, Partitioners, type Producer } from 'kafkajs';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { sampleTopic } from '../../../src/client/formats/loadTopicShape.ts';
import { partitionForKey } from '../../../src/client/produce/send/partitioner.ts';
import { RegistryClient } from '../../../src/client/schemas/registryClient.ts';
import { startCluster } from '../../../src/cluster/server/startCluster.ts';
import {
  emptyText,
  type ProducerText,
  writeProducerText,
} from '../../../src/formats/kafkaFile/producerText.ts';
import { useFolderFixture } from '../../integration/cli/ui/folderFixture.ts';
import { connectMcp, type McpSession } from '../../package/mcpClient.ts';
import { bootstrapServers } from '../cluster.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { openClient, profile } from './clients.ts';
import {
  type PublishInput,
  partitionCount,
  publishInputs,
  type StoredMessage,
  schemaEntries,
  schemas,
} from './publishInputs.ts';
import { cli } from './terminal.ts';
import { waitForResult } from './waitForResult.ts';

/** Returns all texts that the user has received. */
type Way = (topic: string, input: PublishInput) => Promise<string>;

describe('the same input in every front end', () => {
  const clean = cleanUp();
  const fixture = useFolderFixture();
  let folder: string;
  /** Only its registry is used, because Apache Kafka has none. */
  let registryHost: Awaited<ReturnType<typeof startCluster>>;
  let registry: RegistryClient;
  let mcp: McpSession;
  let producer: Producer;

  before(async () => {
    const defaults = { autoCreateTopics: false, defaultPartitions: 1, defaultReplicationFactor: 1 };
    registryHost = await startCluster(
      { ...defaults, memoryLimitMebibytes: 64, ports: [0], topics: [], schemaRegistryPort: 0 },
      { onFailure: assert.ifError, log: () => {}, memoryChanged: () => {} },
    );
    registry = new RegistryClient({ url: registryHost.schemaRegistry?.url ?? '' });
    for (const [name, schema] of Object.entries(schemas))
      await registry.register(name, { ...schema, references: [] });
    folder = mkdtempSync(join(tmpdir(), 'eddy-inputs-'));
    for (const name of ['.eddy', 'data']) mkdirSync(join(folder, name));
    writeFileSync(join(folder, '.eddy/schemas.json'), JSON.stringify({ topics: schemaEntries }));
    writeFileSync(join(folder, 'ticket.avsc'), schemas.Ticket.text);
    const config = `bootstrap.servers=${bootstrapServers().join()}\nschema.registry.url=${registry.url}\n`;
    writeFileSync(join(folder, 'client.properties'), config);
    mcp = await connectMcp(folder, {
      cli,
      args: ['--cluster', 'test=client.properties', '--allow-writes', 'test'],
    });
    const kafka = new Kafka({ brokers: [...bootstrapServers()], logLevel: logLevel.NOTHING });
    producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
    await producer.connect();
  });

  after(async () => {
    await Promise.all([producer.disconnect(), mcp.close()]);
    await registryHost.close();
    rmSync(folder, { recursive: true, force: true });
  });

  async function runPublish(
    args: readonly string[],
    input: string | Buffer,
    command = 'publish',
  ): Promise<string> {
    // In a project's root, `publish` would scan the code for the types of columns, which needs the bundle.
    const child = spawn(process.execPath, [cli, command, ...args, '--config', '../client.properties'], {
      cwd: join(folder, 'data'),
    });
    child.stdin.end(input);
    const { code, stdout, stderr } = await waitForResult(child);
    return `exit code ${code}: ${stderr}${stdout}`;
  }

  const dashboard: Way = async (topic, { text, fileName = 'input.jsonl', options }) => {
    const cluster = { ...profile(), schemaRegistry: { url: registry.url } };
    const { session, host, getOutput } = (
      await fixture.open(cluster, { folder, allowsWrites: true })
    ).openTab();
    const bytes = Buffer.from(text);
    host.openFile = async () => ({
      name: fileName,
      path: undefined,
      sizeBytes: bytes.length,
      read: () => Readable.from([bytes]),
    });
    const labels = [...(options?.preview ?? [])];
    host.confirm = async ({ actions }) => {
      const label = labels.shift();
      return actions.find((action) => (label ? action === label : /^Publish( Anyway)?$/.test(action)));
    };
    host.pick = async (entries) => {
      const label = labels.shift();
      for (const entry of entries) if ('value' in entry && entry.label === label) return entry.value;
      return undefined;
    };
    await session.receive({ type: 'ready', view: 'publish' });
    await session.receive({ type: 'publishFile', topic });
    return getOutput();
  };
  const form: Way = async (topic, input) => {
    const cluster = { ...profile(), schemaRegistry: { url: registry.url } };
    const { session, last, getOutput } = (
      await fixture.open(cluster, { folder, allowsWrites: true })
    ).openTab();
    await session.receive({ type: 'ready', view: 'publish' });
    await session.receive({ type: 'inspect', topic, key: '', keyFormat: '' });
    assert.equal(last('draftInfo')?.info.exists, true);
    for (const text of toTexts(topic, input))
      await session.receive({ type: 'publish', id: 'a', draft: { ...text, copies: 1, stopAfter: null } });
    return getOutput();
  };
  const block: Way = (topic, input) => {
    const blocks = toTexts(topic, input).map((text) => writeProducerText(text));
    writeFileSync(join(folder, 'data', `${topic}.kafka`), blocks.join(''));
    return runPublish([`${topic}.kafka`], '', 'run');
  };
  const fileArgument: Way = (topic, { text, fileName = 'input.jsonl', options }) => {
    writeFileSync(join(folder, 'data', fileName), text);
    return runPublish([topic, fileName, ...(options?.flags ?? [])], '');
  };
  const standardInput: Way = (topic, { text, options }) =>
    runPublish([topic, ...(options?.flags ?? [])], text);
  const mcpTool: Way = async (topic, { messages, expected, options }) => {
    const call = expected instanceof RegExp ? mcp.fail : mcp.call;
    return JSON.stringify(await call('publish', { cluster: 'test', topic, messages, ...options?.mcp }));
  };

  async function createTopic(client: ClusterService, input: PublishInput): Promise<string> {
    const { topicPrefix = 'input', isCompacted, subjects = {}, traffic = [] } = input;
    const name = unique(`${topicPrefix}-test`);
    const configs = { 'cleanup.policy': isCompacted ? 'compact' : 'delete' };
    await client.createTopic({ name, partitions: partitionCount, replicationFactor: 1, configs });
    clean.defer(() => client.deleteTopics([name]));
    await eventually('the leaders', () =>
      client.offsets([name]).then(
        (offsets) => offsets.length === partitionCount || undefined,
        () => undefined,
      ),
    );
    for (const [side, schema] of Object.entries(subjects))
      await registry.register(`${name}-${side}`, { ...schemas[schema], references: [] });
    const messages = traffic.map((message) => ({
      ...message,
      headers: { application: 'shop', ...Object.fromEntries(message.headers ?? []) },
    }));
    if (messages.length > 0) await producer.send({ topic: name, messages });
    return name;
  }

  async function check(way: Way, input: PublishInput): Promise<void> {
    const client = openClient(clean);
    const topic = await createTopic(client, input);
    const output = await way(topic, input);
    const records = await sampleTopic(client, topic, { readTimeoutMs: 30_000 });
    const stored = records
      .filter(({ headers }) => headers[0]?.key !== 'application')
      .map(({ key, value, headers, partition }) =>
        formatMessage({
          ...(key && { key: Buffer.from(key) }),
          value: value && Buffer.from(value),
          headers: headers.map((header) => [header.key, String(header.value && Buffer.from(header.value))]),
          partition,
        }),
      );
    const { expected } = input;
    if (expected instanceof RegExp) assert.match(output, expected);
    const messages = expected instanceof RegExp ? [] : expected;
    assert.deepEqual(stored.sort(), messages.map(formatMessage).sort(), `${way.name}: ${stored} ${output}`);
    if (output.startsWith('exit code'))
      assert.equal(output.startsWith('exit code 0'), messages.length > 0, output);
  }

  it('restarts the retries of a dead letter that a pipe returns to its topic', async () => {
    const client = openClient(clean);
    const topic = await createTopic(client, { title: '', text: '', expected: [] });
    const headers = { 'kafka_original-topic': topic, 'retry_topic-attempts': '4', span: 'a' };
    const line = JSON.stringify({ key: 'a', value: 'v', headers });
    assert.match(await runPublish([topic], line), /retries start again/);
    const records = await sampleTopic(client, topic, { readTimeoutMs: 30_000 });
    assert.deepEqual(
      records.map((record) => record.headers.map(({ key }) => key).join()),
      ['span'],
    );
  });

  it("rejects a share group's dead letter without a key and a value, and names its original", async () => {
    const client = openClient(clean);
    const source = await createTopic(client, { title: '', text: '', expected: [] });
    const topic = await createTopic(client, { title: '', text: '', expected: [] });
    const headers = Object.entries({ topic, partition: '1', offset: '41' }).map(([name, value]) => ({
      key: `__dlq.errors.${name}`,
      value: Buffer.from(value),
    }));
    await client.produce([{ topic: source, value: null, headers }]);
    for (const format of ['json', 'csv']) {
      const output = await runPublish([source, '--format', format], '', 'read');
      const exported = output.slice(output.search(/\{|timestamp,/));
      for (const options of format === 'csv' ? [[]] : [['--reset-retries'], ['--key', 'a']]) {
        const result = await runPublish([topic, ...options], exported);
        assert.match(result, /^exit code [12]: /);
        assert.ok(result.includes(`original instead: topic ${topic}, partition 1, offset 41`), result);
      }
    }
    assert.deepEqual(await sampleTopic(client, topic, { readTimeoutMs: 30_000 }), []);
  });

  it('gives a message a new timestamp with --reset-retries, unless --timestamp keeps its own', async () => {
    const client = openClient(clean);
    const topic = await createTopic(client, { title: '', text: '', expected: [] });
    const timestamp = Date.now() - 3_600_000;
    const toLine = (value: string): string => JSON.stringify({ key: 'a', value, timestamp });
    await runPublish([topic, '--reset-retries'], toLine('new'));
    await runPublish([topic, '--reset-retries', '--timestamp', 'keep'], toLine('old'));
    const records = await sampleTopic(client, topic, { readTimeoutMs: 30_000 });
    assert.deepEqual(
      records.map((record) => `${record.value} ${record.timestamp === timestamp}`),
      ['new false', 'old true'],
    );
  });

  for (const input of publishInputs)
    it(input.title, async () => {
      const ways = [fileArgument];
      if (input.options === undefined || input.options.preview !== undefined) ways.push(dashboard);
      if (!input.needsFileName) ways.push(standardInput);
      if (input.messages !== undefined) ways.push(mcpTool);
      if (toTexts('', input).length > 0) ways.push(form, block);
      await Promise.all(ways.map((way) => check(way, input)));
    });
});

/** Returns the messages as a user types them without a format, or none if they have more than key and value. */
function toTexts(topic: string, { messages = [], options }: PublishInput): readonly ProducerText[] {
  const toText = (data: unknown): string => (typeof data === 'string' ? data : JSON.stringify(data));
  const isTyped = (message: object): boolean => Object.keys(message).join() === 'key,value';
  if (options !== undefined || !messages.every(isTyped)) return [];
  return messages.map(Object.values).map(([key, value]) => ({
    ...emptyText,
    topic,
    key: toText(key),
    value: toText(value),
    tombstone: value === null,
  }));
}

function formatMessage({ key, value, headers = [], partition }: StoredMessage): string {
  const toHex = (data: string | Buffer | null | undefined) =>
    data == null ? null : Buffer.from(data).toString('hex');
  const place = key === undefined ? null : (partition ?? partitionForKey(Buffer.from(key), partitionCount));
  return JSON.stringify([toHex(key), toHex(value), headers, place]);
}
