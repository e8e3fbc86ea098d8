/** Tests which schema decodes a record, the errors when none does, and the caching of registry requests. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deflateSync } from 'node:zlib';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { noDecodingChoice, RecordDecoder } from '../../../../src/client/formats/recordDecoder.ts';
import type { SchemaChoice, TopicChoice } from '../../../../src/client/schemas/topicChoices.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';
import {
  avroOrder,
  avroText,
  bytes,
  FakeRegistry,
  orderJson,
  protoOrder,
  protoText,
} from '../schemas/orders.ts';

const protoJson = '{"id":"9007199254740993","name":"Kim"}';
const uuid = '11'.repeat(16);
const framedAvro = `00 00000001 ${avroOrder}`;
const framedProto = `00 00000002 0202 ${protoOrder}`;

function message(value: string, headers: Readonly<Record<string, string>> = {}): StoredRecord {
  const all = Object.entries(headers).map(([key, hex]) => ({ key, value: bytes(hex) }));
  return { ...record(0, { value: bytes(value) }), headers: all };
}

describe('RecordDecoder', () => {
  let root: string;
  let registry: FakeRegistry;
  let now: number;

  before(() => {
    root = mkdtempSync(join(tmpdir(), 'eddy-decoder-'));
    writeFileSync(join(root, 'order.avsc'), avroText);
    writeFileSync(join(root, 'order.proto'), protoText);
  });
  after(() => rmSync(root, { recursive: true }));
  beforeEach(() => {
    registry = new FakeRegistry();
    now = 0;
  });

  const createDecoder = (value?: SchemaChoice): RecordDecoder =>
    new RecordDecoder({
      registry,
      choices: { value },
      l10n: englishLocalizer,
      now: () => now,
      skipsLarge: true,
    });
  const createFileDecoder = (name: string, overrides?: SchemaChoice): RecordDecoder =>
    createDecoder({ file: join(root, name), root, ...overrides });

  async function decodeValue(stored: StoredRecord, recordDecoder = createDecoder()): Promise<string> {
    const value = (await recordDecoder.decode([stored]))[0]?.decoded?.value;
    return value?.json ?? value?.reason ?? '';
  }

  it('uses the schema identified by the frame or the headers', async () => {
    assert.equal(await decodeValue(message(framedAvro)), orderJson);
    assert.equal(await decodeValue(message(avroOrder, { __value_schema_id: `01${uuid}` })), orderJson);
    assert.equal(
      await decodeValue(message(avroOrder, { 'apicurio.value.contentId': '00000000 00000001' })),
      orderJson,
    );
    assert.equal(await decodeValue(message(framedProto)), protoJson);
    assert.equal(await decodeValue(message(`00 00000002 070a05 4f72646572 ${protoOrder}`)), protoJson);
  });

  it('decodes a key independently and leaves plain records unchanged', async () => {
    const plain = record(1);
    const [keyed, same] = await createDecoder().decode([
      record(0, { key: bytes(framedAvro), value: null }),
      plain,
    ]);
    const schema = { kind: 'AVRO', name: 'shop.Order', id: 1, subject: 'orders-value', version: 1 };
    assert.deepEqual(keyed?.decoded, { key: { json: orderJson, schema }, value: undefined });
    assert.equal(same, plain);
  });

  it('decodes framed and unframed values with a schema file', async () => {
    const zipped = deflateSync(bytes(avroOrder)).toString('hex');
    for (const hex of [
      avroOrder,
      framedAvro,
      `0305${uuid}${zipped}`,
      `00000000${'61'.repeat(32)}${avroOrder}`,
    ]) {
      assert.equal(await decodeValue(message(hex), createFileDecoder('order.avsc')), orderJson);
    }
    assert.equal(
      await decodeValue(message('00 064b696d'), createFileDecoder('order.avsc')),
      '{"id":0,"name":"Kim"}',
    );
    assert.equal(
      await decodeValue(message(protoOrder), createFileDecoder('order.proto', { message: 'shop.Order' })),
      protoJson,
    );
    assert.equal(
      await decodeValue(message(`0300${uuid} 00 ${protoOrder}`), createFileDecoder('order.proto')),
      protoJson,
    );
  });

  it('uses a chosen type and falls back to the one in the frame', async () => {
    assert.equal(
      await decodeValue(message(avroOrder), createDecoder({ subject: 'orders-value' })),
      orderJson,
    );
    assert.equal(
      await decodeValue(message(framedProto), createDecoder({ message: 'shop.Refund' })),
      '{"full":false}',
    );
    assert.equal(await decodeValue(message(framedProto), createFileDecoder('order.avsc')), protoJson);
    assert.equal(await decodeValue(message(framedAvro), createDecoder(noDecodingChoice)), '');
  });

  it('uses another version from a file only if the registry fails', async () => {
    const next = avroText.replace('"id"', '"total"');
    writeFileSync(join(root, 'next.avsc'), next);
    const teamChoice: TopicChoice = { topic: '*', side: 'value' };
    assert.equal(
      await decodeValue(message(framedAvro), createFileDecoder('next.avsc', teamChoice)),
      orderJson,
    );
    registry.failure = 'unreachable';
    assert.match(await decodeValue(message(framedAvro), createFileDecoder('next.avsc', teamChoice)), /total/);
  });

  it('looks up a schema ID again after forgetSchemas()', async () => {
    const instance = createDecoder();
    assert.equal(await decodeValue(message(framedAvro), instance), orderJson);
    registry.findSchema = () => registry.version('nulls');
    instance.forgetSchemas();
    assert.equal(await decodeValue(message('00 00000001 0200'), instance), '[null]');
  });

  it('reports a missing schema file even if the registry has the schema', async () => {
    const instance = createFileDecoder('gone.avsc');
    assert.equal(await decodeValue(message(framedAvro), instance), orderJson);
    assert.match(instance.schemaProblem ?? '', /gone\.avsc/);
  });

  it('decodes framed JSON without its schema', async () => {
    assert.equal(await decodeValue(message('00 00000009 7b207d')), '{}');
  });

  it('reports why a value cannot be decoded', async () => {
    assert.equal(await decodeValue(message('00 00000009 02')), 'Schema 9 is not in the registry.');
    assert.match(await decodeValue(message(`0300${uuid}02`)), /AWS Glue/);
    assert.match(await decodeValue(message(avroOrder), createFileDecoder('gone.avsc')), /gone\.avsc/);
    assert.match(
      await decodeValue(message(avroOrder), createFileDecoder('order.avsc', { frame: 'glue' })),
      /frame "glue"/,
    );
    for (let length = 5; length < bytes(framedAvro).length; length++) {
      const [truncated] = await createDecoder().decode([
        record(0, { value: bytes(framedAvro).subarray(0, length) }),
      ]);
      assert.ok(truncated?.decoded?.value?.reason, `cut at ${length}`);
    }
  });

  it('caches schemas and retries a missing schema later', async () => {
    const instance = createDecoder();
    const records = [framedAvro, '00 00000009', framedAvro, '00 00000009'].map((hex) => message(hex));
    await instance.decode(records);
    assert.equal(registry.requests, 2);
    now += 30_000;
    await instance.decode(records);
    assert.equal(registry.requests, 3);
  });

  it('limits registry requests and reports no errors for keys that are longs', async () => {
    const longs = Array.from({ length: 100 }, (_, index) =>
      record(index, { key: bytes(`000001${1000 + index}000000`) }),
    );
    const all = await createDecoder().decode([...longs, message(framedAvro)]);
    assert.deepEqual(
      all.flatMap(({ decoded }) => (decoded ? [decoded.value?.json] : [])),
      [orderJson],
    );
    assert.equal(registry.requests, 21);
  });

  for (const [failure, expectedAfterRetry] of [
    ['unreachable', orderJson],
    ['unauthorized', 'unauthorized'],
  ] as const) {
    it(`stops querying the registry after the failure "${failure}"`, async () => {
      const instance = createDecoder();
      registry.failure = failure;
      await instance.decode([message(framedAvro), message(framedProto)]);
      assert.deepEqual([registry.requests, instance.schemaProblem], [1, failure]);
      registry.failure = undefined;
      now += 30_000;
      assert.equal(await decodeValue(message(framedAvro), instance), expectedAfterRetry);
    });
  }

  it('requests other schemas after the registry has denied one', async () => {
    const instance = createDecoder();
    registry.failure = 'forbidden';
    assert.equal(await decodeValue(message(framedProto), instance), 'forbidden');
    registry.failure = undefined;
    assert.equal(await decodeValue(message(framedAvro), instance), orderJson);
  });

  it('decodes a value that expands greatly only when it is inspected', async () => {
    const nulls = message('00 00000003 808001 00');
    assert.match(await decodeValue(nulls), /^Too large/);
    assert.equal(
      JSON.parse((await createDecoder().inspect(nulls, 'value'))?.decoded.json ?? '').length,
      8_192,
    );
  });

  it('offers JSON for editing only if re-encoding loses nothing', async () => {
    const inspect = (stored: StoredRecord) => createDecoder().inspect(stored, 'value');
    assert.deepEqual((await inspect(message(framedProto)))?.origin, {
      type: 'subject',
      subject: 'proto',
      version: 1,
    });
    const origins = [avroOrder, framedAvro].map((hex) =>
      createFileDecoder('order.avsc').inspect(message(hex), 'value'),
    );
    assert.deepEqual(
      (await Promise.all(origins)).map((inspection) => inspection?.origin?.type),
      ['file', 'subject'],
    );
    const newer = await inspect(message(`${framedProto} 1801`));
    assert.deepEqual([newer?.unknownFields, newer?.origin], [1, undefined]);
    const withIdInHeader = await inspect(message(avroOrder, { __value_schema_id: `01${uuid}` }));
    assert.ok(withIdInHeader !== undefined);
    assert.equal(withIdInHeader.origin, undefined);
  });
});
