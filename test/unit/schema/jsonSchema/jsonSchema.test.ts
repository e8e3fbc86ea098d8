/** Tests JSON Schema validation, drafts, references, examples, limits and compatibility. */
import assert from 'node:assert/strict';
import { findIncompatibilities, findSchemaProblems, readSchema } from '../../../../src/schema/kinds.ts';
import type { SchemaSource } from '../../../../src/schema/schema.ts';

function source(schema: object | string, references: Readonly<Record<string, object>> = {}): SchemaSource {
  return {
    kind: 'JSON',
    text: typeof schema === 'string' ? schema : JSON.stringify(schema),
    references: Object.entries(references).map(([name, referenced]) => ({
      name,
      text: JSON.stringify(referenced),
    })),
  };
}

function problems(schema: object | string, value: string, references = {}): string {
  const reported = readSchema(source(schema, references)).encode(value).problems ?? [];
  return reported.map(({ start, end, message }) => `${value.slice(start, end)} ${message}`).join('\n');
}

const string = { type: 'string' };
const open = (properties: object, keywords = {}) => ({ type: 'object', properties, ...keywords });
const closed = (properties: object, keywords = {}) =>
  open(properties, { additionalProperties: false, ...keywords });
const nullable = (schema: object) => ({ oneOf: [{ type: 'null' }, schema] });

describe('JSON Schema validation', () => {
  it('reports each problem at its range', () => {
    const schema = closed(
      {
        note: nullable(string),
        at: nullable({ ...string, format: 'date' }),
        state: { enum: ['NEW', 'PAID'] },
      },
      { required: ['id'] },
    );
    assert.deepEqual(problems(schema, '{"note": 5, "at": "today", "state": "x", "nmae": 1}').split('\n'), [
      '{ The required property "id" is missing.',
      '5 Expected null or string, found number.',
      '"today" Expected the format date, such as "2025-01-31".',
      '"x" Expected "NEW" or "PAID".',
      '"nmae" The schema has no property "nmae". Remove or rename it.',
    ]);
  });

  it('keeps the precision of numbers', () => {
    assert.match(problems('{"maximum": 9007199254740992}', '9007199254740993'), /at most/);
    assert.equal(problems({ multipleOf: 0.01 }, '19.99'), '');
    assert.equal(problems({ multipleOf: 8, type: 'integer' }, '1e999999999'), '');
    const schema = readSchema(source({}));
    const encoded = schema.encode('[9007199254740993, 1.10]');
    assert.ok(encoded.problems === undefined);
    assert.equal(schema.decode(encoded.bytes), '[9007199254740993,1.10]');
    assert.throws(() => schema.decode(Uint8Array.of(255)), /not UTF-8/);
  });

  it('follows the draft of the schema', () => {
    assert.match(problems({ minimum: 1, exclusiveMinimum: true }, '1'), /more than 1/);
    assert.match(problems({ items: [string], additionalItems: false }, '["a", 2]'), /^2 /);
    assert.match(problems({ dependencies: { a: ['b'] } }, '{"a": 1}'), /"b" is missing/);
    const refWithSiblings = {
      $ref: '#/$defs/a',
      $defs: { a: open({ a: true }) },
      unevaluatedProperties: false,
    };
    assert.equal(problems(refWithSiblings, '{"a": 1, "b": 2}'), '');
    const $schema = 'https://json-schema.org/draft/2020-12/schema';
    assert.match(problems({ $schema, ...refWithSiblings }, '{"a": 1, "b": 2}'), /^"b" /);
    assert.match(
      problems({ $schema, allOf: [{ prefixItems: [true] }], unevaluatedItems: false }, '[1, 2]'),
      /^2 /,
    );
  });

  it('resolves pointers, anchors, IDs and references', () => {
    const references = { 'b.json': { $id: 'urn:b', $defs: { 'a/ b': { ...string, $anchor: 'text' } } } };
    for (const $ref of ['b.json#/$defs/a~1%20b', './b.json#text', 'urn:b#text']) {
      assert.equal(problems({ $ref }, '1', references), '1 Expected string, found number.');
    }
    assert.match(problems({ $ref: 'c.json' }, '1'), /"c.json" was not found/);
    assert.match(findSchemaProblems(source({ $ref: '#/%' }))[0]?.message ?? '', /not found/);
  });

  it('limits recursion, regular expressions and evaluation steps', () => {
    assert.match(problems({ $ref: '#' }, '1'), /leads to itself/);
    assert.match(problems({ pattern: '^(a+)+$' }, `"${'a'.repeat(100)}!"`), /that matches/);
    assert.equal(problems({ pattern: '^(?!a)' }, '"b"'), '');
    const steps = Array.from({ length: 40 }, (_, index) => ({
      allOf: Array(2).fill({ $ref: `#/steps/${index + 1}` }),
    }));
    assert.match(
      problems({ $ref: '#/steps/0', steps: [...steps, true] }, `"${'a'.repeat(10_000)}"`),
      /2000000 steps/,
    );
  });

  it('generates a valid example', () => {
    const schema = closed({
      mail: nullable({ ...string, format: 'email' }),
      count: { type: 'integer', exclusiveMinimum: 10, multipleOf: 5 },
      currency: { ...string, pattern: '^[A-Z]{3}$' },
      both: { allOf: [open({ a: { default: 7 } }), open({ b: { enum: ['x'] } })] },
      parts: { type: 'array', items: { $ref: '#' } },
      next: { $ref: '#' },
    });
    assert.deepEqual(JSON.parse(readSchema(source(schema)).example()), {
      mail: 'name@example.com',
      count: 15,
      currency: 'AAA',
      both: { a: 7, b: 'x' },
      parts: [],
    });
  });
});

describe('JSON Schema compatibility', () => {
  const next = nullable({ $ref: '#' });
  const cases: readonly (readonly [what: string, older: object, newer: object, expected: RegExp])[] = [
    ['adds to a closed, recursive object', closed({ next }), closed({ next, a: string }), /^$/],
    ['adds to an open object', open({}), open({ a: string }), /"a": .*additionalProperties/],
    ['removes from an open object', open({ a: string }), open({}), /^$/],
    ['removes from a closed object', closed({ a: string }), closed({}), /"a": The writer allows/],
    ['closes an object', open({}), closed({}), /Only the reader has "additionalProperties"/],
    ['requires a property', open({}), open({}, { required: ['a'] }), /"a": The reader requires/],
    ['widens a type', { type: 'integer' }, nullable({ type: 'number' }), /^$/],
    ['drops null', nullable(string), string, /null cannot be read as string/],
    ['drops a symbol', { enum: [1, 2] }, { enum: [1, 3] }, /does not allow 2/],
    ['narrows a bound', { maxLength: 5 }, { maxLength: 4 }, /"maxLength" is 4/],
    ['changes a pattern', { pattern: 'a' }, { pattern: 'b' }, /"pattern".*NONE/],
    ['changes a description', { not: string }, { not: { ...string, description: 'a' } }, /^$/],
    [
      'changes what "not" refers to',
      { not: { $ref: '#/a' }, a: string },
      { not: { $ref: '#/a' }, a: {} },
      /"not"/,
    ],
  ];
  for (const [change, older, newer, expected] of cases) {
    it(`checks a schema that ${change}`, () => {
      assert.match(
        findIncompatibilities(source(newer), source(older))
          .map(({ message }) => message)
          .join(),
        expected,
      );
    });
  }
});
