/** Tests Avro's top-level `bytes`, which have no length prefix in Confluent's frame only. */
import assert from 'node:assert/strict';
import { englishLocalizer } from '../../../../src/base/localizer.ts';
import { loadEncoder } from '../../../../src/client/schemas/encoder.ts';
import { extractFrameBody } from '../../../../src/client/schemas/frameBody.ts';
import { noChoices } from '../../../../src/client/schemas/topicChoices.ts';
import { readSchema } from '../../../../src/formats/schema/kinds.ts';
import { parseSchemaOrigin } from '../../../../src/formats/schema/origin.ts';
import { type RecordHeader, readFrame } from '../../../../src/formats/schema/wire.ts';
import { listedRegistry } from './listedRegistry.ts';

const source = (text: string) => ({ kind: 'AVRO' as const, text, references: [] });
const decimal = '{"type":"bytes","logicalType":"decimal","precision":4,"scale":2}';

function read(text: string, hex: string, idBytes: 4 | 8 = 4, headers: readonly RecordHeader[] = []): string {
  const value = Buffer.from(hex, 'hex');
  const frame = readFrame('value', value, headers, idBytes);
  const { schema, bytes } = extractFrameBody(readSchema(source(text)), value, frame);
  return schema.decode(bytes);
}

async function write(text: string, json: string, idBytes: 4 | 8 = 4): Promise<string> {
  const registry = { ...listedRegistry, idBytes, loadSource: async () => source(text) };
  const loaded = await loadEncoder(
    { topic: 'orders', side: 'value', kind: 'AVRO', origin: parseSchemaOrigin(''), message: undefined },
    { registry, choices: noChoices, folder: '.', l10n: englishLocalizer },
  );
  assert.ok(loaded.failure === undefined);
  const encoded = loaded.encoder.encode(json);
  assert.ok(encoded.problems === undefined);
  return Buffer.from(encoded.bytes).toString('hex');
}

describe('top-level Avro bytes', () => {
  for (const [text, json, hex] of [
    ['"bytes"', '"hi"', '00000000076869'],
    ['"bytes"', '""', '0000000007'],
    ['"bytes"', '"\\u0004hi"', '0000000007046869'],
    [decimal, '"12.34"', '000000000704d2'],
    ['["bytes"]', '"hi"', '000000000700046869'],
  ] as const) {
    it(`reads and writes ${json} as ${hex}`, async () => {
      assert.deepEqual([read(text, hex), await write(text, json)], [json, hex]);
    });
  }

  it('reads no length if the schema ID is in a Confluent header', () => {
    const header = { key: '__value_schema_id', value: Buffer.from('0000000007', 'hex') };
    assert.equal(read('"bytes"', '6869', 4, [header]), '"hi"');
  });

  it("keeps the length without a frame, and in Apicurio's frame", async () => {
    assert.equal(read('"bytes"', '046869'), '"hi"');
    assert.equal(read('"bytes"', '000000000000000007046869', 8), '"hi"');
    assert.equal(await write('"bytes"', '"hi"', 8), '000000000000000007046869');
  });
});
