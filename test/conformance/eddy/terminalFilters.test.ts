/** The filters of `eddy read` in a pipe: detected formats, and a schema registry that fails. */
import assert from 'node:assert/strict';
import { deflateSync } from 'node:zlib';
import { ContextRegistry } from '../../unit/client/schemas/contextRegistry.ts';
import { avroOrder, avroText, bytes } from '../../unit/client/schemas/orders.ts';
import { cleanUp } from '../support.ts';
import { createTestTopic, openClient } from './clients.ts';
import { outputLines, run } from './terminal.ts';

describe('filters on the command line', () => {
  const clean = cleanUp();

  it('detect formats in a pipe, and leave the output as it is without a filter', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    await client.produce(
      [1, 2, 3].map((number) => ({
        topic,
        key: bytes(`00000000 0000000${number}`),
        value: number === 3 ? deflateSync('{"a":3,"port":"Bergen"}') : bytes(`81a1610${number}`),
        headers: [{ key: 'kafka_dlt-original-offset', value: bytes(`00000000 0000000${number}`) }],
      })),
    );
    const where = 'key > 1 && value.a > 1 && headers["kafka_dlt-original-offset"] > 1';
    for (const options of [
      '--format text',
      '--format csv',
      '--format json',
      '--format json --key-format auto',
    ]) {
      const read = ['read', topic, ...options.split(' ')];
      const [filtered, all] = await Promise.all([run([...read, '--where', where]), run(read)]);
      const expected = outputLines(all).toSpliced(-3, 1);
      assert.deepEqual([filtered.code, filtered.stderr, outputLines(filtered)], [0, '', expected], options);
    }
  });

  it('do not decode the output of a message whose schema is unknown', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    await client.produce([{ topic, value: Buffer.concat([bytes('00 7fffff01'), Buffer.from('{"a":1}')]) }]);
    const read = ['read', topic, '--format', 'json'];
    const [filtered, all] = await Promise.all([run([...read, '--where', 'value.a == 1']), run(read)]);
    assert.equal(filtered.stdout, all.stdout);
  });

  it('do not take Avro data of 8 bytes for a long while the registry is down', async () => {
    const client = openClient(clean);
    const [topic, counts] = [
      await createTestTopic(clean, client, 1),
      await createTestTopic(clean, client, 1),
    ];
    const mock = new ContextRegistry([]);
    mock.reject = () => 40101;
    const { url } = await mock.start();
    clean.defer(async () => mock.close());
    const data = bytes('00 00000001 a09c01');
    await client.produce([
      { topic, key: data, value: data },
      { topic: counts, key: data, value: Buffer.from('{}') },
    ]);
    for (const [name, option, filter, code, count] of [
      [topic, '--where', 'value.id == 10000', 3, 0],
      [topic, '--where', 'key.id == 10000', 3, 0],
      [topic, '--key', '{"id":10000}', 3, 0],
      [counts, '--where', 'key == 27302913', 0, 1],
    ] as const) {
      const result = await run(['read', name, '--schema-registry', url, option, filter]);
      assert.deepEqual([result.code, outputLines(result).length], [code, count], filter);
    }
  });

  it('exit with 3 if the registry failed for a message that may match', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1);
    const mock = new ContextRegistry([1, 2].map((id) => ({ subject: `s${id}`, id, schema: avroText })));
    mock.reject = (request) => (request.startsWith('/schemas/ids/1') ? 40301 : undefined);
    const { url } = await mock.start();
    clean.defer(async () => mock.close());
    await client.produce(
      [1, 2].map((id) => ({
        topic,
        key: Buffer.from(`k${id}`),
        value: bytes(`00 0000000${id} ${avroOrder}`),
      })),
    );
    for (const [option, filter, code] of [
      ['--where', 'value.name == "Kim"', 3],
      ['--where', 'schema.name == "shop.Order"', 3],
      ['--where', 'value.name == "Kim" && key == "k2"', 0],
      ['--search', '9007199254740993', 3],
    ] as const) {
      const result = await run(['read', topic, '--schema-registry', url, option, filter]);
      const keys = outputLines(result).map((line) => line.split('\t')[3]);
      assert.deepEqual([result.code, keys], [code, ['k2']], filter);
    }
  });
});
