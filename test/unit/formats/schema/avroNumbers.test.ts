/** Tests the union branch that a number selects, and Debezium's variable-scale decimals. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { readAvro } from '../../../../src/formats/schema/avro/avro.ts';
import type { Schema } from '../../../../src/formats/schema/schema.ts';
import { scaleRuns } from '../../../shortRun.ts';

const toSchema = (schema: unknown): Schema => readAvro(JSON.stringify(schema), []);
const record = (name: string, type: unknown) => ({ type: 'record', name, fields: [{ name: 'x', type }] });
const decimal = { type: 'bytes', logicalType: 'decimal', precision: 30, scale: 20 };

function encode(schema: Schema, json: string): Buffer {
  const result = schema.encode(json);
  assert.ok(result.problems === undefined, JSON.stringify(result.problems));
  return Buffer.from(result.bytes);
}

describe('numbers in Avro unions', () => {
  const cases: readonly (readonly [union: readonly unknown[], json: string, index: number])[] = [
    [['float', 'double'], '0.1234567890123', 1],
    [['float', 'double'], '0.1', 0],
    [['float', 'double'], '1e-60', 1],
    [['float', 'double'], '3.14159265358979323846264', 1],
    [['float', 'double'], '{"float":0.1234567890123}', 0],
    [['float', 'long'], '16777216', 0],
    [['float', 'long'], '16777217', 1],
    [['float', 'int'], '123456790', 1],
    [['double', 'long'], '9007199254740993', 1],
    [['double', 'long'], '9007199254740993.0', 1],
    [['double', 'long'], '9.007199254740993e15', 1],
    [['double', decimal], '1.2345678901234567891', 1],
    [['double', decimal], '1.2345678901234567891e2', 1],
    [['int', decimal], '1.00000000000000000001', 1],
    [[record('A', 'float'), record('B', 'double')], '{"x":0.1234567890123}', 1],
    [[record('A', ['null', 'float']), { type: 'map', values: 'long' }], '{"x":16777217}', 1],
    [
      ['A', 'B'].map((name, index) => record(name, { type: 'array', items: ['float', 'long'][index] })),
      '{"x":[1,16777217]}',
      1,
    ],
  ];
  for (const [union, json, index] of cases) {
    it(`writes ${json} with branch ${index} of ${JSON.stringify(union).slice(0, 40)}`, () => {
      const schema = toSchema(union);
      const bytes = encode(schema, json);
      assert.equal(bytes[0], 2 * index);
      assert.deepEqual(encode(schema, schema.decode(bytes)), bytes);
    });
  }

  it('reproduces the bytes of every float and double', async () => {
    const schema = toSchema(['float', 'double', 'long', decimal]);
    const wrapped = fc.oneof(
      fc.float({ noNaN: true, noDefaultInfinity: true }).map((float) => ({ float })),
      fc.maxSafeInteger().map((float) => ({ float })),
      fc.double({ min: -1e22, max: 1e22, noNaN: true }).map((double) => ({ double })),
    );
    await fc.assert(
      fc.property(wrapped, (value) => {
        const bytes = encode(schema, JSON.stringify(value));
        assert.deepEqual(encode(schema, schema.decode(bytes)), bytes);
      }),
      { seed: 18, numRuns: scaleRuns(2000) },
    );
  });

  it('uses the first branch for a default, as the specification requires', () => {
    const fields = [{ name: 'x', type: ['float', 'long'], default: 16777217 }];
    assert.equal(encode(toSchema({ type: 'record', name: 'R', fields }), '{}')[0], 0);
  });

  it('compares nested branches without exponential work', () => {
    const node = (name: string, type: string, next: readonly unknown[]) => ({
      type: 'record',
      name,
      fields: [
        { name: 'x', type },
        { name: 'next', type: ['null', ...next] },
      ],
    });
    const schema = toSchema(node('A', 'float', ['A', node('B', 'long', ['A', 'B'])]));
    const json = `{"x":1,"next":${'{"x":16777217,"next":'.repeat(60)}null${'}'.repeat(61)}`;
    assert.equal(schema.decode(encode(schema, json)).match(/16777217/g)?.length, 60);
  });
});

describe('variable-scale decimals', () => {
  const schema = toSchema([
    'null',
    {
      type: 'record',
      name: 'io.debezium.data.VariableScaleDecimal',
      fields: [
        { name: 'scale', type: 'int' },
        { name: 'value', type: 'bytes' },
      ],
    },
  ]);

  it('adds the number to the fields, and reproduces the bytes', () => {
    const numbers = {
      '040404d2': '12.34',
      '04060004d2': '12.34',
      '0602ff': '-0.001',
      '030205': '500',
      a09c010205: undefined,
    };
    for (const [hex, number] of Object.entries(numbers)) {
      const bytes = Buffer.from(`02${hex}`, 'hex');
      const json = schema.decode(bytes);
      assert.equal(JSON.parse(json).decimal, number);
      assert.deepEqual(encode(schema, json), bytes);
    }
  });

  it('accepts only the fields, or only the number', () => {
    for (const json of ['{"scale":2,"value":"\\u0004Ò"}', '{"decimal":"12.34"}', '{"decimal":12.34}'])
      assert.equal(encode(schema, json).toString('hex'), '02040404d2');
  });

  it('rejects a number that is invalid or differs from the fields', () => {
    const problem = (json: string): string => schema.encode(json).problems?.[0]?.message ?? '';
    assert.match(
      problem('{"scale":2,"value":"\\u0004Ò","decimal":"99"}'),
      /mean 12\.34.*keep only "decimal"/,
    );
    assert.match(problem('{"decimal":"many"}'), /Expected a decimal number/);
    assert.match(problem('{"scale":2,"decimal":"12.34"}'), /"value" is missing/);
    assert.match(problem('{"scale":5000,"value":"a","decimal":"1"}'), /has no field "decimal"/);
  });
});
