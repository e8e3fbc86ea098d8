/** Runs one table of inputs through every way to publish. */
// @slow

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { sampleTopic } from '../../src/client/formats/loadTopicShape.ts';
import { partitionForKey } from '../../src/client/produce/send/partitioner.ts';
import { findOwnRegistry } from '../../src/services/clusters/embedded/probe.ts';
import { eventually } from '../conformance/support.ts';
import { useFolderFixture } from '../integration/cli/ui/folderFixture.ts';
import { cliPath, connectMcp, type McpSession } from './mcpClient.ts';
import {
  type InputMessage,
  publishWays,
  readStored,
  runEddy,
  toDraft,
  type WayInput,
  type WayName,
  writeKafkaFile,
} from './publishWays.ts';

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

async function startProject(clusterFile: string): Promise<void> {
  folder = mkdtempSync(join(tmpdir(), 'eddy-front-ends-'));
  mkdirSync(join(folder, '.eddy'));
  writeFileSync(join(folder, '.eddy/cluster.json'), clusterFile);
  mcp = await connectMcp(folder);
  const started = JSON.stringify(await mcp.call('cluster', { action: 'start' }));
  const [address = ''] = /127\.0\.0\.1:\d+/.exec(started) ?? [];
  client = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers: [address] } });
}

async function stopProject(): Promise<void> {
  await client.close();
  await mcp.close();
  rmSync(folder, { recursive: true, force: true });
}

describe('publishing in every front end', () => {
  before(() => startProject('{"brokers":1}'));
  after(stopProject);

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

interface FileCase {
  readonly title: string;
  /** Returns the text that a pull gives the cluster file. */
  toFile(topic: string): string;
  readonly hasRegistry?: false;
  /** By default, the topic exists and is empty. */
  readonly topicState?: 'missing' | 'filled';
  /** If undefined, the message is stored. `APPLY` represents the front end's way to apply the file. */
  readonly error?: string;
  /** True if the error does not stop a tombstone, which needs no subject. */
  readonly allowsTombstone?: true;
}

const toSchemas = (topic: string, entry: unknown = 'item.avsc') =>
  JSON.stringify({ schemas: { [`${topic}-value`]: entry } });
const toTypo = (topic: string) => `{"topics":{\n"${topic}":{"partitons":2}}}`;

const fileCases: readonly FileCase[] = [
  {
    title: 'stops at a missing topic',
    toFile: (topic) => JSON.stringify({ topics: { [topic]: { partitions: 2 } } }),
    topicState: 'missing',
    error: 'declares the topic .*, which does not exist yet.*APPLY',
  },
  {
    title: 'names the error in another entry that prevents the creation of a missing topic',
    toFile: (topic) => `{"topics":{"${topic}":{},\n"other":{"partitons":2}}}`,
    topicState: 'missing',
    error: 'does not exist yet. Correct line 2 .*partitons.*APPLY',
  },
  {
    title: 'stops at a missing subject',
    toFile: toSchemas,
    error: 'declares the subject .*-value, which is not registered yet.*APPLY',
    allowsTombstone: true,
  },
  {
    title: 'names the restart if there is no registry',
    toFile: toSchemas,
    hasRegistry: false,
    error:
      'declares the subject .*has no schema registry. (Restart it|Ask the user to restart this MCP server)',
    allowsTombstone: true,
  },
  { title: "stops at a typo in the topic's entry", toFile: toTypo, error: 'Correct line 2 .*partitons' },
  {
    title: "stops at an invalid entry of the topic's subject",
    toFile: (topic) => toSchemas(topic, 7),
    error: 'Correct line 1 ',
  },
  {
    title: 'ignores a typo in the entry of a topic with a longer name',
    toFile: (topic) => toTypo(`${topic}-2`),
  },
  { title: 'ignores an invalid value of another key', toFile: () => '{"brokers":"many"}' },
  {
    title: 'stops at an empty topic after a syntax error',
    toFile: () => '{\n\n<<<<<<< HEAD\n}',
    error: 'Correct line 3 ',
    allowsTombstone: true,
  },
  {
    title: 'stops at an empty topic after an unknown key',
    toFile: () => '{"shemas":{}}',
    error: 'Correct line 1 .*shemas',
    allowsTombstone: true,
  },
  {
    title: 'publishes to a topic with messages after a syntax error',
    toFile: () => '{,',
    topicState: 'filled',
  },
];

for (const hasRegistry of [true, false])
  describe(`publishing after a pull, ${hasRegistry ? 'with' : 'without'} a registry`, () => {
    const { open } = useFolderFixture();
    const writeClusterFile = (text: string) => writeFileSync(join(folder, '.eddy/cluster.json'), text);
    const writeSchema = (...names: readonly string[]) => {
      const fields = names.map((name) => ({ name, type: 'int', default: 0 }));
      writeFileSync(join(folder, 'item.avsc'), JSON.stringify({ type: 'record', name: 'Item', fields }));
    };

    before(async () => {
      await startProject(JSON.stringify({ brokers: 1, schemaRegistry: hasRegistry }));
      writeSchema('id');
    });
    after(stopProject);

    /** Publishes on the connection of `eddy ui`. */
    async function publishInDashboard(
      name: 'form' | 'fileDialog' | 'openFile',
      input: WayInput,
    ): Promise<string> {
      const { cluster, openTab } = await open(client.profile, { folder });
      const { service, registry } = await eventually('the connection', () => cluster.access.current);
      if (name !== 'form')
        return await publishWays[name].publish({ ...input, client: service, registry } as WayInput);
      const tab = openTab();
      await tab.session.receive({ type: 'ready', view: 'publish' });
      for (const message of input.messages)
        await tab.session.receive({
          type: 'publish',
          id: 'a',
          draft: toDraft(input.topic, message),
          setsUp: true,
        });
      return JSON.stringify(tab.last('draftProblems') ?? '');
    }

    const command = 'eddy apply --bootstrap-servers 127';
    const ways = {
      commandLine: { publish: publishWays.commandLine.publish, apply: command },
      kafkaFile: { publish: publishWays.kafkaFile.publish, apply: command },
      mcp: { publish: publishWays.mcp.publish, apply: 'call cluster with action' },
      mcpRun: { publish: publishWays.mcpRun.publish, apply: 'call cluster with action' },
      form: { publish: (input: WayInput) => publishInDashboard('form', input), apply: command },
      fileDialog: { publish: (input: WayInput) => publishInDashboard('fileDialog', input), apply: command },
      openFile: { publish: (input: WayInput) => publishInDashboard('openFile', input), apply: command },
    };
    const toInput = (topic: string, value: string | null, isRejected = false): WayInput => ({
      ...{ folder, mcp, client, topic, configs: {}, isRejected },
      messages: [{ key: 'k', value }],
    });
    const createTopic = (name: string) => client.createTopic({ name, partitions: 1, replicationFactor: 1 });
    const exists = async (topic: string) =>
      (await client.metadata()).topics.some(({ name }) => name === topic);

    for (const [index, fileCase] of fileCases.entries()) {
      const { title, toFile, topicState, error, allowsTombstone } = fileCase;
      if ((fileCase.hasRegistry ?? true) !== hasRegistry) continue;
      for (const [name, { publish, apply }] of Object.entries(ways))
        it(`${name} ${title}`, async () => {
          const topic = `${name}-${index}`;
          if (topicState !== 'missing') await createTopic(topic);
          if (topicState === 'filled') await client.produce([{ topic, value: Buffer.from('{"id":0}') }]);
          writeClusterFile(toFile(topic));
          const output = await publish(toInput(topic, '{"id":1}', error !== undefined));
          if (error !== undefined) assert.match(output, new RegExp(error.replace('APPLY', apply)));
          if (topicState === 'missing') return assert.equal(await exists(topic), false);
          if (allowsTombstone) await publish(toInput(topic, null));
          const values = (await readStored(client, topic)).map(({ value }) => value?.toString() ?? null);
          assert.equal(values.includes('{"id":1}'), error === undefined, output);
          assert.equal(values.includes(null), allowsTombstone === true, output);
        });
    }
    if (!hasRegistry) return;

    for (const [name, { publish, apply }] of Object.entries(ways))
      it(`${name} encodes after the file is applied, and names that step after an edit of the schema`, async () => {
        const topic = `${name}-edited`;
        writeSchema('id');
        writeClusterFile(
          JSON.stringify({ topics: { [topic]: { partitions: 1 } }, ...JSON.parse(toSchemas(topic)) }),
        );
        assert.match(
          JSON.stringify(await mcp.call('cluster', { action: 'apply' })),
          new RegExp(`create.*${topic}`),
        );
        await publish(toInput(topic, '{"id":1}'));
        assert.doesNotMatch(await publish(toInput(topic, '{"size":1}', true)), /not registered yet/);
        writeSchema('id', 'size');
        const output = await publish(toInput(topic, '{"size":1}', true));
        assert.match(output, new RegExp(`current version of item.avsc is not registered yet.*${apply}`));
        assert.doesNotMatch(output, /allow-mismatch|unchanged/);
        assert.deepEqual(
          (await readStored(client, topic)).map(({ value }) => value?.[0]),
          [0],
        );
      });

    it('sends a stated format despite a missing subject or a syntax error', async () => {
      await createTopic('stated');
      for (const text of ['{,', toSchemas('stated')]) {
        writeClusterFile(text);
        await mcp.call('publish', {
          topic: 'stated',
          valueFormat: 'string',
          messages: [{ key: 'k', value: 'a' }],
        });
      }
      assert.equal((await readStored(client, 'stated')).length, 2);
    });

    it('does not create a declared topic for a stated format', async () => {
      writeClusterFile('{"topics":{"absent":{}}}');
      const request = {
        topic: 'absent',
        keyFormat: 'string',
        valueFormat: 'string',
        messages: [{ value: 'a' }],
      };
      assert.match(await mcp.fail('publish', request), /declares the topic absent/);
      assert.equal(await exists('absent'), false);
    });

    for (const missing of ['topic', 'subject'])
      it(`sends nothing if the check of a missing ${missing} fails`, async () => {
        const topic = `unchecked-${missing}`;
        if (missing === 'subject') await createTopic(topic);
        writeClusterFile(missing === 'subject' ? toSchemas(topic) : `{"topics":{"${topic}":{}}}`);
        const input = toInput(topic, '{"id":1}', true);
        const control = await client.eddy();
        for (const times of ['2', '6', '10']) {
          await runEddy(input, 'fault', 'Metadata', 'disconnect', times);
          const output = await publishWays.commandLine.publish(input);
          await control?.request({ type: 'healAll' }, 'done');
          assert.doesNotMatch(output, /1 message sent/);
        }
        assert.equal(await exists(topic), missing === 'subject');
      });

    it('publishes to a declared topic after the requests of the check have failed for a while', async () => {
      await createTopic('retried');
      writeClusterFile('{"topics":{"retried":{}}}');
      const input = toInput('retried', 'a');
      const step = '-- @do: fault Metadata disconnect 8 topic=retried';
      const path = join(folder, 'retried.kafka');
      writeFileSync(path, `${step}\n\nPRODUCER\ntopic: retried\nb\n`);
      const output = await runEddy(input, 'run', path);
      await runEddy(input, 'fault', 'Metadata', 'disconnect', '8', 'topic=retried');
      await publishWays.commandLine.publish(input);
      const values = (await readStored(client, 'retried')).map(({ value }) => String(value));
      assert.deepEqual(values, ['b', 'a'], output);
    });

    const outages = [
      [
        'the check',
        '{"topics":{"faulty":{}}}',
        'Metadata disconnect topic=faulty',
        /Cannot compare the topic faulty/,
      ],
      ['the registry of a declared subject', toSchemas('faulty'), 'registry', /HTTP 503/],
      ['the registry', '{}', 'registry', /The schema of faulty is unknown.*HTTP 503/],
    ] as const;
    for (const [name, clusterFile, fault, stderr] of outages)
      it(`reports a cluster error for a file and for a pipe if ${name} keeps failing`, async () => {
        writeClusterFile(clusterFile);
        writeFileSync(join(folder, 'line.txt'), 'a');
        await runEddy(toInput('faulty', 'a'), 'fault', ...fault.split(' '));
        const servers = ['--bootstrap-servers', client.profile.bootstrapServers.join()];
        const publish = (file: string) => {
          const args = [cliPath, 'publish', 'faulty', file, ...servers];
          const running = promisify(execFile)(process.execPath, args, { cwd: folder });
          running.child.stdin?.end(file === '-' ? 'a' : undefined);
          return assert.rejects(running, { code: 3, stderr });
        };
        try {
          await Promise.all(['line.txt', '-'].map(publish));
        } finally {
          await (await client.eddy())?.request({ type: 'healAll' }, 'done');
        }
      });

    it('ignores the file in a temporary cluster of run --no-file, also on its port', async () => {
      const probe = createServer().listen(0, '127.0.0.1');
      await once(probe, 'listening');
      const { port } = probe.address() as AddressInfo;
      await once(probe.close(), 'close');
      writeClusterFile(JSON.stringify({ port, topics: { ignored: {} } }));
      const path = writeKafkaFile(toInput('ignored', 'a'));
      const args = [cliPath, 'run', path, '--no-file', '--brokers', '1', '--port', String(port)];
      await promisify(execFile)(process.execPath, args, { cwd: folder });
    });

    it('names the selected registry in the command to apply, without its login', async () => {
      await createTopic('selected');
      writeClusterFile(toSchemas('selected'));
      const url = (await findOwnRegistry(client))?.url ?? '';
      const input = toInput('selected', 'a');
      const option = ['--schema-registry', url.replace('//', '//user:secret@')];
      const output = await runEddy(input, 'run', writeKafkaFile(input), ...option);
      assert.match(output, new RegExp(`eddy apply .* --schema-registry ${url}"`));
    });

    it("applies another project's file only if it has the port of the cluster", async () => {
      const other = join(folder, 'other');
      mkdirSync(join(other, '.eddy'), { recursive: true });
      const port = Number(client.profile.bootstrapServers[0]?.split(':')[1]);
      const publish = (filePort: number) => {
        writeFileSync(
          join(other, '.eddy/cluster.json'),
          JSON.stringify({ port: filePort, topics: { shared: {} } }),
        );
        return publishWays.commandLine.publish({ ...toInput('shared', 'a'), folder: other });
      };
      assert.match(await publish(port), /declares the topic shared/);
      await publish(port + 1);
      assert.equal((await readStored(client, 'shared')).length, 1);
    });

    it('creates a topic as declared, except for the options of the command', async () => {
      const configs = { 'cleanup.policy': 'compact', 'retention.ms': 60_000 };
      writeClusterFile(
        JSON.stringify({ topics: { made: { partitions: 4, configs }, wrong: { partitons: 1 } } }),
      );
      const input = toInput('made', null);
      const output = await runEddy(
        input,
        'topic',
        'create',
        'made',
        '--set',
        'retention.ms=5000',
        '--format',
        'json',
      );
      assert.match(output, /"partitions": ?4.*"cleanup.policy": ?"compact",\s*"retention.ms": ?"5000"/s);
      assert.match(output, /using the values that \.eddy\/cluster\.json declares for made/);
      assert.match(await runEddy(input, 'topic', 'create', 'wrong'), /Correct line 1 /);
      assert.equal(await exists('wrong'), false);
    });

    it('resets only if the seeds have their subject, and creates their topic as declared', async () => {
      await createTopic('bystander');
      await client.produce([{ topic: 'bystander', value: Buffer.from('a') }]);
      const input = toInput('seeded', '{"id":1}');
      const content = { topics: { seeded: { partitions: 2 } }, seed: [writeKafkaFile(input)] };
      writeClusterFile(JSON.stringify({ ...content, ...JSON.parse(toSchemas('seeded')) }));
      assert.match(await runEddy(input, 'reset'), /declares the subject seeded-value.*eddy apply/);
      const elsewhere = { ...input, folder: join(folder, 'elsewhere') };
      mkdirSync(join(elsewhere.folder, '.eddy'), { recursive: true });
      writeFileSync(join(elsewhere.folder, '.eddy/cluster.json'), '{}');
      assert.match(await runEddy(elsewhere, 'reset'), /eddy apply .* --file /);
      assert.match(
        await mcp.fail('cluster', { action: 'reset' }),
        /declares the subject.*call cluster with action/,
      );
      assert.equal((await readStored(client, 'bystander')).length, 1);
      writeClusterFile(JSON.stringify({ ...content, ...JSON.parse(toSchemas('unseeded')) }));
      await runEddy(input, 'reset');
      assert.equal((await client.offsets(['seeded'])).length, 2);
      assert.equal((await readStored(client, 'seeded')).length, 1);
    });
  });
