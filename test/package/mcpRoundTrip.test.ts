/** Tests that the MCP tool `publish` sends the bytes that `read` has shown, and reports a failed send. */
// @slow

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import { sampleTopic } from '../../src/client/formats/loadTopicShape.ts';
import type { MessageToSend } from '../../src/formats/messages/message.ts';
import { scaleRuns } from '../shortRun.ts';
import { anyMessage, toComparable } from '../unit/formats/messages/randomMessages.ts';
import { connectMcp, type McpSession } from './mcpClient.ts';

const fields = [
  { name: 'id', type: ['null', 'long'] },
  { name: 'n', type: 'string' },
];
const long = '9007199254740993';
/** The schema ID 1, the union's branch for a long, 2^53 + 1, and "x". */
const userHex = '00000000010282808080808080200278';

let folder: string;
let mcp: McpSession;
let client: ClusterClient;
let topicCount = 0;

/** Publishes to a new topic without the `publish` tool, and returns its name. */
async function fillTopic(messages: readonly MessageToSend[]): Promise<string> {
  const topic = `topic-${++topicCount}`;
  await client.createTopic({ name: topic, partitions: 1, replicationFactor: 1 });
  await client.produce(messages.map(({ key, value, headers }) => ({ topic, key, value, headers })));
  return topic;
}

/** Returns the last messages, oldest first. */
async function readStored(topic: string, count: number) {
  const records = await sampleTopic(client, topic, { readTimeoutMs: 30_000 });
  return records.toSorted((left, right) => left.offset - right.offset).slice(-count);
}

async function readLastValue(topic: string, encoding: BufferEncoding): Promise<string> {
  return Buffer.from((await readStored(topic, 1))[0]?.value ?? []).toString(encoding);
}

async function readMessages(topic: string, options = {}) {
  const result = await mcp.call('read', { topic, ...options });
  assert.equal(result.truncated, undefined);
  return result.untrustedMessages;
}

async function joinParts(topic: string, field: string): Promise<string> {
  let text = '';
  for (let start: number | undefined = 0; start !== undefined;) {
    const result = await mcp.call('read', { topic, partition: 0, part: { offset: 0, field, start } });
    assert.doesNotMatch(result.untrustedPart, /\p{Surrogate}/u);
    text += result.untrustedPart;
    start = result.nextStart;
  }
  return text;
}

describe('publish and read of the MCP server', () => {
  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-mcp-round-trip-'));
    mkdirSync(join(folder, '.eddy'));
    const topics = { users: { partitions: 1 }, orders: { partitions: 2 } };
    const cluster = { brokers: 1, topics, schemas: { 'users-value': 'user.avsc' } };
    writeFileSync(join(folder, '.eddy/cluster.json'), JSON.stringify(cluster));
    writeFileSync(join(folder, 'user.avsc'), JSON.stringify({ type: 'record', name: 'User', fields }));
    mcp = await connectMcp(folder);
    const started = JSON.stringify(await mcp.call('cluster', { action: 'start' }));
    const [address = ''] = /127\.0\.0\.1:\d+/.exec(started) ?? [];
    client = new ClusterClient({ profile: { id: 'test', name: 'test', bootstrapServers: [address] } });
  });

  after(async () => {
    await client.close();
    await mcp.close();
    rmSync(folder, { recursive: true });
  });

  describe('a message from read', testRoundTrip);
  describe('long integers', testLongIntegers);
  describe('long fields', testLongFields);
  describe('a failed send', testFailedSend);
});

const anyPayload = fc.oneof(
  fc.json({ maxDepth: 2 }).map((json) => Buffer.from(json.slice(0, 200))),
  fc.uint8Array({ minLength: 8, maxLength: 8 }),
  fc.constantFrom(
    Buffer.from(userHex, 'hex'),
    Buffer.from(userHex.slice(0, -2), 'hex'),
    ...[
      '{"a": 1}',
      '{"2":1,"1":2}',
      '{"a":1,"a":2}',
      '[1e20,-0]',
      '{"__proto__":1}',
      'a…[cut]',
      '{"a":"…[cut]"}',
      'base64:AA==',
      `[${'1,'.repeat(300)}1]`,
    ].map((text) => Buffer.from(text)),
  ),
);
const anyRecord = fc
  .tuple(anyMessage, fc.option(anyPayload, { freq: 2 }), fc.option(anyPayload, { freq: 2 }), fc.boolean())
  .map(([{ key, value, headers }, otherKey, otherValue, hasDecodedHeader]) => ({
    key: otherKey ?? key ?? undefined,
    value: otherValue ?? value,
    headers: hasDecodedHeader
      ? [...headers, { key: 'kafka_dlt-original-offset', value: Buffer.alloc(8) }]
      : headers,
  }));

function testRoundTrip(): void {
  for (const seed of [4711, Number(process.env.EDDY_SEED ?? 1_000)]) {
    it(`is published with the same bytes, seed ${seed}`, async () => {
      const format = fc.constantFrom(
        undefined,
        'long',
        'double',
        'string',
        'msgpack',
        'protobuf-raw',
        'bytes',
      );
      const records = fc.array(anyRecord, { minLength: 8, maxLength: 8 });
      const property = fc.property(records, format, format, async (sent, keyFormat, valueFormat) => {
        const messages = await readMessages(await fillTopic(sent), { keyFormat, valueFormat });
        // The topic has a schema, which must not be applied to these messages.
        await mcp.call('publish', { topic: 'users', messages });
        assert.deepEqual((await readStored('users', sent.length)).map(toComparable), sent.map(toComparable));
      });
      await fc.assert(property, { numRuns: scaleRuns(25), seed, endOnFailure: true });
    });
  }

  it('is encoded again after an edit', async () => {
    const key = Buffer.from('000000000000000d', 'hex');
    const [message] = await readMessages(await fillTopic([{ key, value: Buffer.from(userHex, 'hex') }]), {
      keyFormat: 'long',
    });
    const edited = { ...message, key: 14, value: { ...message.value, n: 'y' } };
    await mcp.call('publish', { topic: 'users', messages: [edited] });
    assert.deepEqual((await readStored('users', 1)).map(toComparable), [
      { key: '000000000000000e', value: userHex.replace(/78$/, '79'), headers: [] },
    ]);
    assert.match(await mcp.fail('publish', { topic: 'orders', messages: [edited] }), /No message was sent/);
  });

  it('gets the ID of this registry, unless mapSchemaIds is false', async () => {
    const [message] = await readMessages(await fillTopic([{ value: Buffer.from(userHex, 'hex') }]));
    const foreign = Buffer.from(userHex, 'hex').fill(9, 4, 5);
    const input = {
      topic: 'users',
      messages: [{ ...message, exactValue: { base64: foreign.toString('base64') } }],
    };
    await mcp.call('publish', { ...input, mapSchemaIds: false });
    assert.equal(await readLastValue('users', 'hex'), foreign.toString('hex'));
    await mcp.call('publish', input);
    assert.equal(await readLastValue('users', 'hex'), userHex);
  });

  it('is rejected with a misspelt field', async () => {
    assert.match(await mcp.fail('publish', { topic: 'orders', messages: [{ kye: 1, value: 1 }] }), /"kye"/);
  });
}

function testLongIntegers(): void {
  it('encodes a string as a long only where the schema requires a number', async () => {
    await mcp.call('publish', { topic: 'users', messages: [{ value: { id: long, n: 'x' } }] });
    assert.equal(await readLastValue('users', 'hex'), userHex);
    await mcp.call('publish', { topic: 'users', messages: [{ value: { id: long, n: long } }] });
    assert.ok((await readLastValue('users', 'latin1')).endsWith(long));
  });

  it('does the same with the schema that a sample states', async () => {
    const topic = await fillTopic([{ value: null }]);
    const stated = { 'value-format': 'avro', 'value-schema': 'users-value' };
    await mcp.call('publish', { topic, messages: [{ value: { id: long, n: 'x' }, ...stated }] });
    assert.equal(await readLastValue(topic, 'hex'), userHex);
  });

  it('neither sends nor shows a rounded decimal', async () => {
    const text = '{"rate":0.12345678901234567891,"fee":2.50}';
    const topic = await fillTopic([{ value: Buffer.from(text) }]);
    assert.match(JSON.stringify(await mcp.call('read', { topic })), /0\.12345678901234567891\\?",/);
    assert.match(
      await mcp.fail('publish', { topic, messages: [{ value: JSON.parse(text) }] }),
      /over 15 digits/,
    );
    await mcp.call('publish', { topic, messages: [{ value: { rate: 0.123456789012345 } }] });
    assert.equal(await readLastValue(topic, 'utf8'), '{"rate":0.123456789012345}');
  });

  it('rejects a number that is short only after JSON has rounded it', async () => {
    const topic = await fillTopic([{ value: Buffer.from('first') }]);
    // Raw JSON reaches the server as written, as from a client that passes the text of its model.
    const { rawJSON } = JSON as JSON & { rawJSON(text: string): unknown };
    for (const text of ['0.10000000000000000001', '1000000000000000000000001', '1e999', '1e-999']) {
      const number = rawJSON(text);
      for (const message of [{ value: number }, { value: { rate: [number] } }, { key: number, value: 'a' }])
        assert.match(await mcp.fail('publish', { topic, messages: [message] }), /over 15 digits/);
    }
    const value = { note: '0.10000000000000000001', fee: rawJSON('2.50000000000000000000'), mass: 6e24 };
    await mcp.call('publish', { topic, messages: [{ value }] });
    assert.equal(
      await readLastValue(topic, 'utf8'),
      '{"note":"0.10000000000000000001","fee":2.5,"mass":6e+24}',
    );
  });

  it('rejects a long decimal that an edit adds to plain JSON, but not one of the original', async () => {
    const topic = await fillTopic([{ value: Buffer.from('{"rate": 0.30000000000000004, "fee": 1}') }]);
    const [message] = await readMessages(topic);
    const withFee = (fee: string) => [{ ...message, value: { ...message.value, fee: Number(fee) } }];
    const messages = withFee('1234567.123456789012');
    assert.match(await mcp.fail('publish', { topic, messages }), /over 15 digits/);
    await mcp.call('publish', { topic, messages: withFee('2') });
    assert.equal(await readLastValue(topic, 'utf8'), '{"rate":0.30000000000000004,"fee":2}');
  });

  it('rejects a number that JSON may have rounded, and accepts it in JSON text', async () => {
    const topic = await fillTopic([{ value: null }]);
    for (const target of [topic, 'users']) {
      const messages = [{ value: { id: Number(long), n: 'x' } }];
      assert.match(await mcp.fail('publish', { topic: target, messages }), /messages\[0\]: .*above 2\^53/);
    }
    await mcp.call('publish', { topic, messages: [{ value: `{"id":${long}}` }] });
    assert.equal(await readLastValue(topic, 'utf8'), `{"id":${long}}`);
  });
}

function testLongFields(): void {
  const text = `a${'🎉'.repeat(6_000)}`;
  const binary = Buffer.alloc(7_000, 0xff);

  it('returns them in parts', async () => {
    const headers = [{ key: 'trace', value: Buffer.from(text) }];
    const topic = await fillTopic([{ key: binary, value: Buffer.from(text), headers }]);
    assert.match((await mcp.call('read', { topic })).notes.join(), /set partition and part/);
    assert.equal(await joinParts(topic, 'value'), text);
    assert.equal(await joinParts(topic, 'key'), binary.toString('base64'));
    assert.equal(await joinParts(topic, 'exactValue'), Buffer.from(text).toString('base64'));
    assert.deepEqual(JSON.parse(await joinParts(topic, 'headers')), [['trace', text]]);
    assert.match(await mcp.fail('read', { topic, partition: 0, part: { offset: 1 } }), /offset 1/);
  });

  it('keeps an object, and cuts its long texts, lists and maps', async () => {
    const list = Array.from({ length: 1_200 }, (_, index) => index);
    for (const field of ['a'.repeat(6_000), Array(4).fill('가'.repeat(3_000)), list, { ...list }]) {
      const bytes = Buffer.from(JSON.stringify({ field, id: 1 }));
      const [{ value, valueCutFromBytes }] = await readMessages(await fillTopic([{ value: bytes }]), {
        limit: 1,
      });
      assert.deepEqual([value.id, typeof value.field, valueCutFromBytes], [1, typeof field, bytes.length]);
      assert.match(await mcp.fail('publish', { topic: 'orders', messages: [{ value }] }), /was cut/);
    }
  });

  it('never publishes one that was cut', async () => {
    const value = Buffer.from('a');
    const cases: readonly MessageToSend[] = [
      { value: Buffer.from(text) },
      { value: Buffer.from(JSON.stringify({ text })) },
      { value: binary },
      { key: binary, value },
      { value, headers: [{ key: 'trace', value: binary }] },
    ];
    for (const sent of cases) {
      const [{ key, value, headers }] = await readMessages(await fillTopic([sent]), { limit: 1 });
      assert.match(
        await mcp.fail('publish', { topic: 'orders', messages: [{ key, value, headers }] }),
        /was cut/,
      );
    }
    const headers = Array.from({ length: 21 }, () => ({ key: 'a', value }));
    const messages = await readMessages(await fillTopic([{ value, headers }]));
    assert.match(await mcp.fail('publish', { topic: 'orders', messages }), /"headers" was cut/);
  });
}

function testFailedSend(): void {
  afterEach(() => mcp.call('fault', { command: 'heal' }));

  it('lists the sent and the failed messages', async () => {
    // The broker rejects the batch of one partition, because its timestamp is too far in the future.
    const messages = [
      { partition: 0, value: 'a' },
      { partition: 1, value: 'b', timestamp: 9e12 },
    ];
    assert.match(
      await mcp.fail('publish', { topic: 'orders', messages }),
      /"sent":\[0\],"failed":\[1\],"unknown":\[\]/,
    );
  });

  it('lists a message as unknown if the error does not rule out a write', async () => {
    await mcp.call('fault', { command: 'fault Produce UNKNOWN_SERVER_ERROR topic=orders' });
    const error = await mcp.fail('publish', { topic: 'orders', messages: [{ value: 'a' }] });
    assert.match(error, /"sent":\[\],"failed":\[\],"unknown":\[0\].*duplicate/);
  });
}
