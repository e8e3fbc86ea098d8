/** Tests the syntax of Avro schemas, and the rules for a new schema. The verdicts are those of Avro 1.12.1. */
import assert from 'node:assert/strict';
import { findSchemaProblems, readSchema, withoutAvroComments } from '../../../../src/formats/schema/kinds.ts';
import type { SchemaKind } from '../../../../src/formats/schema/schema.ts';

const source = (text: string, kind: SchemaKind = 'AVRO') => ({ kind, text, references: [] });
const record = (fields: readonly object[], rest?: object) => ({ type: 'record', name: 'R', fields, ...rest });
const field = (type: unknown, value: unknown) => record([{ name: 'f', type, default: value }]);
const suit = (rest?: object) => ({ type: 'enum', name: 'Suit', symbols: ['A', 'B'], ...rest });
const point = record([{ name: 'x', type: 'int' }], { name: 'Point' });

describe('rules for a new Avro schema', () => {
  const invalid: readonly (readonly [schema: object, marked: string])[] = [
    [field('string', null), 'null'],
    [field('int', 2 ** 31), '2147483648'],
    [field(['null', 'double'], 'NaN'), '"NaN"'],
    [field({ type: 'array', items: 'int' }, ['a']), '["a"]'],
    [field(point, {}), '{}'],
    [field('R', {}), '{}'],
    [record([], { name: 'my-order' }), '"my-order"'],
    [record([], { name: 'int' }), '"int"'],
    [record([], { namespace: 'shop.1st' }), '"shop.1st"'],
    [record([], { aliases: ['a b'] }), '"a b"'],
    [record([{ name: 'größe', type: 'int' }]), '"größe"'],
    [record([{ name: 'a', type: 'int', aliases: 'b' }]), '"b"'],
    [record([{ name: 'a', type: 'int', order: 'up' }]), '"up"'],
    [suit({ symbols: ['A', 'A'] }), '"A"'],
    [suit({ symbols: ['in progress'] }), '"in progress"'],
    [suit({ symbols: 'A' }), '"A"'],
    [suit({ default: 'C' }), '"C"'],
    [{ type: ['null', 'int'] }, '["null","int"]'],
    [{ type: 'fixed', name: 'F', size: 3e9 }, '3000000000'],
  ];
  for (const [schema, marked] of invalid) {
    const text = JSON.stringify(schema);
    it(`marks ${marked} in ${text}, but can still read the schema`, () => {
      const problems = findSchemaProblems(source(text));
      assert.deepEqual(
        problems.map(({ start, end, onlyIfNew }) => [text.slice(start, end), onlyIfNew]),
        [[marked, true]],
      );
      assert.equal(readSchema(source(text)).kind, 'AVRO');
    });
  }

  it('accepts the unusual schemas that Java accepts', () => {
    for (const schema of [
      field(['string', 'null'], null),
      field('double', 'NaN'),
      field(suit(), 'C'),
      field(point, { x: 1, y: 2 }),
      field({ type: 'bytes', logicalType: 'decimal', precision: 4, scale: 2 }, '\u0000'),
      record([], { name: '.R', namespace: 'a-b' }),
      record([{ name: 'a', type: 'int', aliases: ['a-b'], order: 'IGNORE' }]),
      record([
        { name: 'a', type: suit() },
        { name: 'b', type: { type: 'Suit' } },
      ]),
    ])
      assert.deepEqual(findSchemaProblems(source(JSON.stringify(schema))), []);
  });
});

describe('the syntax of schema files', () => {
  const firstMessage = (text: string, kind?: SchemaKind): string =>
    findSchemaProblems(source(text, kind))[0]?.message ?? '';

  it('accepts comments in Avro, and removes them without changing the lines', () => {
    const text = '/* a\nb */{"type": "int", // c\n"doc": "http://x/*\\"*/"}';
    assert.equal(readSchema(source(text)).decode(Uint8Array.of(2)), '1');
    assert.equal(withoutAvroComments(text), '\n{"type": "int", \n"doc": "http://x/*\\"*/"}');
  });

  it('reports the line of an error', () => {
    assert.match(firstMessage('[\n"int",\n]'), /^Line 3: Invalid JSON/);
    assert.match(firstMessage('{\n"type": "object",\n}', 'JSON'), /^Line 3: Invalid JSON/);
    assert.match(firstMessage('[\n"integer"]'), /^Line 2: .*unknown type "integer"/);
    assert.match(firstMessage(JSON.stringify(field('string', null), null, 1)), /^Line 8: .*default null/);
  });

  it('recognizes Avro IDL', () => {
    for (const text of ['protocol Shop {}', '/** Shop */ @namespace("a") protocol P {}', 'namespace a;'])
      assert.match(firstMessage(text), /^Avro IDL is not supported/);
    assert.match(firstMessage('{"type": record of}'), /^Invalid JSON/);
  });
});
