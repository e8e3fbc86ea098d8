/** Tests converting Avro values to JSON and back, including invalid input and malicious schemas. */
// @slow

import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { readAvro } from '../../../../../src/formats/schema/avro/avro.ts';
import { type Schema, SchemaError } from '../../../../../src/formats/schema/schema.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { randomAvro } from '../randomAvro.ts';

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex');
const toSchema = (schema: unknown): Schema => readAvro(JSON.stringify(schema), []);

function encodeToHex(schema: Schema, json: string): string {
  const result = schema.encode(json);
  assert.ok('bytes' in result, JSON.stringify(result.problems));
  return Buffer.from(result.bytes).toString('hex');
}

/** Formats each problem as the marked text followed by the message. */
function encodingProblems(schema: Schema, json: string): readonly string[] {
  const { problems } = schema.encode(json);
  return (problems ?? []).map(({ start, end, message }) => `${json.slice(start, end)} | ${message}`);
}

const customer = {
  name: 'shop.people.Customer',
  text: '{"type":"record","name":"Customer","namespace":"shop.people","fields":[{"name":"name","type":"string"}]}',
};
const card = { type: 'record', name: 'Card', fields: [{ name: 'number', type: 'string' }] };
const cash = {
  type: 'record',
  name: 'Cash',
  namespace: 'other',
  fields: [{ name: 'amount', type: 'double' }],
};
const order = {
  type: 'record',
  name: 'Order',
  namespace: 'shop',
  fields: [
    { name: 'id', type: 'long' },
    { name: 'customer', type: 'shop.people.Customer' },
    { name: 'payment', type: ['null', card, cash], default: null },
    { name: 'price', type: { type: 'bytes', logicalType: 'decimal', precision: 20, scale: 2 } },
    { name: 'at', type: { type: 'long', logicalType: 'timestamp-millis' } },
    { name: 'day', type: { type: 'int', logicalType: 'date' } },
    { name: 'raw', type: 'bytes' },
    { name: 'tags', type: { type: 'map', values: 'long' } },
    { name: 'ref', type: { type: 'string', logicalType: 'uuid' } },
    { name: 'note', type: ['null', 'string'], default: null },
  ],
};

/** Shrinking a random schema takes minutes, so the first failure is reported as it is. */
const noShrinking = { seed: 18, endOnFailure: true };

describe('Avro', () => {
  it('decodes and reproduces the bytes of confluent-kafka for Python', () => {
    const bytes = `828080808080802006416e6e04000000000000f83f10112210f47de98115dcbccccaef66cebf020400ff
      02026e80808080808080808001004831323334353637382d313233342d353637382d313233342d35363738313233343536373802046869`;
    const schema = readAvro(JSON.stringify(order), [customer]);
    const json = schema.decode(hex(bytes.replace(/\s/g, '')));
    assert.equal(
      json,
      `{"id":9007199254740993,"customer":{"name":"Ann"},"payment":{"amount":1.5},"price":"12345678901234567.89",` +
        `"at":"2026-01-02T03:04:05.678Z","day":"2026-01-02","raw":"\\u0000ÿ","tags":{"n":4611686018427387904},` +
        `"ref":"12345678-1234-5678-1234-567812345678","note":"hi"}`,
    );
    assert.equal(encodeToHex(schema, json), bytes.replace(/\s/g, ''));
    assert.equal(schema.name, 'shop.Order');
  });

  it('prints floats with no more digits than needed', () => {
    const show = (type: string, bytes: string): string => toSchema(type).decode(hex(bytes));
    assert.equal(show('float', 'cdcccc3d'), '0.1');
    assert.equal(show('float', '00000080'), '-0.0');
    assert.equal(show('float', '01000000'), '1.4013e-45');
    assert.equal(show('double', '000000000000f07f'), '"Infinity"');
  });

  it('wraps a union value only if its branch would be ambiguous', () => {
    const show = (union: unknown, bytes: string): string => toSchema(union).decode(hex(bytes));
    assert.equal(show(['null', 'long'], '02 0a'), '5');
    assert.equal(show(['int', 'long'], '02 0a'), '{"long":5}');
    assert.equal(show(['int', 'long'], '02 8080808020'), '4294967296');
    assert.equal(show(['int', 'double'], '02 000000000000f83f'), '1.5');
    assert.equal(show(['long', 'double'], '02 7081a6db777fb243'), '{"double":1332915800000000000}');
    const same = { ...card, name: 'a.Other' };
    assert.equal(show([card, same], '02 0278'), '{"a.Other":{"number":"x"}}');
    assert.equal(
      show(['string', { type: 'map', values: 'string' }], '02 02 0c737472696e67 0278 00'),
      '{"map":{"string":"x"}}',
    );
  });

  it('accepts wrapped and unwrapped union values and applies field defaults', () => {
    const fields = [
      { name: 'a', type: ['null', 'long', card] },
      {
        name: 'b',
        type: { type: 'bytes', logicalType: 'decimal', precision: 4, scale: 2 },
        default: '\u0001',
      },
    ];
    const schema = toSchema({ type: 'record', name: 'shop.R', fields });
    assert.equal(encodeToHex(schema, '{"a": 1}'), '02020201');
    assert.equal(encodeToHex(schema, '{"a": {"long": 1}, "b": 0.01}'), '02020201');
    assert.equal(encodeToHex(schema, '{"a": {"shop.Card": {"number": "x"}}}'), '0402780201');
    assert.equal(encodeToHex(schema, '{"a": {"Card": {"number": "x"}}}'), '0402780201');
    assert.equal(encodeToHex(schema, '{"b": "-1.28", "a": null}'), '000280');
  });

  it('accepts common date and time formats', () => {
    const roundTrip = (type: string, logicalType: string, json: string): string => {
      const schema = toSchema({ type, logicalType });
      return schema.decode(hex(encodeToHex(schema, json)));
    };
    assert.equal(
      roundTrip('long', 'timestamp-millis', '"2026-01-01T14:00+02:00"'),
      '"2026-01-01T12:00:00.000Z"',
    );
    assert.equal(
      roundTrip('long', 'timestamp-micros', '"1969-12-31 23:59:59.9Z"'),
      '"1969-12-31T23:59:59.900000Z"',
    );
    assert.equal(roundTrip('long', 'local-timestamp-nanos', '1'), '"1970-01-01T00:00:00.000000001"');
    assert.equal(roundTrip('int', 'time-millis', '"08:30"'), '"08:30:00.000"');
    assert.equal(roundTrip('int', 'time-millis', '-1'), '-1');
    assert.equal(roundTrip('int', 'date', '2147483647'), '2147483647');
    assert.equal(roundTrip('long', 'date', '5'), '5');
    const timestampSchema = toSchema({ type: 'long', logicalType: 'timestamp-millis' });
    for (const invalid of [
      '2026-01-01T12:00:00',
      '2026-01-01',
      '2026-01-01T12:00:00.1234Z',
      '2026-01-01T24:00:00Z',
    ]) {
      assert.equal(encodingProblems(timestampSchema, JSON.stringify(invalid)).length, 1, invalid);
    }
  });

  it('reports each problem with its range', () => {
    const schema = readAvro(JSON.stringify(order), [customer]);
    const json =
      '{"id": "7", "customer": {"nam": "Ann"}, "payment": {"amount": true}, "price": "12,5", "at": "2026-02-30T00:00:00Z", "day": 1, "raw": "€", "tags": {"a": 1.5}, "ref": "x", "note": 5}';
    assert.deepEqual(encodingProblems(schema, json), [
      '"7" | id: Expected a whole number of at most 64 bits.',
      '{ | customer: The field "name" is missing, and it has no default.',
      '"nam" | customer: shop.people.Customer has no field "nam". Use name.',
      'true | payment.amount: Expected a number that fits a double.',
      '"12,5" | price: Expected a decimal number with at most 20 digits, 2 of them after the point.',
      '"2026-02-30T00:00:00Z" | at: Expected a time such as "2026-01-01T12:00:00.000Z".',
      '"€" | raw: Expected bytes as text: a character from \\u0000 to \\u00ff for each.',
      '1.5 | tags.a: Expected a whole number of at most 64 bits.',
      '"x" | ref: Expected a UUID.',
      '5 | note: Expected null or string.',
    ]);
    assert.deepEqual(encodingProblems(schema, '{"id": 1'), ['1 | Invalid JSON: expected a comma or }.']);
    assert.deepEqual(
      encodingProblems(toSchema({ type: 'enum', name: 'K', symbols: ['CAT', 'DOG'] }), '"COW"'),
      ['"COW" | Expected "CAT" or "DOG".'],
    );
  });

  it('generates a valid example', async () => {
    const tree = {
      type: 'record',
      name: 'Tree',
      fields: [
        { name: 'left', type: ['Tree', 'null'] },
        { name: 'all', type: { type: 'array', items: 'Tree' } },
      ],
    };
    assert.deepEqual(JSON.parse(toSchema(tree).example()), { left: null, all: [] });
    const schema = readAvro(JSON.stringify(order), [customer]);
    assert.deepEqual(encodingProblems(schema, schema.example()), []);
    const recursive = toSchema({ type: 'record', name: 'A', fields: [{ name: 'a', type: 'A' }] });
    assert.throws(() => recursive.example(), /would be infinitely recursive/);
    await fc.assert(
      fc.property(fc.gen(), (random) => {
        const any = readAvro(randomAvro(random).schema, []);
        assert.deepEqual(encodingProblems(any, any.example()), []);
      }),
      { ...noShrinking, numRuns: scaleRuns(200) },
    );
  });

  it('round-trips random schemas and values', async () => {
    await fc.assert(
      fc.property(fc.gen(), (random) => {
        const { schema: text, bytes } = randomAvro(random);
        const schema = readAvro(text, []);
        const json = schema.decode(bytes);
        JSON.parse(json);
        assert.equal(encodeToHex(schema, json), Buffer.from(bytes).toString('hex'), `${text} ${json}`);
      }),
      { ...noShrinking, numRuns: scaleRuns(1000) },
    );
  });

  it('throws SchemaError for truncated or corrupt bytes', async () => {
    assert.throws(
      () => toSchema(order.fields[3]?.type).decode(hex('0a 01')),
      new SchemaError('Avro: the value ends 4 bytes too early.'),
    );
    await fc.assert(
      fc.property(fc.gen(), fc.nat(), fc.nat(255), (random, position, byte) => {
        const { schema: text, bytes } = randomAvro(random);
        const schema = readAvro(text, []);
        const at = position % (bytes.length + 1);
        if (at < bytes.length) assert.throws(() => schema.decode(bytes.subarray(0, at)), SchemaError);
        const damaged = Buffer.concat([bytes.subarray(0, at), Buffer.from([byte]), bytes.subarray(at + 1)]);
        try {
          JSON.parse(schema.decode(damaged));
        } catch (error) {
          assert.ok(error instanceof SchemaError, String(error));
        }
      }),
      { ...noShrinking, numRuns: scaleRuns(500) },
    );
  });

  it('rejects an invalid schema and names the location', () => {
    const assertRejected = (schema: unknown, reason: RegExp): void => {
      assert.throws(
        () => toSchema(schema),
        (error) => error instanceof SchemaError && reason.test(error.message),
        String(reason),
      );
    };
    const record = (...fields: readonly unknown[]): unknown => ({ type: 'record', name: 'a.R', fields });
    assertRejected(record({ name: 'price', type: 'strng' }), /a\.R, price: unknown type "strng"/);
    assertRejected(
      record({ name: 'a', type: 'int' }, { name: 'a', type: 'int' }),
      /the field a appears twice/,
    );
    assertRejected(
      [card, { type: 'array', items: { ...card, fields: [] } }],
      /Card has two different definitions/,
    );
    assert.equal(toSchema([card, { type: 'array', items: card }]).decode(hex('02 00')), '[]');
    assertRejected(['int', ['long']], /a union directly contains another union/);
    assertRejected(['int', 'int'], /a union contains int twice/);
    assertRejected({ type: 'array' }, /"items" is missing/);
    assertRejected({ type: 'fixed', name: 'F', size: -1 }, /"size" must be a whole number/);
    assertRejected(7, /expected a type: a name/);
    assert.throws(() => readAvro('{"type"', []), /Invalid JSON: expected a colon/);
  });

  it('throws only SchemaError for a corrupted schema and any value', async () => {
    const parts = [
      '"type"',
      '"name"',
      '"fields"',
      '"items"',
      '"default"',
      '"N0"',
      '"record"',
      '"long"',
      '[',
      ']',
      '{}',
      '1',
      'null',
    ];
    await fc.assert(
      fc.property(
        fc.gen(),
        fc.json(),
        fc.nat(),
        fc.constantFrom(...parts),
        (random, value, position, part) => {
          const pieces = randomAvro(random).schema.split(/(?<=[[\]{}:,])|(?=[[\]{}:,])/);
          const damaged = pieces.with(position % pieces.length, part).join('');
          try {
            const schema = readAvro(damaged, []);
            const result = schema.encode(value);
            assert.ok('bytes' in result || result.problems.length > 0);
            schema.example();
          } catch (error) {
            assert.ok(error instanceof SchemaError, `${damaged} ${String(error)}`);
          }
        },
      ),
      { ...noShrinking, numRuns: scaleRuns(1000) },
    );
  });

  it('resolves types from references regardless of their order and names', () => {
    const line =
      '{"type":"record","name":"shop.Line","fields":[{"name":"by","type":["null","shop.people.Customer"]}]}';
    const references = [{ name: 'lines', text: line }, customer];
    assert.equal(
      readAvro('{"type":"array","items":"shop.Line"}', references).decode(hex('02 02 0278 00')),
      '[{"by":{"name":"x"}}]',
    );
    assert.throws(
      () => readAvro('"shop.Line"', [{ name: 'lines', text: line }]),
      /unknown type "shop.people.Customer"/,
    );
  });

  it('enforces limits on malicious schemas and values', () => {
    const nulls = toSchema({ type: 'array', items: 'null' });
    assert.throws(() => nulls.decode(hex('feffffff1f 00')), /more than 1000000 items/);
    const recursive = toSchema({
      type: 'record',
      name: 'A',
      fields: [{ name: 'a', type: 'A', default: {} }],
    });
    assert.throws(() => recursive.decode(hex('')), /more than 100 levels/);
    assert.match(encodingProblems(recursive, '{}').join(), /too many nested defaults/);
    assert.throws(() => recursive.example(), SchemaError);

    // Each record contains the previous one twice, so zero bytes would expand to 2^90 values.
    const doubled = Array.from({ length: 90 }, (_, index) => {
      const type = index === 0 ? 'null' : `R${index - 1}`;
      const fields = ['a', 'b'].map((name) => ({ name, type, default: index === 0 ? null : {} }));
      return { name: `f${index}`, type: { type: 'record', name: `R${index}`, fields } };
    });
    const huge = toSchema({ type: 'record', name: 'Huge', fields: doubled });
    assert.throws(() => huge.decode(hex('')), /more than 2000000 values/);

    const { decode } = toSchema({
      type: 'record',
      name: '__proto__',
      fields: [{ name: '__proto__', type: 'int' }],
    });
    assert.equal(decode(hex('02')), '{"__proto__":1}');
  });

  it('encodes nested unions without exponential backtracking', () => {
    const fields = [{ name: 'next', type: ['null', 'A', 'B'] }];
    const b = { type: 'record', name: 'B', fields: [...fields, { name: 'last', type: 'int' }] };
    const a = {
      type: 'record',
      name: 'A',
      fields: [
        { name: 'next', type: ['null', 'A', b] },
        { name: 'first', type: 'int' },
      ],
    };
    const depth = 40;
    const json = `${'{"next":'.repeat(depth)}null${',"last":1}'.repeat(depth)}`;
    const schema = toSchema([a, 'B']);
    const bytes = encodeToHex(schema, json);
    assert.equal(schema.decode(hex(bytes)), json);
    assert.notDeepEqual(encodingProblems(schema, json.replace('null', '7')), []);
  });
});
