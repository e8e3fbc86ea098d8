/** The command line with formats, or with a schema file and no registry. */

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { avroOrder, avroText, bytes, orderJson } from '../../unit/client/schemas/orders.ts';
import { isEddy } from '../cluster.ts';
import { cleanUp } from '../support.ts';
import { createTestTopic, openClient } from './clients.ts';
import { outputLines, run } from './terminal.ts';

describe('decoding with the CLI', () => {
  const clean = cleanUp();
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-decoding-'));
    writeFileSync(join(folder, 'order.avsc'), avroText);
  });
  after(() => rmSync(folder, { recursive: true }));

  it('prints JSON, warns once about undecodable values, and preserves the bytes in a copy', async () => {
    const client = openClient(clean);
    const [topic, copy] = [await createTestTopic(clean, client, 1), await createTestTopic(clean, client, 1)];
    await client.produce([avroOrder, '0206', '0206'].map((hex) => ({ topic, value: bytes(hex) })));
    const schema = ['--value-schema', join(folder, 'order.avsc')];
    const json = await run(['read', topic, ...schema, '--format', 'json']);
    assert.ok(json.stdout.includes(`"value":${orderJson}`));
    assert.match(json.stderr, /^.*value not decoded, first at 0:1: .*\n$/);
    const edited = await run(['publish', copy], json.stdout.replace(orderJson, '{}'));
    assert.equal(edited.code, 1);
    assert.match(edited.stderr, /line 1: "value" was edited.*--value-schema/);
    await run(['publish', copy], json.stdout);
    const values = outputLines(await run(['read', copy, ...schema])).map((line) => line.split('\t').at(-1));
    assert.deepEqual(values, [orderJson, '0x 02 06', '0x 02 06']);
  });

  it('decodes long keys and binary headers for scripts only if a format is given', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const headers = [{ key: 'kafka_dlt-original-offset', value: bytes('00000000 000004d2') }];
    await client.produce([{ topic, key: bytes('00000000 0000002a'), value: bytes('81a16101'), headers }]);
    const readFields = async (...options: readonly string[]): Promise<readonly string[] | undefined> =>
      outputLines(await run(['read', topic, ...options]))[0]
        ?.split('\t')
        .slice(3);
    assert.deepEqual(await readFields(), ['0x 00 00 00 00 00 00 00 2a', '0x 81 a1 61 01']);
    assert.deepEqual(await readFields('--key-format', 'long', '--value-format', 'auto'), ['42', '{"a":1}']);
    const json = await run(['read', topic, '--format', 'json', '--header-format', 'auto']);
    assert.deepEqual(JSON.parse(json.stdout).headers, [
      [headers[0]?.key, { base64: 'AAAAAAAABNI=' }, '1234'],
    ]);
  });

  it('converts the dates of Kafka Connect for scripts only with connect-json', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const envelope = { schema: { type: 'int32', name: 'io.debezium.time.Date' }, payload: 31 };
    await client.produce([{ topic, value: Buffer.from(JSON.stringify(envelope)) }]);
    const read = async (format: string, filter: string): Promise<string> =>
      (await run(['read', topic, '--value-format', format, '--where', filter])).stdout;
    assert.match(await read('auto', 'value.payload == 31'), /"payload":31/);
    assert.match(await read('connect-json', 'value.payload == "1970-02-01"'), /"payload":"1970-02-01"/);
  });

  it('unpacks gzip for a piped search, and reports the values that --raw has not decoded', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const values = [Buffer.from('c19e05f377', 'hex'), gzipSync('to Bergen '.repeat(9))];
    await client.produce(values.map((value) => ({ topic, value })));
    const search = ['read', topic, '--search', 'bergen'];
    const [plain, unpacked] = await Promise.all([run([...search, '--raw']), run(search)]);
    assert.deepEqual([plain.code, plain.stdout], [0, '']);
    assert.match(plain.stderr, /1 message .* Add --value-format gzip\.\n.*Some values are binary/);
    assert.match(unpacked.stdout, /^.*\t0x 1f 8b .*\n$/);
  });

  it('prints the stored bytes of a gzip value for a script that selects the format auto', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const value = gzipSync('to Bergen '.repeat(9));
    await client.produce([{ topic, value }]);
    const { stdout } = await run(['read', topic, '--format', 'json', '--value-format', 'auto']);
    assert.deepEqual(JSON.parse(stdout).value, { base64: value.toString('base64') });
  });

  it('counts the content of a gzip value in a run, and warns about a damaged one', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const value = gzipSync('{"port":"Bergen"}');
    await client.produce([
      { topic, value },
      { topic, value: value.subarray(0, -9) },
    ]);
    const path = join(folder, 'ports.kafka');
    const expectation = '-- @expect: value.port == "Bergen"\n-- @expect-count: 1\n-- @within: 0s';
    writeFileSync(path, `CONSUMER\ntopic: ${topic}\nfrom: earliest\n${expectation}\n`);
    const { code, stdout } = await run(['run', path]);
    assert.equal(code, 0, stdout);
    assert.match(stdout, /Warning: Compressed messages .* not counted: 1\./);
  });

  it('warns once about messages that differ from those of an application, and sends them anyway', async () => {
    const client = openClient(clean, 'shop');
    const topic = await createTestTopic(clean, client, 1);
    const line = (key: number, headers = {}): string =>
      `${JSON.stringify({ key, value: { id: key }, headers })}\n`;
    const lines = line(1, { type: 'Order' }) + line(2, { type: 'Order' });
    // Eddy's own messages are no model, but only an Eddy cluster knows the publisher of a message.
    if (isEddy()) {
      for (const _ of ['empty', 'not empty'])
        assert.equal((await run(['publish', topic, '--key-format', 'long'], lines)).stderr, '');
      assert.equal((await run(['publish', topic], line(3))).stderr, '');
    }
    const headers = [{ key: 'type', value: Buffer.from('Order') }];
    await client.produce(
      [1, 2, 3, 4].map((id) => ({
        topic,
        key: bytes(`00000000 0000000${id}`),
        value: Buffer.from(`{"id":${id}}`),
        headers,
      })),
    );
    const { code, stdout, stderr } = await run(['publish', topic], line(3) + line(4));
    assert.deepEqual([code, stdout], [0, `2 messages sent to ${topic}\n`]);
    assert.deepEqual(stderr.split('\n'), [
      'eddy: warning: line 1: The key does not have the format long, but the last 4 keys do. To encode it like the others, add --key-format long.',
      'eddy: warning: line 1: The header type is missing, but the last 4 messages have it. Add "headers":{"type":"Order"}.',
      '',
    ]);
  });

  it('rejects an unknown format, and lists the valid ones', async () => {
    const { code, stderr } = await run(['read', 'orders', '--key-format', 'int']);
    assert.equal(code, 2);
    assert.match(stderr, /--key-format: Unknown format "int"\. Use one of: .*integer, long/);
  });
});
