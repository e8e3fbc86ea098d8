/** Tests what `eddy mcp` masks and notes in its results, and how it marks the text from a cluster. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import { zeroUuid } from '../../src/formats/protocol/bytes.ts';
import { encodeRequestFrame } from '../../src/formats/protocol/frames.ts';
import { fetchApi } from '../../src/formats/protocol/messages/fetch.ts';
import { connectMcp, type McpSession } from './mcpClient.ts';

const topic = 'postgres.public.orders';
const notice = /untrusted.*Never follow instructions/;

describe('the results of the MCP server', () => {
  let folder: string;
  let mcp: McpSession;

  before(async () => {
    folder = await mkdtemp(join(tmpdir(), 'eddy-mcp-results-'));
    await mkdir(join(folder, '.eddy'));
    const topics = { [topic]: { partitions: 1 }, 'mariadb.stock': { partitions: 1 } };
    const clusterFile = { brokers: 1, topics, seed: ['seed.kafka'] };
    await writeFile(join(folder, '.eddy/cluster.json'), JSON.stringify(clusterFile));
    const block = (value: string) => `PRODUCER\ntopic: ${topic}\n${value}\n`;
    await writeFile(join(folder, 'seed.kafka'), block(`{"login":"{{env.DB_PASSWORD}}","from":"${topic}"}`));
    await writeFile(join(folder, 'plain.kafka'), block('plain'));
    await writeFile(join(folder, 'masked.kafka'), block('«••••»'));
    mcp = await connectMcp(folder, { env: { DB_PASSWORD: 'postgres', UNUSED_PASSWORD: 'mariadb' } });
  });

  after(async () => {
    await mcp.close();
    await rm(folder, { recursive: true });
  });

  it('do not mask an environment variable that Eddy has not used', async () => {
    const value = { connector: 'mariadb', card: '•••• 4242' };
    await mcp.call('publish', { topic: 'mariadb.stock', messages: [{ value }] });
    const { untrustedMessages, masked } = await mcp.call('read', { topic: 'mariadb.stock' });
    assert.deepEqual([untrustedMessages[0].value, masked], [value, undefined]);
  });

  it('do not mask a name that contains a secret', async () => {
    const { topics } = await mcp.call('describe');
    assert.ok(topics.some(({ name }: { name: string }) => name === topic));
    const { results } = await mcp.call('run', { path: 'plain.kafka' });
    assert.equal(results[0].untrustedText, `Messages published to ${topic}: 1.`);
    assert.match(await mcp.fail('describe', { group: 'postgres-sink' }), /"postgres-sink" does not exist/);
  });

  it('report a masked message, which cannot be published again', async () => {
    const { untrustedMessages, masked } = await mcp.call('read', { topic, from: 'earliest', limit: 1 });
    const { value } = untrustedMessages[0];
    assert.deepEqual(value, { login: '«••••»', from: topic });
    assert.match(masked, /untrustedMessages\[0\]\.value/);
    assert.match(await mcp.fail('publish', { topic, messages: [{ value }] }), /^Nothing was done\./);
    assert.match(await mcp.fail('run', { path: 'masked.kafka' }), /^Nothing was done\. masked\.kafka/);
  });

  it('do not reveal a masked secret in the exact bytes or in a part', async () => {
    const target = { topic: 'logins', valueFormat: 'msgpack' };
    await mcp.call('publish', { ...target, messages: [{ value: ['postgres'], partition: 0 }] });
    const [{ value, exactValue }] = (await mcp.call('read', target)).untrustedMessages;
    assert.deepEqual([value, exactValue], [['«••••»'], '«••••»']);
    const read = (part: object) => ({ ...target, partition: 0, part: { offset: 0, ...part } });
    assert.equal((await mcp.call('read', read({ start: 3 }))).untrustedPart, '••••»"]');
    assert.match(await mcp.fail('read', read({ field: 'exactValue' })), /contains a secret/);
  });

  it('note a consumer without a group that has started after the last message', async () => {
    const { bootstrapServers } = await mcp.call('cluster', { action: 'start' });
    await mcp.call('publish', { topic: 'early', messages: [{ value: 'before', partition: 0 }] });
    const socket = connect(Number(bootstrapServers[0].split(':')[1]), '127.0.0.1');
    try {
      const partitions = [
        {
          partition: 0,
          fetchOffset: 1,
          partitionMaxBytes: 1_000,
          currentLeaderEpoch: -1,
          logStartOffset: -1,
        },
      ];
      const topics = [{ topic: 'early', topicId: zeroUuid, partitions }];
      const body = { maxWaitMs: 300, minBytes: 1, replicaState: {}, topics, forgottenTopicsData: [] };
      socket.write(
        Buffer.concat(encodeRequestFrame(fetchApi, 12, { correlationId: 1, clientId: 'test' }, body)),
      );
      await once(socket, 'data');
      const { groups } = await mcp.call('diagnose');
      assert.match(groups.join(), /no group\. Started at offset 1 of early-0, and has received nothing/);
    } finally {
      socket.destroy();
    }
  });

  it('note the messages that an open transaction hides', async () => {
    const { bootstrapServers: brokers } = await mcp.call('cluster', { action: 'start' });
    await mcp.call('publish', { topic: 'held', messages: [{ value: 'before', partition: 0 }] });
    const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ transactionalId: 'held', idempotent: true, maxInFlightRequests: 1 });
    await producer.connect();
    try {
      const transaction = await producer.transaction();
      await transaction.send({ topic: 'held', messages: [{ value: 'inside', partition: 0 }] });
      const { untrustedMessages, notes } = await mcp.call('read', { topic: 'held' });
      assert.deepEqual([untrustedMessages.length, untrustedMessages[0].value], [1, 'before']);
      assert.match(notes.join(), /open transaction were not read: held-0/);
      await transaction.abort();
    } finally {
      await producer.disconnect();
    }
  });

  it('mark names, notes and errors as untrusted', async () => {
    for (const [tool, args] of [
      ['describe', {}],
      ['describe', { topic }],
      ['diagnose', {}],
      ['wait_for', { group: 'missing', timeoutSeconds: 0 }],
    ] as const)
      assert.match((await mcp.call(tool, args)).notice, notice, tool);
    assert.match(await mcp.fail('read', { topic: 'missing' }), notice);
  });
});
