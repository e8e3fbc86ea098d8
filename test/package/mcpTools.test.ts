/** Tests the MCP tools `describe`, `publish`, `read`, `wait_for` and `trace` with one server process. */
// @slow

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Kafka, logLevel, type Message } from 'kafkajs';
import { connectMcp } from './mcpClient.ts';

const schema = JSON.stringify({ type: 'record', name: 'Invoice', fields: [{ name: 'id', type: 'long' }] });
const topics = { orders: { partitions: 1 }, replies: { partitions: 1 }, bulk: { partitions: 3 }, jobs: {} };

let parent: string;
let mcp: Awaited<ReturnType<typeof connectMcp>>;
let kafka: Kafka;

function writeFile(path: string, text: string): void {
  const file = join(parent, 'shop', path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** Publishes as an application does, without the `publish` tool. */
async function send(topic: string, messages: Message[]): Promise<void> {
  const producer = kafka.producer();
  await producer.connect();
  for (let start = 0; start < messages.length; start += 5_000)
    await producer.send({ topic, messages: messages.slice(start, start + 5_000) });
  await producer.disconnect();
}

const listValues = (result: { untrustedMessages: { value: unknown }[] }) =>
  result.untrustedMessages.map(({ value }) => value);

describe('the message tools of the MCP server', () => {
  before(async () => {
    parent = mkdtempSync(join(tmpdir(), 'eddy-mcp-tools-'));
    writeFile(
      '.eddy/cluster.json',
      JSON.stringify({ brokers: 1, topics, schemas: { 'invoices-value': 'invoice.avsc' } }),
    );
    writeFile(
      '.eddy/schemas.json',
      JSON.stringify({ topics: [{ topic: 'stock', key: { format: 'integer' } }] }),
    );
    writeFile('invoice.avsc', schema);
    writeFile('../outside.avsc', schema);
    mcp = await connectMcp(join(parent, 'shop'));
    const [address = ''] =
      /127\.0\.0\.1:\d+/.exec(JSON.stringify(await mcp.call('cluster', { action: 'start' }))) ?? [];
    kafka = new Kafka({ clientId: 'shop', brokers: [address], logLevel: logLevel.NOTHING });
  });

  after(async () => {
    await mcp.close();
    rmSync(parent, { recursive: true });
  });

  describe('publish and read', testPublishAndRead);
  describe('large topics', testLargeTopics);
  describe('wait_for', testWaitFor);
  describe('describe and trace', testDescribeAndTrace);

  it('explains invalid arguments', async () => {
    const cases = [
      ['read', { topic: 'missing' }, /topic not found: missing/],
      ['read', { topic: 'orders', filter: 'value.id = 1' }, /Invalid filter.*Did you mean value.id == 1/s],
      ['read', { topic: 'orders', filter: 'value.id >' }, /Invalid filter.*Example/s],
      ['read', { topic: 'orders', from: 'yesterday' }, /expected an offset/],
      ['read', { topic: 'orders', keyFormat: 'int64' }, /keyFormat: Unknown format.*long/],
      ['read', { topic: 'orders', valueFormat: 'avro(../outside.avsc)' }, /format name/],
      ['publish', { topic: 'orders', messages: [{ key: 'a' }] }, /value/],
      ['publish', { topic: 'orders', keyFormat: 'int64', messages: [{ value: 1 }] }, /keyFormat: /],
      ['wait_for', { topic: 'orders', group: 'billing' }, /either topic/],
      ['wait_for', { topic: 'orders', timeoutSeconds: 600 }, /40/],
      ['describe', { topic: 'orders', group: 'billing' }, /only one/],
      ['describe', { group: 'missing' }, /does not exist/],
      ['trace', { value: 1, in: 'id' }, /value\.FIELD/],
    ] as const;
    for (const [tool, args, expected] of cases) assert.match(await mcp.fail(tool, args), expected);
  });
});

function testPublishAndRead(): void {
  it('keeps long keys exact, and warns about a key of another type', async () => {
    const messages = [11, 12, 13, '9223372036854775807'].map((key) => ({
      key,
      value: { status: 'NEW' },
      headers: { source: 'web' },
    }));
    const { sent } = await mcp.call('publish', { topic: 'orders', keyFormat: 'long', messages });
    assert.deepEqual(sent.at(-1), { partition: 0, offset: 3 });
    const last = await mcp.call('read', { topic: 'orders', limit: 1, keyFormat: 'long' });
    assert.equal(last.untrustedMessages[0].key, '9223372036854775807');
    // Only an application's messages are the model for warnings.
    await send(
      'payments',
      [11, 12, 13].map((key) => ({
        key: Buffer.from([0, 0, 0, 0, 0, 0, 0, key]),
        value: '{"status":"NEW"}',
        headers: { source: 'web' },
      })),
    );
    const filter = 'key == 13 && value.status == "NEW" && headers["source"] == "web"';
    assert.deepEqual(listValues(await mcp.call('read', { topic: 'payments', filter })), [{ status: 'NEW' }]);
    const { untrustedWarnings } = await mcp.call('publish', { topic: 'payments', messages: [messages[0]] });
    assert.match(untrustedWarnings[0], /messages\[0\]: .*keyFormat to long/);
  });

  it('warns about a timestamp that is older than the retention', async () => {
    const messages = [{ value: 'new' }, { value: 'old', timestamp: Date.UTC(2020, 0, 1) }];
    const { untrustedWarnings } = await mcp.call('publish', { topic: 'archive', messages });
    assert.match(untrustedWarnings[0], /^messages\[1\]: .*retention of 7 d.*omit timestamp/);
  });

  it('encodes with the registry and the project, and sends nothing if one message is invalid', async () => {
    const topic = 'invoices';
    await mcp.call('publish', { topic, messages: [{ value: { id: 1 } }] });
    await mcp.call('publish', { topic, valueSchema: 'invoice.avsc', messages: [{ value: { id: 2 } }] });
    const error = await mcp.fail('publish', {
      topic,
      messages: [{ value: { id: 3 } }, { value: { id: true } }],
    });
    assert.match(error, /No message was sent\. messages\[1\]/);
    const result = await mcp.call('read', { topic });
    assert.deepEqual(listValues(result), [{ id: 1 }, { id: 2 }]);
    assert.equal(result.untrustedMessages[0].valueFormat, 'avro');
    await mcp.call('publish', { topic: 'stock', messages: [{ key: 7, value: null }] });
    const [{ key, keyFormat, value }] = (await mcp.call('read', { topic: 'stock' })).untrustedMessages;
    assert.deepEqual([key, keyFormat, value], [7, 'integer', null]);
  });

  it('rejects schema files outside the workspace', async () => {
    symlinkSync(parent, join(parent, 'shop', 'link'), 'junction');
    const options = [
      { valueSchema: '../outside.avsc' },
      { valueSchema: 'link/outside.avsc' },
      { valueFormat: 'avro(../outside.avsc)' },
    ];
    for (const option of options)
      assert.match(
        await mcp.fail('publish', { topic: 'invoices', ...option, messages: [{ value: { id: 1 } }] }),
        /it is outside/,
      );
    rmSync(join(parent, 'shop', 'link'));
  });
}

function testLargeTopics(): void {
  it('pages through 100,000 messages in both directions without gaps or duplicates', async () => {
    await send(
      'bulk',
      Array.from({ length: 100_000 }, (_, id) => ({ value: `{"id":${id}}` })),
    );
    const newest = await mcp.call('read', { topic: 'bulk' });
    assert.equal(newest.untrustedMessages.length, 20);
    assert.match(newest.notes.join(), /cut.*cursor/);
    for (const direction of [{}, { from: 'earliest' }]) {
      const ids: number[] = [];
      let cursor: string | undefined;
      for (let page = 0; page === 0 || (cursor !== undefined && page < 10); page++) {
        const result = await mcp.call('read', {
          topic: 'bulk',
          filter: 'value.id % 4000 == 0',
          cursor,
          ...direction,
        });
        ids.push(...listValues(result).map((value) => (value as { id: number }).id));
        cursor = result.cursor;
      }
      assert.equal(cursor, undefined);
      assert.deepEqual(
        ids.sort((a, b) => a - b),
        Array.from({ length: 25 }, (_, index) => index * 4000),
      );
    }
  });

  it('searches a whole topic in one call, and reports what it searched without a match', async () => {
    const oldest = await mcp.call('read', { topic: 'bulk', filter: 'value.id == 0' });
    assert.deepEqual([listValues(oldest), oldest.cursor], [[{ id: 0 }], undefined]);
    const { notes } = await mcp.call('read', { topic: 'bulk', filter: 'value.id == 1234567' });
    assert.deepEqual(notes, ['No match. Searched 100,000 of 100,000 messages in the requested range.']);
  });

  it('finds a text in any case', async () => {
    const result = await mcp.call('read', { topic: 'bulk', search: '"ID":0}' });
    assert.deepEqual(listValues(result), [{ id: 0 }]);
  });

  it('finds a decoded key among the messages that the prefilter tests', async () => {
    const messages = Array.from({ length: 60_000 }, (_, id) => {
      const key = Buffer.alloc(4);
      key.writeInt32BE(id);
      return { key, value: `{"id":${id}}` };
    });
    await send('counters', messages);
    const result = await mcp.call('read', { topic: 'counters', keyFormat: 'integer', filter: 'key == 471' });
    assert.deepEqual(listValues(result), [{ id: 471 }]);
  });

  it('cuts a message of 1 MB, and a page of many large messages', async () => {
    await send('large', [{ value: 'x'.repeat(1_000_000) }]);
    const [message] = (await mcp.call('read', { topic: 'large' })).untrustedMessages;
    assert.deepEqual([message.value.length, message.valueCutFromBytes], [2_006, 1_000_000]);
    await send(
      'large',
      Array.from({ length: 19 }, () => ({ value: 'y'.repeat(1_900) })),
    );
    const first = await mcp.call('read', { topic: 'large' });
    const second = await mcp.call('read', { topic: 'large', cursor: first.cursor });
    assert.equal(first.untrustedMessages.length + second.untrustedMessages.length, 20);
    assert.deepEqual([first.truncated, second.cursor], [undefined, undefined]);
  });
}

function testWaitFor(): void {
  it('finds a reply that has already arrived, but not one from before the publish', async () => {
    const wait = { topic: 'replies', filter: 'value.id == 5 && value.status == "PAID"', timeoutSeconds: 0.2 };
    await send('replies', [{ value: '{"id":5,"status":"PAID"}' }]);
    await mcp.call('publish', { topic: 'requests', messages: [{ value: { id: 5 } }] });
    await send('replies', [{ value: '{"id":5,"status":"REJECTED"}' }, { value: '{"id":6}' }]);
    const missed = await mcp.call('wait_for', wait);
    assert.deepEqual([missed.met, missed.untrustedClosest.offset], [false, 1]);
    assert.match(missed.untrustedClosest.reasons[0], /value\.status is "REJECTED"/);
    assert.ok(Array.isArray(missed.findings));
    assert.equal((await mcp.call('wait_for', { ...wait, from: 'earliest' })).untrustedMessage.offset, 0);
    await send('replies', [{ value: '{"id":5,"status":"PAID"}', timestamp: String(Date.now() - 3_600_000) }]);
    assert.equal((await mcp.call('wait_for', wait)).untrustedMessage.offset, 3);
  });

  it('filters by the dates of Kafka Connect, and returns the stored envelope', async () => {
    const envelope = { schema: { type: 'int32', name: 'org.apache.kafka.connect.data.Date' }, payload: 31 };
    await send('replies', [{ value: JSON.stringify(envelope) }]);
    const query = { topic: 'replies', filter: 'has(value.payload) && value.payload == "1970-02-01"' };
    const { untrustedMessage } = await mcp.call('wait_for', { ...query, timeoutSeconds: 0 });
    const { untrustedMessages } = await mcp.call('read', query);
    assert.deepEqual([untrustedMessage.value, untrustedMessages[0].value], [envelope, envelope]);
  });

  it('warns about different types, whether or not a message matches', async () => {
    await send('replies', [{ value: '{"code":200}' }]);
    for (const operator of ['==', '!=']) {
      const query = { topic: 'replies', filter: `has(value.code) && value.code ${operator} "200"` };
      const result = await mcp.call('wait_for', { ...query, timeoutSeconds: 0 });
      assert.equal(result.met, operator === '!=');
      assert.match(result.notes[0], /Did you mean value\.code .= 200/);
      assert.match(JSON.stringify(await mcp.call('read', query)), /value\.code is a number/);
    }
  });

  it('waits for a topic that does not exist yet', async () => {
    assert.match((await mcp.call('wait_for', { topic: 'late', timeoutSeconds: 0 })).state, /does not exist/);
    const [result] = await Promise.all([
      mcp.call('wait_for', { topic: 'late' }),
      send('late', [{ value: 'a' }]),
    ]);
    assert.equal(result.untrustedMessage.value, 'a');
  });

  it('waits for an assigned group and for lag 0', async () => {
    assert.match(
      (await mcp.call('wait_for', { group: 'billing', timeoutSeconds: 0 })).state,
      /does not exist/,
    );
    const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 });
    try {
      await consumer.subscribe({ topic: 'jobs' });
      await consumer.run({ eachMessage: async () => {} });
      assert.equal((await mcp.call('wait_for', { group: 'billing' })).met, true);
      await mcp.call('publish', { topic: 'jobs', messages: [{ value: 'a' }] });
      assert.equal((await mcp.call('wait_for', { group: 'billing', until: 'lag0' })).met, true);
      const { lag, status, members } = await mcp.call('describe', { group: 'billing' });
      assert.deepEqual([lag, status, members[0].clientId], [0, 'caught-up', 'shop']);
    } finally {
      await consumer.disconnect();
    }
  });
}

function testDescribeAndTrace(): void {
  it('describes the cluster, a subject and a topic with its current code', async () => {
    await send('audit', [{ value: 'a' }]);
    const overview = await mcp.call('describe', {});
    assert.equal(overview.topics.find(({ name }: { name: string }) => name === 'audit').messages, 1);
    assert.deepEqual(overview.subjects, ['invoices-value']);
    assert.deepEqual((await mcp.call('describe', { subject: 'invoices-value' })).versions, [1]);
    const { code, publishers } = await mcp.call('describe', { topic: 'audit' });
    assert.deepEqual([code, publishers[0].clientId], [[], 'shop']);
    writeFile('audit.js', "const { Kafka } = require('kafkajs');\nconsumer.subscribe({ topic: 'audit' });\n");
    assert.deepEqual((await mcp.call('describe', { topic: 'audit' })).code, [
      { act: 'reads', service: 'shop', at: 'audit.js:2' },
    ]);
  });

  it("checks a name against the project's convention", async () => {
    writeFile('.eddy/naming.json', '{ "service": "shop" }');
    const { problems } = await mcp.call('describe', { checkName: 'OrderCreated' });
    assert.equal(problems[0].suggestion, 'shop.order.event.created.v1');
    assert.equal((await mcp.call('describe', { checkName: problems[0].suggestion })).verdict, 'conforming');
  });

  it('adds the deliveries to read and trace, within the size of a page', async () => {
    const topic = 'parcels';
    const admin = kafka.admin();
    await admin.createTopics({ topics: [{ topic, numPartitions: 1 }] });
    await admin.disconnect();
    await send(
      topic,
      Array.from({ length: 200 }, (_, index) => ({ value: `parcel-${index}` })),
    );
    const consumer = kafka.consumer({ groupId: 'courier', maxWaitTimeInMs: 50 });
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: async () => {} });
    await mcp.call('wait_for', { group: 'courier' }).finally(() => consumer.disconnect());
    for (const from of [undefined, 'earliest']) {
      const page = await mcp.call('read', { topic, from, limit: 200, deliveries: true });
      assert.deepEqual([page.truncated, typeof page.cursor], [undefined, 'string']);
      for (const { deliveries } of page.untrustedMessages) assert.equal(deliveries[0].state, 'committed');
      await mcp.call('publish', { topic: 'parcel-copies', messages: page.untrustedMessages.slice(0, 1) });
    }
    const trace = await mcp.call('trace', { value: 'parcel-7', topics: [topic], deliveries: true });
    assert.equal(trace.untrustedSteps[0].deliveries[0].group, 'courier');
    assert.match(trace.notes.join(), /does not prove/);
  });

  it('traces a value across topics', async () => {
    await mcp.call('publish', { topic: 'carts', keyFormat: 'long', messages: [{ key: 424242, value: 'a' }] });
    await mcp.call('publish', { topic: 'parcels', messages: [{ value: { cart: 424242 } }] });
    const { untrustedSteps } = await mcp.call('trace', { value: 424242 });
    const places = untrustedSteps.map((step: Record<string, string>) => `${step.topic} ${step.matchedIn}`);
    assert.deepEqual(places, ['carts key', 'parcels value.cart']);
  });

  it('cuts the possibly unrelated steps of a trace first', async () => {
    await send('crates', [{ value: '{"crateId":77}', timestamp: String(Date.now() - 60_000) }]);
    await send('sensors', Array(40).fill({ key: '77', value: '{}' }));
    const { untrustedSteps } = await mcp.call('trace', { value: 77, in: 'value.crateId' });
    const [first, second] = untrustedSteps;
    assert.deepEqual([untrustedSteps.length, first.topic, second.isPossiblyUnrelated], [30, 'crates', true]);
    const byKey = await mcp.call('trace', { value: 77, in: 'key', originTopic: 'sensors' });
    assert.equal(byKey.untrustedSteps.at(-1).isPossiblyUnrelated, undefined);
  });
}
