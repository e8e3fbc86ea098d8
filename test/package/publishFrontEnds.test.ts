/** Runs one table of inputs through the command line, the dashboard, a `.kafka` file and MCP. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createReadStream, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { sampleTopic } from '../../src/client/formats/loadTopicShape.ts';
import { partitionForKey } from '../../src/client/produce/partitioner.ts';
import { PublishedFiles } from '../../src/views/dashboard/publish/publishedFiles.ts';
import { publishFile } from '../../src/views/dashboard/publish/publishFile.ts';
import { ScriptedHost } from '../unit/views/dashboard/host/scriptedHost.ts';
import { cliPath, connectMcp, type McpSession } from './mcpClient.ts';

interface PublishCase {
  readonly title: string;
  readonly configs?: Readonly<Record<string, string>>;
  /** All messages have the same fields and timestamp, because one `.kafka` block publishes them. */
  readonly messages: readonly {
    readonly key?: string;
    readonly value: string;
    readonly timestamp?: number;
  }[];
  /** The output of every front end contains this text exactly once. */
  readonly output?: string;
  /** If set, the output names this line, and nothing is stored. Otherwise, all messages are stored. */
  readonly invalidLine?: number;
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
    title: 'sends nothing if a message after the first batch is too large',
    messages: [
      { value: 'a'.repeat(600_000) },
      { value: 'b'.repeat(600_000) },
      { value: randomBytes(1_100_000).toString('base64') },
    ],
    output: 'max.message.bytes',
    invalidLine: 3,
  },
  {
    title: 'rejects a message without a key for a compacted topic',
    configs: { 'cleanup.policy': 'compact' },
    messages: [{ value: 'a' }],
    output: 'a compacted topic requires one',
    invalidLine: 1,
  },
  {
    title: 'warns about timestamps in seconds',
    configs: { 'retention.ms': '-1' },
    messages: ['a', 'b'].map((value) => ({ value, timestamp: 1_790_000_000 })),
    output: 'seems to be in seconds',
  },
];

let folder: string;
let mcp: McpSession;
let client: ClusterClient;

interface FrontEnd {
  /** Publishes the messages, which are also in `rows.jsonl`. Returns all output. */
  publish(topic: string, input: PublishCase): Promise<string>;
  formatLine(line: number): string;
}

function runEddy(...args: readonly string[]): Promise<string> {
  const command = [cliPath, ...args, '--bootstrap-servers', client.profile.bootstrapServers.join()];
  return new Promise((resolve) => {
    execFile(process.execPath, command, { cwd: folder }, (_error, stdout, stderr) =>
      resolve(stdout + stderr),
    );
  });
}

const frontEnds: Readonly<Record<string, FrontEnd>> = {
  commandLine: {
    publish: (topic) => runEddy('publish', topic, 'rows.jsonl'),
    formatLine: (line) => `rows.jsonl:${line}:`,
  },
  kafkaFile: {
    publish(topic, { messages: [first] }) {
      const lines = ['PRODUCER', `topic: ${topic}`, '-- @messages: rows.jsonl'];
      if (first?.key !== undefined) lines.push('key: {{row.key}}');
      if (first?.timestamp !== undefined) lines.push(`-- @timestamp: ${first.timestamp}`);
      writeFileSync(join(folder, 'rows.kafka'), [...lines, '{{row.value}}'].join('\n'));
      return runEddy('run', 'rows.kafka');
    },
    formatLine: (line) => `rows.jsonl:${line}:`,
  },
  dashboard: {
    async publish(topic) {
      const [host, path] = [new ScriptedHost('Publish'), join(folder, 'rows.jsonl')];
      host.openFile = async () => ({
        name: 'rows.jsonl',
        path,
        sizeBytes: statSync(path).size,
        read: () => createReadStream(path),
      });
      await publishFile({
        host,
        topic,
        service: client,
        registry: undefined,
        project: { folders: () => [folder] },
        publishedFiles: new PublishedFiles(),
        findPayloads: async () => undefined,
        showMessages: () => {},
      });
      return JSON.stringify([host.confirmations, host.messages]);
    },
    formatLine: (line) => `rows.jsonl, line ${line}:`,
  },
  mcp: {
    async publish(topic, { messages, invalidLine }) {
      const call = invalidLine === undefined ? mcp.call : mcp.fail;
      return JSON.stringify(await call('publish', { topic, messages }));
    },
    formatLine: (line) => `messages[${line - 1}]:`,
  },
};

async function check(frontEnd: FrontEnd, topic: string, input: PublishCase): Promise<void> {
  const { messages, configs = {}, invalidLine } = input;
  await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1, configs });
  writeFileSync(join(folder, 'rows.jsonl'), messages.map((message) => JSON.stringify(message)).join('\n'));
  const output = await frontEnd.publish(topic, input);
  if (input.output !== undefined) assert.equal(output.split(input.output).length, 2, output);
  if (invalidLine !== undefined) assert.ok(output.includes(frontEnd.formatLine(invalidLine)), output);
  const stored = await sampleTopic(client, topic, { readTimeoutMs: 30_000 });
  assert.deepEqual(
    stored
      .toSorted((a, b) => a.offset - b.offset)
      .map(({ key, value }) => [key?.toString(), value?.toString()]),
    invalidLine === undefined ? messages.map(({ key, value }) => [key, value]) : [],
  );
}

describe('publishing in every front end', function () {
  this.timeout(120_000);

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
    assert.match(await mcp.fail('publish', { topic, messages }), /It may fit with compression gzip/);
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
    for (const [name, frontEnd] of Object.entries(frontEnds))
      it(`${name} ${input.title}`, () => check(frontEnd, `${name}-${index}`, input));
});
