import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { type EncoderContext, loadEncoder } from '../../../../src/client/schemas/encoder.ts';
import { RegistryError } from '../../../../src/client/schemas/registryService.ts';
import { noChoices, parseTopicChoices } from '../../../../src/client/schemas/topicChoices.ts';
import { parseSchemaFormat } from '../../../../src/formats/kafkaFile/schemaUses.ts';
import { listedRegistry, orderSchema } from './listedRegistry.ts';

describe('loadEncoder', () => {
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-encoder-'));
    mkdirSync(join(folder, 'inner'));
    writeFileSync(join(folder, 'order.avsc'), orderSchema);
    writeFileSync(join(folder, 'next.avsc'), orderSchema.replace('long', 'double'));
    writeFileSync(join(folder, 'order.json'), '{"type":"object","required":["id"]}');
  });

  after(() => rmSync(folder, { recursive: true }));

  function load(format: string, schema = '', context: Partial<EncoderContext> = {}, topic = 'orders') {
    const schemaFormat = parseSchemaFormat(format, schema);
    assert.ok(schemaFormat);
    return loadEncoder(
      { ...schemaFormat, topic, side: 'value' },
      { registry: listedRegistry, choices: noChoices, folder, l10n: englishLocalizer, ...context },
    );
  }

  /** Returns `{"id":1}` encoded as hex, or the reason why the encoder could not be loaded. */
  async function encodeSample(...args: Parameters<typeof load>): Promise<string> {
    const loaded = await load(...args);
    if (loaded.failure !== undefined) return `${loaded.failure.cause}: ${loaded.failure.message}`;
    const encoded = loaded.encoder.encode('{"id":1}');
    assert.ok(encoded.problems === undefined);
    return Buffer.from(encoded.bytes).toString('hex');
  }

  const teamChoices = (value: unknown) => ({
    choices: parseTopicChoices(JSON.stringify({ topics: [{ topic: '*', value }] }), folder),
  });

  it('writes the schema ID of the latest version, a given version or a registered file', async () => {
    assert.equal(await encodeSample('avro'), '000000000702');
    assert.equal(await encodeSample('avro', 'orders-value 1'), '000000000602');
    assert.equal(await encodeSample('avro', 'order.avsc'), '000000000702');
    assert.equal(
      await encodeSample('avro', '', { registry: { ...listedRegistry, idBytes: 8 } }),
      '00000000000000000702',
    );
  });

  it('writes the Protobuf message index in the frame', async () => {
    assert.equal(await encodeSample('protobuf', 'shop'), '0000000009000801');
    assert.equal(await encodeSample('protobuf(Refund)', 'shop'), '000000000902021001');
    assert.match(await encodeSample('protobuf(Other)', 'shop'), /It has Order, Refund/);
  });

  it('uses the Protobuf message chosen in schemas.json', async () => {
    const registry = { ...listedRegistry, version: () => listedRegistry.version('shop', 1) };
    assert.equal(
      await encodeSample('protobuf', '', { registry, ...teamChoices({ message: 'Refund' }) }),
      '000000000902021001',
    );
  });

  it('writes no frame if the format names a file', async () => {
    assert.equal(await encodeSample('avro(order.avsc)'), '02');
    assert.equal(await encodeSample('json-schema(order.json)'), Buffer.from('{"id":1}').toString('hex'));
  });

  it('suggests registering an unregistered file and still validates values', async () => {
    const loaded = await load('avro', 'next.avsc');
    assert.ok(loaded.failure);
    assert.deepEqual(loaded.failure.toRegister, { subject: 'orders-value', file: join(folder, 'next.avsc') });
    assert.equal(loaded.local?.encode('{}').problems?.length, 1);
  });

  it('reports why an encoder cannot be loaded', async () => {
    assert.match(await encodeSample('avro', 'other'), /^schema: Subject "other" does not exist/);
    assert.match(await encodeSample('avro', 'orders-value 3'), /no version 3. The latest version is 2/);
    assert.match(await encodeSample('protobuf'), /Change the format to avro/);
    assert.match(await encodeSample('avro(none.avsc)'), /does not exist/);
    assert.match(await encodeSample('avro(order.avsc)', '', { root: join(folder, 'inner') }), /outside/);
    assert.match(await encodeSample('avro', '', { registry: undefined }), /^noRegistry/);
    const version = () => Promise.reject(new RegistryError('unreachable', 'away'));
    assert.equal(
      await encodeSample('avro', '', { registry: { ...listedRegistry, version } }),
      'registry: away',
    );
  });

  it('uses the choice in schemas.json if no schema is named', async () => {
    assert.equal(await encodeSample('avro', '', teamChoices('order.avsc')), '000000000702');
    assert.equal(await encodeSample('avro', '', teamChoices('order.avsc'), 'without-subject'), '02');
    assert.equal(
      await encodeSample('avro', '', teamChoices({ subject: 'orders-value', frame: 'none' })),
      '02',
    );
    assert.equal(await encodeSample('avro', 'orders-value 1', teamChoices('next.avsc')), '000000000602');
    assert.match(
      await encodeSample('avro', '', teamChoices({ file: 'order.avsc', frame: 'glue' })),
      /not write/,
    );
    assert.match(await encodeSample('avro', '', teamChoices({ fiel: 'order.avsc' })), /schemas.json:1/);
  });
});
