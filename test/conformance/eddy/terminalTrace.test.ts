/** Follows an order through several topics with `trace`, and reads several topics with `read`. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import type { RecordToSend } from '../../../src/formats/messages/message.ts';
import { waitForProcess } from '../deadline.ts';
import { cleanUp } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';
import { outputLines, pipe, run, start } from './terminal.ts';

describe('several topics in the terminal', () => {
  const clean = cleanUp();
  const startMs = Date.now();
  let [orders, payments, copies] = ['', '', ''];

  function order(topic: string, id: number, afterMs: number, status: string | null): RecordToSend {
    const key = Buffer.alloc(8);
    key.writeBigInt64BE(BigInt(id));
    const value = status === null ? null : bytes(JSON.stringify({ id, customerId: 13, status }));
    return { topic, key, value, timestamp: startMs + afterMs };
  }

  beforeEach(async () => {
    const client = openClient(clean);
    orders = await createTestTopic(clean, client, 3);
    payments = await createTestTopic(clean, client, 2);
    copies = await createTestTopic(clean, client, 1);
    await client.produce([
      order(orders, 13, 0, 'NEW'),
      order(orders, 130, 10, 'NEW'),
      order(payments, 13, 40, 'ACCEPT'),
      order(orders, 14, 50, 'NEW'),
      order(orders, 13, 1540, 'CONFIRMED'),
      order(orders, 14, 2000, null),
    ]);
  });

  async function runJson(...args: readonly string[]): Promise<readonly Record<string, unknown>[]> {
    const result = await run([...args, '--format', 'json']);
    assert.equal(result.code, 0, result.stderr);
    return outputLines(result).map((line) => JSON.parse(line));
  }

  async function readTimes(...args: readonly string[]): Promise<readonly unknown[]> {
    const messages = await runJson('read', ...args);
    return messages.map(({ topic, timestamp }) => [topic, Number(timestamp) - startMs]);
  }

  it('prints the timeline of a key, with the time between the steps', async () => {
    const args = ['trace', '13', '--key', '--origin-topic', orders, '--topic', orders, '--topic', payments];
    const result = await run(args);
    assert.deepEqual(
      outputLines(result).map((line) => line.split('\t').slice(1, 4)),
      [
        ['-', 'key', orders],
        ['-', 'key (possibly unrelated)', payments],
        ['+1.5 s', 'key', orders],
      ],
    );
    assert.equal(result.stderr, 'eddy: matches: 3, messages searched: 6, topics: 2\n');
    const steps = (await runJson(...args)).map(({ elapsedMs, key }) => `${elapsedMs} ${key}`);
    assert.deepEqual(steps, ['null 13', 'null 13', '1540 13']);
    assert.match((await run(['trace', '13', '--key', '--topic', orders])).stderr, /add --origin-topic/);
  });

  it('reports what a trace did not search', async () => {
    const { code, stderr } = await run([
      'trace',
      '13',
      '--topic',
      orders,
      '--topic',
      'no-such-*',
      '--max-scan',
      '1',
    ]);
    assert.equal(code, 2);
    assert.match(stderr, /No topic matches no-such-\*/);
    assert.ok(stderr.includes(`scan limit were not searched: ${orders} (4)`), stderr);
  });

  it('reports how far a read got when Ctrl+C ends it, also if its output is blocked', async () => {
    const value = bytes('x'.repeat(10_000));
    await openClient(clean).produce(Array.from({ length: 200 }, () => ({ topic: copies, value })));
    const reader = start('read', copies, '--format', 'json');
    assert.ok(reader.stdout !== null && reader.stderr !== null);
    await once(reader.stdout, 'readable');
    reader.kill('SIGINT');
    const errors = await waitForProcess('the exit of read', reader, text(reader.stderr));
    reader.stdout.destroy();
    assert.match(errors, /^eddy: interrupted after at least \d+ of 200 messages/);
  });

  it('merges topics and patterns by time, and names the topic of each message', async () => {
    assert.deepEqual(await readTimes(orders, `${payments}*`, '--from', '-4'), [
      [payments, 40],
      [orders, 50],
      [orders, 1540],
      [orders, 2000],
    ]);
    const [line = ''] = outputLines(await run(['read', `${payments}*`]));
    assert.equal(line.split('\t')[1], payments);
  });

  for (const format of ['json', 'csv']) {
    it(`publishes the ${format} output of several topics`, async () => {
      const result = await pipe(['read', orders, payments, '--format', format], ['publish', copies]);
      assert.equal(result.code, 0, result.stderr);
      const keys = (await runJson('read', copies, '--key-format', 'long')).map(({ key }) => key);
      assert.deepEqual(keys, [13, 130, 13, 14, 13, 14]);
    });
  }

  it('prints the latest value per key and topic, and filters only those', async () => {
    assert.deepEqual(await readTimes(orders, payments, '--latest-per-key'), [
      [orders, 10],
      [payments, 40],
      [orders, 1540],
    ]);
    assert.deepEqual(await readTimes(orders, '--latest-per-key', '--search', 'NEW'), [[undefined, 10]]);
  });

  it('applies all repeated filters', async () => {
    const count = async (filters: string) =>
      outputLines(await run(['read', orders, ...filters.split(' ')])).length;
    assert.equal(await count('--where true --where true --search CONF --search FIRMED'), 1);
    assert.equal(await count('--where false --where true'), 0);
    assert.equal(await count('--search NEW --search CONFIRMED'), 0);
  });

  it('prints a group ID with a line break on one line', async () => {
    const group = `${orders}\nnight`;
    for (const args of [
      ['reset', group, '--topic', orders, '--to', 'earliest', '--yes'],
      ['delete', group, '--yes'],
      ['describe', group],
    ]) {
      const { stdout, stderr } = await run(['group', ...args]);
      assert.match(`${stdout}${stderr}`, /\\nnight/);
      assert.doesNotMatch(`${stdout}${stderr}`, /\nnight/);
    }
  });
});
