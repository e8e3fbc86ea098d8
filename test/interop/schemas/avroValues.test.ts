/** Checks that Eddy decodes values that fastavro wrote, and encodes them to the same bytes. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { readAvro } from '../../../src/formats/schema/avro/avro.ts';
import { parseJson, toPlainValue } from '../../../src/formats/schema/exactJson.ts';
import type { Schema } from '../../../src/formats/schema/schema.ts';
import { run, splitLines } from '../clients/command.ts';
import { pythonFolder, pythonForSchemas } from '../pythonEnvironment.ts';

interface Sample {
  readonly schema: string;
  /** The encoded value in hexadecimal. */
  readonly bytes: string;
  readonly json: string;
  /**
   * Whether the JSON has Avro's wrapper objects for unions of several types. Eddy omits them where possible.
   */
  readonly hasWrappers: boolean;
}

const count = 2000;

describe('Avro values from fastavro', function () {
  this.timeout(300_000);

  it('are decoded without loss of precision, and encoded to the same bytes', async () => {
    const output = await run(await pythonForSchemas(), [join(pythonFolder, 'avro_values.py'), String(count)]);
    const samples = splitLines(output).map((line): Sample => JSON.parse(line));
    assert.equal(samples.length, count);
    for (const { schema: text, bytes, json, hasWrappers } of samples) {
      const schema = readAvro(text, []);
      const decoded = schema.decode(Buffer.from(bytes, 'hex'));
      if (!hasWrappers) assert.deepEqual(parseToPlainValue(decoded), parseToPlainValue(json), text);
      for (const form of [json, decoded]) assert.equal(encodeToHex(schema, form), bytes, `${text}\n${form}`);
    }
  });
});

function parseToPlainValue(json: string): unknown {
  const { node } = parseJson(json);
  return node && toPlainValue(node);
}

function encodeToHex(schema: Schema, json: string): string {
  const result = schema.encode(json);
  assert.ok('bytes' in result, JSON.stringify(result.problems));
  return Buffer.from(result.bytes).toString('hex');
}
