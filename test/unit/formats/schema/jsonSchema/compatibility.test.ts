/** Tests that JSON Schema changes get the verdicts of Confluent's registry, with useful messages. */
import assert from 'node:assert/strict';
import { findIncompatibilities } from '../../../../../src/formats/schema/kinds.ts';
import { $schema, closed, nullable, open, source, string } from './schemas.ts';

/** A change without a message is compatible. Otherwise, it has exactly one incompatibility. */
type Change = readonly [title: string, older: object, newer: object, message?: RegExp];

const number = { type: 'number' };
const integer = { type: 'integer' };
const next = nullable({ $ref: '#' });
const event = (name: string, properties = {}) =>
  closed({ type: { const: name }, ...properties }, { required: ['type'] });
const [created, paid, shipped] = ['created', 'paid', 'shipped'].map((name) => event(name));
const tuple = (items: readonly unknown[], additionalItems: unknown = true) => ({
  type: 'array',
  items,
  additionalItems,
});

const valueChanges: readonly Change[] = [
  ['widens a type', integer, nullable(number)],
  ['narrows a number', number, integer, /number cannot be read as integer/],
  ['changes a type', string, number, /writer has string, and the reader has number/],
  ['allows any value', string, {}],
  ['limits any value', {}, { properties: {} }, /writer has any value/],
  [
    'changes the type of Connect bytes',
    { ...string, 'connect.type': 'bytes' },
    { ...number, 'connect.type': 'bytes' },
  ],
  ['adds a symbol', { ...string, enum: ['a'] }, { ...string, enum: ['b', 'a'] }],
  ['drops a symbol', { ...number, enum: [1, 2] }, { ...number, enum: [1, 3] }, /does not allow 2/],
  ['adds an enum', string, { ...string, enum: ['a'] }, /reader has string with "enum"/],
  ['removes an enum', { ...string, enum: ['a'] }, string],
  ['changes a constant', { const: 1 }, { const: 2 }, /does not allow 1/],
  ['turns a constant into an enum', { const: 1 }, { enum: [1, 2] }, /writer has "const"/],
  ['widens bounds', { minimum: 2, maximum: 5, exclusiveMaximum: 9 }, { minimum: 1, maximum: 6 }],
  ['narrows a bound', { maxLength: 5 }, { maxLength: 4 }, /"maxLength" is 4 for the reader, and 5/],
  ['replaces a bound', { exclusiveMinimum: 5 }, { minimum: 0 }, /"minimum" is 0 .* not set/],
  ['divides multipleOf', { multipleOf: 0.3 }, { multipleOf: 0.1 }],
  ['multiplies multipleOf', { multipleOf: 2 }, { multipleOf: 4 }, /must divide/],
  ['adds multipleOf', number, { ...number, multipleOf: 4 }, /Only the reader has "multipleOf"/],
  ['adds a pattern', string, { ...string, pattern: 'a' }, /Only the reader has "pattern"/],
  ['changes a pattern', { pattern: 'a' }, { pattern: 'b' }, /"pattern" is b for the reader/],
  ['replaces a pattern with a format', { ...string, pattern: 'a' }, { ...string, format: 'date' }],
  ['excludes fewer values', { not: number }, { not: integer }],
  ['excludes more values', { not: integer }, { not: number }, /"not" may exclude/],
  ['changes a condition', { if: string, else: number }, { if: number, else: string }],
];

const objectChanges: readonly Change[] = [
  ['adds to a closed, recursive object', closed({ next }), closed({ next, a: string })],
  ['adds to an open object', open({}), open({ a: string }), /"a": .*"additionalProperties": false/],
  ['adds any value to an open object', open({}), open({ a: {} })],
  ['removes from an open object', open({ a: string }), open({})],
  ['removes from a closed object', closed({ a: string }), closed({}), /"a": The writer allows it/],
  ['removes a forbidden property', closed({ a: false }), closed({})],
  ['forbids a property', open({ a: string }), open({ a: false }), /"a": The writer allows a value/],
  ['closes an object', open({}), closed({}), /Only the reader has "additionalProperties": false/],
  ['opens an object', closed({}), open({}, { additionalProperties: string })],
  [
    'limits additional properties',
    open({}),
    open({}, { additionalProperties: string }),
    /a schema in "additional/,
  ],
  ['declares an additional property', { additionalProperties: integer }, open({ a: number })],
  ['narrows an additional property', { additionalProperties: number }, open({ a: integer }), /"a": number/],
  ['removes patternProperties', { type: 'object', patternProperties: { '^x': {} } }, { type: 'object' }],
  ['moves a property to a pattern', open({ x1: integer }), { patternProperties: { '^x': number } }],
  ['leaves a property without a pattern', open({ y: string }), { patternProperties: { '^x': {} } }, /"y": /],
  [
    'requires a property',
    open({ a: string }),
    open({ a: string }, { required: ['a'] }),
    /"a": The reader requires/,
  ],
  ['adds a required property', closed({}), closed({ a: string }, { required: ['a'] }), /give it a "default"/],
  [
    'adds a required property with a default',
    closed({}),
    closed({ a: { ...string, default: '' } }, { required: ['a'] }),
  ],
  ['requires an undeclared property', open({}), open({}, { required: ['a'] })],
  [
    'requires a reference',
    closed({}),
    closed({ a: { $ref: '#', default: {} } }, { required: ['a'] }),
    /replace "\$ref"/,
  ],
  ['shortens a dependency', { dependencies: { a: ['b', 'c'], b: string } }, { dependencies: { a: ['c'] } }],
  [
    'extends a dependency',
    { dependencies: { a: ['b'] } },
    { dependencies: { a: ['b', 'c'] } },
    /requires "c"/,
  ],
  ['adds a dependent schema', open({}), { dependencies: { a: open({}) } }, /"a": .*"dependencies"/],
  [
    'changes a dependent schema',
    { dependencies: { a: open({}) } },
    { dependencies: { a: closed({}) } },
    /: false/,
  ],
];

const arrayChanges: readonly Change[] = [
  ['narrows the items', { items: number }, { items: integer }, /"\*": number/],
  ['limits the items', { type: 'array' }, { items: string }, /all "items"/],
  ['requires unique items', { type: 'array' }, { uniqueItems: true }, /"uniqueItems"/],
  ['extends a closed tuple', tuple([integer], false), tuple([number, string], false)],
  ['extends an open tuple', tuple([string]), tuple([string, string]), /"1": .*"additionalItems": false/],
  ['shortens an open tuple', tuple([string, string]), tuple([string])],
  [
    'shortens a closed tuple',
    tuple([string, string], false),
    tuple([string], false),
    /"1": The writer allows/,
  ],
  ['moves an item to additionalItems', tuple([string, integer], false), tuple([string], number)],
];

const branchChanges: readonly Change[] = [
  ['adds an event type', { oneOf: [created, paid] }, { oneOf: [created, paid, shipped] }],
  [
    'reorders and extends event types',
    { oneOf: [created, paid] },
    { oneOf: [event('paid', { a: string }), created] },
  ],
  ['removes an event type', { oneOf: [created, paid] }, { oneOf: [created] }, /allows branch 2 of "oneOf"/],
  [
    'breaks one event type',
    { oneOf: [created, event('paid', { sum: number })] },
    { oneOf: [shipped, event('paid', { sum: integer }), created] },
    /"sum": number cannot/,
  ],
  [
    'needs its branches in another order',
    { anyOf: [number, integer] },
    {
      anyOf: [
        { ...integer, title: 'a' },
        { ...number, title: 'b' },
      ],
    },
  ],
  [
    'must give up an unchanged branch',
    { anyOf: [number, { ...integer, minimum: 1 }] },
    { anyOf: [{}, { ...integer, minimum: 1 }] },
  ],
  ['must move a branch', { anyOf: [integer, string] }, { anyOf: [{}, number] }],
  ['merges two branches', { anyOf: [string, number] }, { anyOf: [{}] }, /no branch for it/],
  ['drops null', nullable(string), string, /writer has "oneOf", and the reader has string/],
  ['drops a type from a list', { type: ['string', 'null'] }, { type: ['string'] }, /writer allows null/],
  ['turns oneOf into anyOf', nullable(string), { type: ['string', 'null'] }],
  ['turns anyOf into oneOf', { type: ['string', 'null'] }, nullable(string), /reader has "oneOf"/],
  ['unwraps a single branch', { oneOf: [integer] }, number],
  ['removes a condition', { allOf: [string, { maxLength: 1 }] }, { allOf: [string] }],
  [
    'adds a condition',
    { allOf: [string] },
    { allOf: [string, { maxLength: 1 }] },
    /Only the reader has branch 2/,
  ],
];

const unevaluated = (properties: object, keywords = {}) =>
  open(properties, { $schema, unevaluatedProperties: false, ...keywords });
const draft2020Changes: readonly Change[] = [
  ['adds to an object without unevaluated properties', unevaluated({}), unevaluated({ a: string })],
  [
    'does the same next to definitions',
    unevaluated({}, { $defs: { string } }),
    unevaluated({ a: string }, { $defs: { string } }),
    /"a": /,
  ],
  [
    'forbids unevaluated properties',
    open({}, { $schema }),
    unevaluated({}),
    /"unevaluatedProperties": false/,
  ],
  [
    'extends closed prefixItems',
    { $schema, prefixItems: [string], items: false },
    { $schema, prefixItems: [string, number] },
  ],
  [
    'raises minContains',
    { $schema, contains: string },
    { $schema, contains: string, minContains: 2 },
    /is 2 .* and 1/,
  ],
  [
    'adds dependentRequired',
    open({}, { $schema }),
    { $schema, dependentRequired: { a: ['b'] } },
    /requires "b"/,
  ],
  [
    'adds a typed constant',
    { $schema, oneOf: [{ ...string, const: 'a' }] },
    { $schema, oneOf: ['b', 'a'].map((name) => ({ ...string, const: name })) },
  ],
  ['moves from draft 7', tuple([string], false), { $schema, prefixItems: [string], items: false }],
];

function messages(older: object, newer: object): readonly string[] {
  return findIncompatibilities(source(newer), source(older)).map(({ message }) => message);
}

describe('JSON Schema compatibility', () => {
  const changes = [valueChanges, objectChanges, arrayChanges, branchChanges, draft2020Changes].flat();
  for (const [title, older, newer, expected] of changes) {
    it(`${expected ? 'rejects' : 'accepts'} a schema that ${title}`, () => {
      const found = messages(older, newer);
      assert.equal(found.length, expected ? 1 : 0, found.join('\n'));
      if (expected) assert.match(found.join(), expected);
    });
  }

  it('reports a shared definition once, with its path and position', () => {
    const schema = (id: object) =>
      source(open({ a: open({ b: { $ref: '#/id' } }), c: next, d: open({ e: { $ref: '#/id' } }) }, { id }));
    const reader = schema(integer);
    const [first, ...others] = findIncompatibilities(reader, schema(number));
    assert.deepEqual([first?.location, others], ['#/a/b', []]);
    assert.equal(reader.text.slice(first?.range?.start, first?.range?.end), JSON.stringify(integer));
  });

  it('finds a change behind a cycle that another branch also uses', () => {
    const schema = (id: object) => ({
      oneOf: [{ $ref: '#/order' }, { $ref: '#/line' }],
      order: closed({ line: nullable({ $ref: '#/line' }), id }),
      line: closed({ order: nullable({ $ref: '#/order' }) }),
    });
    assert.deepEqual(messages(schema(integer), schema(number)), []);
    assert.match(
      messages(schema(number), schema(integer)).join('\n'),
      /^Property "id": number cannot[^\n]*$/,
    );
  });

  it('follows only one reference of a chain, as Confluent does', () => {
    const schema = (id: object) => open({ a: { $ref: '#/alias' } }, { alias: { $ref: '#/id' }, id });
    assert.deepEqual(messages(schema(number), schema(string)), []);
  });

  it('compares the schemas of references', () => {
    const schema = (id: object) => source(open({ id: { $ref: 'id.json' } }), { 'id.json': id });
    assert.equal(findIncompatibilities(schema(integer), schema(number))[0]?.location, '#/id');
  });

  it('rejects a change that depends on a pattern that RE2 does not support', () => {
    const patternProperties = { '^(?!x)': string };
    assert.deepEqual(messages({ patternProperties }, { patternProperties }), []);
    assert.match(messages({ patternProperties }, open({ a: string })).join(), /"a": Eddy cannot match it/);
  });

  it('compares long chains of references and long lists of branches', () => {
    const chain = (last: object) => ({
      $ref: '#/links/0',
      links: [
        ...Array.from({ length: 2000 }, (_, index) => open({ next: { $ref: `#/links/${index + 1}` } })),
        last,
      ],
    });
    assert.match(messages(chain(number), chain(integer)).join(), /next": number cannot/);
    const events = Array.from({ length: 200 }, (_, index) => event(`e${index}`));
    assert.deepEqual(messages({ oneOf: events }, { oneOf: [paid, ...events.toReversed()] }), []);
    assert.equal(messages({ oneOf: [paid, ...events] }, { oneOf: [...events, shipped] }).length, 1);
  });

  it('stops at the step limit', () => {
    const choices = (prefix: string) => ({
      oneOf: Array.from({ length: 60 }, (_, index) => ({ const: prefix.repeat(10_000) + index })),
    });
    assert.throws(() => messages(choices('a'), choices('b')), /2000000 steps/);
  });
});
